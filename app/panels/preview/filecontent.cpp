// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/preview/filecontent.h"

#include "app/panels/text/showntext.h"
#include "model/base/text.h"
#include "model/generate/tofu/tofuproject.h"
#include "model/text/worddiff.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kContextLines = 3;

QString withoutBreak(const DiffLine &line)
{
    return shownText(line.text).remove(u'\n');
}

/// The changed words by index of their line. In each run of changes, the nth removed line is
/// compared with the nth added one.
QHash<qsizetype, QList<WordRange>> changedWords(const QList<DiffLine> &lines)
{
    QHash<qsizetype, QList<WordRange>> words;
    QList<qsizetype> removed;
    QList<qsizetype> added;
    for (qsizetype at = 0; at < lines.size(); ++at) {
        if (lines.at(at).kind == DiffLine::Kind::Kept) {
            removed.clear();
            added.clear();
            continue;
        }
        (lines.at(at).kind == DiffLine::Kind::Removed ? removed : added).append(at);
        if (!removed.isEmpty() && !added.isEmpty()) {
            const WordDifference found = diffWords(
                withoutBreak(lines.at(removed.first())), withoutBreak(lines.at(added.first())));
            words.insert(removed.takeFirst(), found.removed);
            words.insert(added.takeFirst(), found.added);
        }
    }
    return words;
}

bool isNearChange(const QList<DiffLine> &lines, qsizetype at)
{
    return std::ranges::any_of(lines.mid(at - kContextLines, 2 * kContextLines + 1),
        [](const DiffLine &line) { return line.kind != DiffLine::Kind::Kept; });
}

FileContent comparison(const QList<DiffLine> &lines, Lines shown)
{
    const auto words = changedWords(lines);
    FileContent content;
    LineNumbers counted;
    for (qsizetype at = 0; at < lines.size(); ++at) {
        const bool isAdded = lines.at(at).kind == DiffLine::Kind::Added;
        const bool isRemoved = lines.at(at).kind == DiffLine::Kind::Removed;
        const LineNumbers numbers {isAdded ? 0 : ++counted.before, isRemoved ? 0 : ++counted.after};
        if (shown == Lines::ChangesOnly && !isNearChange(lines, at)) {
            if (!content.numbers.endsWith({})) {
                content.numbers.append(LineNumbers());
                content.text += u"…\n";
            }
            continue;
        }
        const int start = int(content.text.size());
        content.numbers.append(numbers);
        content.text += withoutBreak(lines.at(at)) + u'\n';
        if (isAdded || isRemoved) {
            content.changedLines += isRemoved && words.contains(at) ? 0 : 1;
            content.marks.append({isAdded ? CodeMark::Kind::Added : CodeMark::Kind::Removed,
                start,
                int(content.text.size()),
                {}});
        }
        for (const WordRange &word : words.value(at)) {
            content.marks.append({isAdded ? CodeMark::Kind::AddedWord : CodeMark::Kind::RemovedWord,
                start + word.start,
                start + word.end,
                {}});
        }
    }
    return content;
}

QString noteOnDisk(const PreviewInput &input, const PreviewState &state, const QString &path)
{
    if (!state.disk) {
        return Text::tr("The castle was never saved, so there is nothing on disk to compare with. "
                        "Save it first.");
    }
    if (const GeneratedFile *file = state.preview.find(path); file && !state.disk->contains(path)) {
        return Text::tr("File not saved to disk yet: %1")
            .arg(diskPath(input, state.preview, *file));
    }
    const BaselineFile disk = state.disk->value(path);
    if (disk.isEncrypted) {
        return Text::tr("%1 is encrypted, so it cannot be compared here.").arg(disk.where);
    }
    return state.changeOf(path, Baseline::Disk) == ChangeMark::None
        ? Text::tr("No difference: the file %1 matches the text shown here.").arg(disk.where)
        : disk.where;
}

} // namespace

FileContent contentOf(const PreviewInput &input,
    const PreviewState &state,
    const QString &path,
    FileView view,
    Lines lines)
{
    const Baseline baseline = view == FileView::DiskDifference ? Baseline::Disk : Baseline::Deploy;
    const GeneratedFile *file = state.preview.find(path);
    FileContent content;
    if (view != FileView::Whole && state.changeOf(path, baseline) != ChangeMark::None) {
        content = comparison(state.difference(path, baseline), lines);
    } else if (file != nullptr) {
        content.text = shownText(file->content);
    }
    if (file == nullptr) {
        content.note = Text::tr("The castle no longer generates this file.");
    } else if (view == FileView::DiskDifference) {
        content.note = noteOnDisk(input, state, path);
    } else if (view == FileView::DeployDifference && !state.deployed) {
        content.note = Text::tr("There is no deploy from this computer to compare with.");
    }
    return content;
}

FileContent editedContentOf(const PreviewState &state, const QString &path)
{
    const auto bytesOf = [&path](const Preview &preview) {
        const GeneratedFile *file = preview.find(path);
        return file == nullptr ? QByteArray() : file->content;
    };
    const QByteArray after = bytesOf(state.preview);
    const QByteArray before = state.beforeEdit ? bytesOf(*state.beforeEdit) : after;
    FileContent content;
    for (const DiffLine &line :
        diffLines(before.isEmpty() ? after : before, after)) { // a new file has no marks
        const int start = int(content.text.size());
        content.text += line.kind == DiffLine::Kind::Removed ? QString() : shownText(line.text);
        if (line.kind == DiffLine::Kind::Added) {
            ++content.changedLines;
            content.marks.append({CodeMark::Kind::Edited,
                start,
                int(content.text.size()),
                Text::tr("Changed by the last edit")});
        }
    }
    return content;
}

} // namespace castello
