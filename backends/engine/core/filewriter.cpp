// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/core/filewriter.h"

#include "backends/secrets/sops/sops.h"
#include "model/base/text.h"
#include "model/document/realpath.h"
#include "model/system/files.h"
#include "model/yaml/yamlreader.h"

#include <QDir>
#include <QFileInfo>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// What is encrypted for a file: its own mapping, or all of its text as one value.
Result<YamlValue> encryptedForm(const GeneratedFile &file)
{
    const auto documents = readYamlDocuments(file.content);
    if (!documents) {
        return failure(ErrorCode::Unexpected,
            Text::tr("the generated file %1 is not valid YAML. This is a bug in Castello")
                .arg(file.path));
    }
    if (documents->size() == 1 && documents->first().isMapping()) {
        return documents->first();
    }
    return YamlValue::mapping({{u"data"_s, QString::fromUtf8(file.content)}});
}

} // namespace

std::optional<QByteArray> readIfThere(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? std::optional(file.readAll()) : std::nullopt;
}

Result<void> writeWhole(const QString &path, const QByteArray &content)
{
    if (!QDir().mkpath(QFileInfo(path).path())) {
        return failure(ErrorCode::PermissionDenied,
            Text::tr(
                "the folder %1 cannot be created; check its permissions and the free disk space")
                .arg(QFileInfo(path).path()));
    }
    return replaceFile(path, content);
}

QString encryptedPath(const QString &path)
{
    return path.endsWith(".yaml"_L1) ? path.chopped(5) + ".sops.yaml"_L1 : path + ".sops.yaml"_L1;
}

QString writtenPath(const GeneratedFile &file)
{
    return file.sensitivity == Sensitivity::Secret ? encryptedPath(file.path) : file.path;
}

Result<GeneratedFile> encryptFile(const GeneratedFile &file,
    const std::optional<QByteArray> &previous,
    const FileEncryption &encryption)
{
    if (file.sensitivity == Sensitivity::Public) {
        return file;
    }
    const auto value = encryptedForm(file);
    if (!value) {
        return std::unexpected(value.error());
    }
    SopsRules rules;
    rules.recipients = encryption.recipients;
    const auto content = previous
        ? updateSops(*previous, *value, encryption.identities, rules, encryption.now)
        : encryptSops(*value, rules, encryption.now);
    return content.transform([&file](const QByteArray &encrypted) {
        return GeneratedFile {writtenPath(file), encrypted};
    });
}

Result<QStringList> writeGeneratedFiles(
    const QString &folder, const QList<GeneratedFile> &files, const FileEncryption &encryption)
{
    QStringList changed;
    for (const GeneratedFile &file : files) {
        const QString path = QDir(folder).filePath(writtenPath(file));
        if (const auto inside = requireInside(folder, path); !inside) {
            return std::unexpected(inside.error());
        }
        const auto previous = readIfThere(path);
        const auto wanted = encryptFile(file, previous, encryption);
        if (!wanted) {
            return std::unexpected(Error(wanted.error()).within(path));
        }
        if (previous == wanted->content) {
            continue;
        }
        if (const auto written = writeWhole(path, wanted->content); !written) {
            return std::unexpected(written.error());
        }
        changed.append(path);
    }
    return changed;
}

} // namespace castello
