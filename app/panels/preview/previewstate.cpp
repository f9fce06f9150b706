// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/preview/previewstate.h"

#include "backends/engine/core/filewriter.h"
#include "backends/engine/workflow/deployedsnapshot.h"
#include "model/generate/tofu/tofuproject.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

BaselineFiles readDisk(const PreviewInput &input, const Preview &preview)
{
    BaselineFiles files;
    for (const GeneratedFile &generated : preview.files) {
        const QString where = diskPath(input, preview, generated);
        QFile file(where);
        if (generated.sensitivity == Sensitivity::Secret) {
            if (file.exists()) {
                files.insert(generated.path, {{}, where, true});
            }
        } else if (file.open(QIODevice::ReadOnly)) {
            files.insert(generated.path, {file.readAll(), where, false});
        }
    }
    return files;
}

/// `castleFile`: what the castle document is called now, which may be another name than then.
BaselineFiles readDeployed(const QList<GeneratedFile> &snapshot, const QString &castleFile)
{
    BaselineFiles files;
    for (const GeneratedFile &file : snapshot) {
        const bool isCastle = file.path.endsWith(".castle.yaml"_L1);
        files.insert(isCastle ? castleFile : file.path, {file.content, {}, false});
    }
    return files;
}

} // namespace

const std::optional<BaselineFiles> &PreviewState::at(Baseline baseline) const
{
    return baseline == Baseline::Disk ? disk : deployed;
}

ChangeMark PreviewState::changeOf(const QString &path, Baseline baseline) const
{
    const auto &files = at(baseline);
    if (!files) {
        return ChangeMark::None;
    }
    const GeneratedFile *now = preview.find(path);
    const auto before = files->constFind(path);
    if (before == files->cend()) {
        return now == nullptr ? ChangeMark::None : ChangeMark::Added;
    }
    if (now == nullptr) {
        return ChangeMark::Removed;
    }
    return before->isEncrypted || before->content == now->content ? ChangeMark::None
                                                                  : ChangeMark::Modified;
}

QList<DiffLine> PreviewState::difference(const QString &path, Baseline baseline) const
{
    const GeneratedFile *now = preview.find(path);
    const QByteArray before = at(baseline) ? at(baseline)->value(path).content : QByteArray();
    return diffLines(before, now == nullptr ? QByteArray() : now->content);
}

QStringList PreviewState::paths(Baseline baseline) const
{
    QStringList paths;
    for (const GeneratedFile &file : preview.files) {
        paths.append(file.path);
    }
    if (const auto &files = at(baseline)) {
        paths += files->keys();
    }
    std::ranges::sort(paths);
    paths.removeDuplicates();
    return paths;
}

QString diskPath(const PreviewInput &input, const Preview &preview, const GeneratedFile &file)
{
    if (file.path == preview.castleFile) {
        return input.castleFile;
    }
    const QString beside = QFileInfo(input.castleFile).absolutePath();
    const bool isOfTofu = file.path.startsWith(kTofuFolder);
    return QDir(isOfTofu ? beside : beside + "/generated"_L1).filePath(writtenPath(file));
}

PreviewState makePreviewState(const PreviewInput &input)
{
    PreviewState state;
    state.preview
        = previewOf(input.castle, input.castleText, QFileInfo(input.castleFile).fileName());
    if (const auto &before = input.beforeEdit) {
        state.beforeEdit
            = previewOf(before->first, before->second, QFileInfo(input.castleFile).fileName());
    }
    if (!input.castleFile.isEmpty()) {
        state.disk = readDisk(input, state.preview);
    }
    if (const auto snapshot = readDeployedSnapshot(input.stateFolder)) {
        state.deployed = readDeployed(*snapshot, state.preview.castleFile);
    }
    return state;
}

} // namespace castello
