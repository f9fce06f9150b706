// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/yaml/yamlcomments.h"

#include "model/text/linediff.h"
#include "model/yaml/yamlreader.h"

#include <QSet>

#include <algorithm>
#include <ranges>

namespace castello {

namespace {

struct CommentedLine
{
    QByteArray above; ///< whole lines, with their line breaks
    QByteArray code;
    QByteArray comment; ///< with the spaces before it

    [[nodiscard]] QByteArray key() const { return code.left(code.indexOf(':') + 1); }
};

/// The last item has no code, and holds the comments at the end of the text. A line in `knownCode`
/// has no comment, whatever it contains.
QList<CommentedLine> splitComments(const QByteArray &text, const QSet<QByteArray> &knownCode = {})
{
    QList<CommentedLine> lines {{}};
    for (const QByteArray &line : text.chopped(text.endsWith('\n') ? 1 : 0).split('\n')) {
        const bool isCode = knownCode.contains(line);
        if (!isCode && (line.trimmed().isEmpty() || line.trimmed().startsWith('#'))) {
            lines.last().above += line + '\n';
            continue;
        }
        qsizetype end = isCode ? -1 : line.indexOf(" #");
        while (end > 0 && line.at(end - 1) == ' ') {
            --end;
        }
        lines.last().code = end < 0 ? line : line.first(end);
        lines.last().comment = end < 0 ? QByteArray() : line.sliced(end);
        lines.append(CommentedLine());
    }
    return lines;
}

QByteArray joinIfSame(const QList<CommentedLine> &lines, const QByteArray &meaning)
{
    QByteArray text;
    for (const CommentedLine &line : lines) {
        text += line.above + line.code + line.comment + (&line == &lines.last() ? "" : "\n");
    }
    return readYamlDocuments(text, YamlDialect::OfOthers)
            == readYamlDocuments(meaning, YamlDialect::OfOthers)
        ? text
        : meaning;
}

} // namespace

QByteArray withCommentsOf(const QByteArray &emitted, const QByteArray &original)
{
    const QByteArrayList emittedLines = emitted.chopped(emitted.endsWith('\n') ? 1 : 0).split('\n');
    const QList<CommentedLine> old
        = splitComments(original, {emittedLines.cbegin(), emittedLines.cend()});
    QByteArray oldCode;
    for (const CommentedLine &line : old.first(old.size() - 1)) {
        oldCode += line.code + '\n';
    }
    QList<CommentedLine> lines;
    QList<CommentedLine> replaced; // since the last line that both texts have
    qsizetype next = 0;
    const auto keepComments = [&replaced](CommentedLine line) {
        for (const CommentedLine &gone : replaced | std::views::reverse) {
            line.above.prepend(gone.above
                + (gone.comment.isEmpty() ? "" : QByteArray(gone.comment.trimmed() + '\n')));
        }
        replaced.clear();
        return line;
    };
    for (const DiffLine &line : diffLines(oldCode, emitted)) {
        if (line.kind == DiffLine::Kind::Kept) {
            lines.append(keepComments(old.at(next++)));
        } else if (line.kind == DiffLine::Kind::Removed) {
            replaced.append(old.at(next++));
        } else {
            CommentedLine added {{}, line.text.chopped(1), {}};
            const auto same = std::ranges::find(replaced, added.key(), &CommentedLine::key);
            if (same != replaced.end()) {
                added = {same->above, added.code, same->comment};
                replaced.erase(same);
            }
            lines.append(added);
        }
    }
    lines.append(keepComments(old.last()));
    return joinIfSame(lines, emitted);
}

QByteArray withCommentChanges(
    const QByteArray &text, const QByteArray &before, const QByteArray &after)
{
    QList<CommentedLine> lines = splitComments(text);
    for (CommentedLine &line : lines) {
        if (before.contains(line.comment) && !after.contains(line.comment)) {
            line.comment.clear();
        }
    }
    for (const CommentedLine &added : splitComments(after)) {
        const auto same = std::ranges::find(lines, added.key(), &CommentedLine::key);
        if (!before.contains(added.comment) && same != lines.end() && !same->code.isEmpty()) {
            same->comment = added.comment;
        }
    }
    return joinIfSame(lines, text);
}

} // namespace castello
