// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/yaml/syntaxerrors.h"

#include "model/base/text.h"

#include <QRegularExpression>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Tabs as indentation are the commonest mistake, and libyaml's message does not always name it.
bool isIndentedByTab(const SourceText &source, qsizetype offset)
{
    const QByteArrayView before
        = source.bytes().first(std::clamp(offset, qsizetype(0), source.bytes().size()));
    const QByteArrayView line = source.from(before.lastIndexOf('\n') + 1);
    const auto end = std::ranges::find_if(line, [](char c) { return c != ' ' && c != '\t'; });
    return std::find(line.begin(), end, '\t') != end;
}

/// `line` counts from 1.
std::optional<YamlError> mistakeInLine(const QStringList &lines, int line)
{
    static const QRegularExpression noBreakIndent(uR"(\A *(\x{A0}))"_s);
    static const QRegularExpression noSpace(uR"(\A *[A-Za-z][\w.-]{0,30}(:)(?!//)\S)"_s);
    static const QRegularExpression equalsSign(uR"(\A *[A-Za-z][\w.-]{0,30} *(=))"_s);
    static const QRegularExpression pastedUrl(uR"(: +https?://[^\s#]+(#)\S*:\s*\z)"_s);
    static const QRegularExpression secondColon(
        uR"(\A[ -]*[\w.-]+: +[^\s"'{\[#][^#]*?(:)(?:\s|\z))"_s);
    const std::array mistakes {
        std::pair(&noBreakIndent,
            Text::tr("This line is indented with no-break spaces; use ordinary spaces")),
        std::pair(&noSpace, Text::tr("Put a space after the colon, as in “cores: 4”")),
        std::pair(&equalsSign, Text::tr("Write a colon instead of “=”, as in “cores: 4”")),
        std::pair(&pastedUrl,
            Text::tr("Remove “#” and the rest of this URL; only a web browser needs it")),
        std::pair(&secondColon,
            Text::tr("This value contains a colon; put the value in quotes, or start a new line "
                     "for the second key")),
    };
    for (const auto &[form, message] : mistakes) {
        if (const auto match = form->match(lines.value(line - 1)); match.hasMatch()) {
            return YamlError {{line, int(match.capturedStart(1)) + 1}, message};
        }
    }
    return std::nullopt;
}

/// The quote that should open a value in `line` has closed an earlier one instead.
std::optional<TextPosition> quoteLeftOpen(const QStringList &lines, int line)
{
    static const QRegularExpression opening(uR"(\A[^#"']*[:,\[-] *("[^"]*|'[^']*)\z)"_s);
    for (const QChar quote : {u'\'', u'"'}) {
        int earlier = line - 1;
        while (earlier > 0 && !lines.at(earlier - 1).contains(quote)) {
            --earlier;
        }
        const auto match = opening.match(lines.value(earlier - 1));
        if (lines.value(line - 1).contains(quote) && match.captured(1).startsWith(quote)) {
            return TextPosition {earlier, int(match.capturedStart(1)) + 1};
        }
    }
    return std::nullopt;
}

/// Skips empty lines and comments.
int previousLine(const QStringList &lines, int line)
{
    --line;
    while (line > 1 && lines.at(line - 1).section(u'#', 0, 0).trimmed().isEmpty()) {
        --line;
    }
    return line;
}

std::optional<YamlError> mistakeInBlock(
    const QStringList &lines, const SourceText &source, const LibyamlProblem &problem)
{
    if (problem.context.endsWith(u"simple key")) {
        const TextPosition key = source.positionAt(problem.contextOffset);
        return mistakeInLine(lines, key.line)
            .value_or(YamlError {key,
                Text::tr("This line has no key; write “key: value”, or start a comment with “#”")});
    }
    if (!problem.text.contains(u"not allowed in this context")
        && !problem.context.contains(u"parsing a block")) {
        return std::nullopt;
    }
    const TextPosition at = source.positionAt(problem.offset);
    for (const int line : {at.line, previousLine(lines, at.line)}) {
        if (auto mistake = mistakeInLine(lines, line)) {
            return mistake;
        }
    }
    static const QRegularExpression lineStart(uR"(\A[ -]*[\w./-]*\z)"_s);
    if (!lineStart.match(lines.value(at.line - 1).left(at.column - 1)).hasMatch()) {
        return std::nullopt;
    }
    return YamlError {at,
        Text::tr("The indentation of this line does not match line %1; start the keys of one "
                 "mapping in the same column")
            .arg(previousLine(lines, at.line))};
}

} // namespace

bool isUnclosedQuote(const LibyamlProblem &problem)
{
    return problem.context.endsWith(u"quoted scalar")
        && problem.text.startsWith(u"found unexpected");
}

YamlError explainSyntaxError(const SourceText &source, const LibyamlProblem &problem)
{
    const qsizetype offset = problem.offset;
    const QStringList lines = QString::fromUtf8(source.bytes()).split(u'\n');
    const auto conflict = std::ranges::find_if(
        lines, [](const QString &line) { return line.startsWith(u"<<<<<<<"); });
    if (conflict != lines.end()) {
        return {{int(conflict - lines.begin()) + 1, 1},
            Text::tr("This is an unresolved Git conflict; keep one version and remove the conflict "
                     "markers")};
    }
    if (const auto quote = isUnclosedQuote(problem)
            ? source.positionAt(problem.contextOffset)
            : quoteLeftOpen(lines, source.positionAt(offset).line)) {
        return {*quote,
            Text::tr("This quote is never closed; add the closing quote at the end of the string")};
    }
    if (problem.text.startsWith(u"did not find expected ',' or")) {
        const TextPosition end = source.positionAt(offset);
        return {source.positionAt(problem.contextOffset),
            Text::tr("A comma or the closing “%1” of this bracket is missing before line %2, "
                     "column %3")
                .arg(problem.text.chopped(1).back())
                .arg(end.line)
                .arg(end.column)};
    }
    if (source.from(offset).startsWith("```")) {
        return {source.positionAt(offset),
            Text::tr("This line is a Markdown code fence; remove it and the closing fence")};
    }
    if (const qsizetype space = source.bytes().indexOf(":\u00A0"); space >= 0 && space < offset) {
        return {source.positionAt(space + 1),
            Text::tr("This is a no-break space, often copied from web pages; YAML needs an "
                     "ordinary space")};
    }
    if (isIndentedByTab(source, offset)) {
        return {source.positionAt(offset),
            Text::tr("This line is indented with a tab; YAML needs spaces")};
    }
    return mistakeInBlock(lines, source, problem)
        .value_or(YamlError {
            source.positionAt(offset), Text::tr("This is not valid YAML: %1").arg(problem.text)});
}

} // namespace castello
