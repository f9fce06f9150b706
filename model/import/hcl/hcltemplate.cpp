// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/hcl/hclparser.h"
#include "model/import/importtext.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

qsizetype leadingBlanks(QStringView text)
{
    return std::ranges::find_if(text, [](QChar sign) { return !sign.isSpace(); }) - text.begin();
}

/// The lines of a `<<-` without the indentation that all have. Terraform strips for `~` first: a
/// line that begins with it has none, and one behind it is no line of its own.
void dedent(QList<QStringView> &lines)
{
    QList<QStringView *> counted;
    qsizetype least = std::numeric_limits<qsizetype>::max();
    bool isJoined = false;
    for (QStringView &line : lines) {
        const QStringView text = line.trimmed();
        if (!std::exchange(isJoined, text.endsWith(u"~}")) && !text.isEmpty()) {
            counted.append(&line);
            least = std::min(least, text.sliced(1).startsWith(u"{~") ? 0 : leadingBlanks(line));
        }
    }
    for (QStringView *line : std::as_const(counted)) {
        *line = line->sliced(least);
    }
}

} // namespace

HclExpression HclParser::wholeTemplate()
{
    TemplateState state;
    HclExpression all = templateParts(state);
    if (!state.ending.isEmpty()) {
        refuse(ImportText::tr("no “%1” template directive at this position").arg(state.ending));
    }
    return all;
}

HclExpression HclParser::quoted()
{
    advance(1);
    TemplateState state {.isQuoted = true};
    HclExpression all = templateParts(state);
    if (!state.ending.isEmpty() || !rest().startsWith(u'"')) {
        refuse(ImportText::tr("a closing quotation mark"));
    }
    advance(1);
    return all;
}

HclExpression HclParser::heredoc()
{
    advance(2);
    const bool isIndented = take(u"-");
    const QString mark = identifier();
    const int line = m_line;
    QList<QStringView> lines;
    while (true) {
        const qsizetype end = rest().indexOf(u'\n');
        if (end < 0) {
            m_line = line;
            refuse(ImportText::tr("a line “%1” that closes the heredoc").arg(mark));
        }
        advance(end + 1);
        const QStringView next = rest().left(rest().indexOf(u'\n'));
        if (next.trimmed() == mark) {
            advance(next.size());
            break;
        }
        lines.append(next);
    }
    if (isIndented) {
        dedent(lines);
    }
    QString text;
    for (const QStringView one : std::as_const(lines)) {
        text.append(one).append(u'\n');
    }
    return HclParser(text, line + 1, m_depth).wholeTemplate();
}

QString HclParser::escape()
{
    const QChar sign = rest().size() > 1 ? rest()[1] : QChar();
    const qsizetype simple = QStringView(u"nrt\"\\").indexOf(sign);
    const qsizetype digits = sign == u'u' ? 4 : sign == u'U' ? 8 : 0;
    bool isCode = false;
    const char32_t code = rest().mid(2, digits).toUInt(&isCode, 16);
    if (simple < 0 && !isCode) {
        refuse(ImportText::tr("a valid escape character (n, r, t, u, \" or \\) after the \\"));
    }
    advance(2 + digits);
    // Not QString::fromUcs4, which drops U+FEFF.
    return isCode ? QStringView(QChar::fromUcs4(code)).toString()
                  : QString(QStringView(u"\n\r\t\"\\")[simple]);
}

/// Up to the next `${` or `%{`, or the template's end. `~` takes blanks of one line only.
QString HclParser::templateLiteral(TemplateState &state)
{
    if (std::exchange(state.stripsNext, false)) {
        const QStringView blanks = rest().first(leadingBlanks(rest()));
        advance(blanks.contains(u'\n') ? blanks.indexOf(u'\n') + 1 : blanks.size());
    }
    QString text;
    while (!rest().isEmpty() && !rest().startsWith(u"${") && !rest().startsWith(u"%{")) {
        const QChar next = rest().front();
        if (state.isQuoted && (next == u'"' || next == u'\n')) {
            break;
        }
        if (rest().startsWith(u"$${") || rest().startsWith(u"%%{")) {
            text += rest().sliced(1, 2);
            advance(3);
        } else if (state.isQuoted && next == u'\\') {
            text += escape();
        } else {
            text += next;
            advance(1);
        }
    }
    if (rest().mid(1).startsWith(u"{~")) {
        const qsizetype lastLine
            = QStringView(text).chopped(text.isEmpty() ? 0 : 1).lastIndexOf(u'\n') + 1;
        while (text.size() > lastLine && text.back().isSpace()) {
            text.chop(1);
        }
    }
    return text;
}

void HclParser::closeSequence(TemplateState &state)
{
    state.stripsNext = take(u"~");
    expect(u"}");
}

HclExpression HclParser::templateParts(TemplateState &state)
{
    Level level(*this, true);
    level.deepen();
    HclExpression all {HclExpression::Kind::Template, m_line};
    state.ending.clear();
    while (true) {
        if (QString text = templateLiteral(state); !text.isEmpty()) {
            all.parts.push_back(hclLiteral(HclValue(std::move(text)), m_line));
        }
        const bool isValue = rest().startsWith(u"${");
        if (!isValue && !rest().startsWith(u"%{")) {
            state.ending.clear();
            return all;
        }
        advance(rest().sliced(2).startsWith(u'~') ? 3 : 2);
        if (isValue) {
            all.parts.push_back(expression());
            closeSequence(state);
        } else if (const QString word = identifier(); word == u"if" || word == u"for") {
            all.parts.push_back(directive(word, state));
        } else {
            closeSequence(state);
            state.ending = word;
            return all;
        }
    }
}

HclExpression HclParser::directive(const QString &word, TemplateState &state)
{
    using Kind = HclExpression::Kind;
    const int line = m_line;
    HclExpression made
        = word == u"for" ? loopHead(Kind::ForTuple) : hclNode(Kind::Condition, line, expression());
    closeSequence(state);
    made.parts.push_back(templateParts(state));
    if (word == u"if") {
        made.parts.push_back(
            state.ending == u"else" ? templateParts(state) : HclExpression {Kind::Template, line});
    }
    if (state.ending != u"end"_s + word) {
        refuse(u"“%{ end"_s + word + u" }”"_s);
    }
    return word == u"for" ? hclNode(Kind::Joined, line, std::move(made)) : std::move(made);
}

} // namespace castello
