// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/document/patchfiles.h"

#include "model/base/text.h"
#include "model/document/realpath.h"
#include "model/validate/clearsecrets.h"
#include "model/yaml/sourcetext.h"
#include "model/yaml/yamlpath.h"
#include "model/yaml/yamlreader.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kLargestPatch = 1024 * 1024;

/// The patches of one place of the document.
struct PatchList
{
    QStringList path; ///< `groups`, `worker`, `patches`
    QList<TalosPatch> *patches = nullptr;
};

QList<PatchList> patchListsOf(Castle &castle)
{
    QList<PatchList> lists {{{u"cluster"_s, u"patches"_s}, &castle.cluster.patches}};
    for (Group &group : castle.groups) {
        lists.append({{u"groups"_s, group.key, u"patches"_s}, &group.patches});
        for (auto it = group.overrides.begin(); it != group.overrides.end(); ++it) {
            const QString machine = machineKey(group.key, it.key());
            lists.append({{u"groups"_s, group.key, u"machines"_s, machine, u"patches"_s},
                &it.value().patches});
        }
    }
    return lists;
}

QString boundaryOf(const QString &fileName)
{
    return castleBoundary(QFileInfo(fileName).absolutePath());
}

/// The finding's text; empty when the patch was read.
QString read(TalosPatch &patch,
    const QString &path,
    QList<Diagnostic> &secrets,
    std::optional<YamlError> *tolerated)
{
    QFile file(path);
    if (!QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly)) {
        return Text::tr("The patch file “%1” is missing or cannot be read; its path is relative to "
                        "the castle file")
            .arg(patch.file);
    }
    const QByteArray text = withUtf16Converted(file.read(kLargestPatch + 1));
    if (text.size() > kLargestPatch) {
        return Text::tr("“%1” is larger than 1 MiB, the limit for a patch").arg(patch.file);
    }
    secrets = findClearSecrets(text);
    const auto documents = readYamlDocuments(text, YamlDialect::Strict, tolerated);
    if (!documents) {
        return Text::tr("“%1” is not valid YAML: line %2: %3")
            .arg(patch.file)
            .arg(documents.error().position.line)
            .arg(documents.error().message);
    }
    if (documents->isEmpty() || !std::ranges::all_of(*documents, &YamlValue::isMapping)) {
        return Text::tr("“%1” is not a fragment of a Talos machine config").arg(patch.file);
    }
    patch.documents = *documents;
    return {};
}

} // namespace

QList<Diagnostic> loadPatchFiles(Castle &castle, const YamlValue &document, const QString &fileName)
{
    QList<Diagnostic> findings;
    for (const PatchList &list : patchListsOf(castle)) {
        for (qsizetype i = 0; i < list.patches->size(); ++i) {
            TalosPatch &patch = (*list.patches)[i];
            if (patch.file.isEmpty()) {
                continue;
            }
            const QStringList keys = list.path + QStringList {QString::number(i)};
            const auto report = [&](const char *rule, const QString &summary) {
                findings.append({Severity::Error,
                    QString::fromLatin1(rule),
                    joinYamlPath(keys),
                    positionOfYamlPath(document, keys),
                    summary,
                    {},
                    {}});
            };
            if (fileName.isEmpty()) {
                report("patch-file",
                    Text::tr("Save the castle first: the path “%1” is relative to the castle file")
                        .arg(patch.file));
                continue;
            }
            QList<Diagnostic> secrets;
            const QString path = QFileInfo(fileName).absoluteDir().filePath(patch.file);
            if (const auto inside = requireInside(boundaryOf(fileName), path); !inside) {
                report("patch-file", inside.error().message);
                continue;
            }
            std::optional<YamlError> tolerated;
            if (const QString problem = read(patch, path, secrets, &tolerated);
                !problem.isEmpty()) {
                report("patch-file", problem);
            } else if (tolerated) {
                report("yaml-syntax",
                    Text::tr("Other YAML tools refuse “%1”: line %2: %3")
                        .arg(patch.file,
                            QString::number(tolerated->position.line),
                            tolerated->message));
                findings.last().severity = Severity::Warning;
            }
            if (!secrets.isEmpty()) {
                report("secret-in-clear",
                    Text::tr("Line %1 of “%2” seems to contain a secret in plaintext; remove it")
                        .arg(secrets.first().position.line)
                        .arg(patch.file));
            }
        }
    }
    return findings;
}

QList<Diagnostic> checkBundlePath(
    const Castle &castle, const YamlValue &document, const QString &fileName)
{
    const QString path = QFileInfo(fileName).absoluteDir().filePath(castle.secrets.bundle);
    const auto inside
        = fileName.isEmpty() ? Result<void>() : requireInside(boundaryOf(fileName), path);
    if (inside) {
        return {};
    }
    const QStringList keys {u"secrets"_s, u"bundle"_s};
    return {{Severity::Error,
        u"bundle-file"_s,
        joinYamlPath(keys),
        positionOfYamlPath(document, keys),
        inside.error().message,
        {},
        {}}};
}

} // namespace castello
