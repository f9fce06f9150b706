// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/flux/manifestfolder.h"

#include "model/generate/flux/environmentpatch.h"
#include "model/yaml/yamljson.h"
#include "model/yaml/yamlreader.h"

#include <QDir>
#include <QRegularExpression>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Folders that list each other twice over would unfold without end.
constexpr int kMostResources = 20'000;

/// `apps/blog/`; nothing for the repository itself.
QString prefixOf(const QString &folder)
{
    const QString clean = QDir::cleanPath(u"./"_s + folder);
    return clean == u"." ? QString() : clean + u'/';
}

class FolderReader
{
public:
    FolderReader(const QMap<QString, QByteArray> &files, QString skipped)
        : m_files(files)
        , m_skipped(std::move(skipped))
    { }

    /// A file or a folder. `listing`, `line`: where it is listed.
    void read(const QString &path, const QString &listing, int line);

    FolderContent content;

private:
    QList<YamlValue> documentsOf(const QString &file);
    void readListed(const QString &file, const QString &prefix);
    void readAll(const QString &prefix);

    const QMap<QString, QByteArray> &m_files;
    QString m_skipped;
    QStringList m_within; ///< the folders that led here, by prefix
    int m_count = 0;
};

QList<YamlValue> FolderReader::documentsOf(const QString &file)
{
    auto documents = readYamlDocuments(m_files.value(file), YamlDialect::OfOthers);
    if (!documents) {
        const YamlError &error = documents.error();
        content.faults.append(
            {FolderFault::Kind::Unreadable, error.message, file, error.position.line});
        return {};
    }
    documents->removeIf([](const YamlValue &document) { return document.isNull(); });
    return *documents;
}

void FolderReader::readListed(const QString &file, const QString &prefix)
{
    static const QRegularExpression remote(uR"(://|\Agit@|\Agithub\.com/)"_s);
    const YamlValue listing = documentsOf(file).value(0);
    const qsizetype first = content.manifests.size();
    const YamlValue *patches = listing.find(u"patches");
    const auto variables = patches != nullptr && patches->items().size() == 1
        ? variablesOfPatch(patches->items().first())
        : std::nullopt;
    for (const YamlValue::Entry &entry : listing.entries()) {
        if (variables && entry.key == u"patches") {
            continue;
        }
        if (entry.key != u"apiVersion" && entry.key != u"kind" && entry.key != u"resources") {
            content.faults.append(
                {FolderFault::Kind::NotKnown, entry.key, file, entry.keyPosition.line});
        }
        if (entry.key != u"resources" && entry.key != u"components" && entry.key != u"bases") {
            continue;
        }
        for (const YamlValue &resource : entry.value.items()) {
            const int line = resource.position().line;
            if (resource.text().contains(remote)) {
                content.faults.append({FolderFault::Kind::NotKnown, resource.text(), file, line});
            } else {
                read(QDir::cleanPath(prefix + resource.text()), file, line);
            }
        }
    }
    for (qsizetype i = first; variables && i < content.manifests.size(); ++i) {
        content.manifests[i].object = withEnvironment(content.manifests[i].object, *variables);
    }
    const YamlValue *space = listing.find(u"namespace");
    for (qsizetype i = first; space != nullptr && i < content.manifests.size(); ++i) {
        QJsonObject &object = content.manifests[i].object;
        QJsonObject metadata = object.value(u"metadata").toObject();
        metadata.insert(u"namespace", space->text());
        object.insert(u"metadata", metadata);
    }
}

void FolderReader::readAll(const QString &prefix)
{
    QStringList resources;
    for (auto it = m_files.lowerBound(prefix); it != m_files.cend() && it.key().startsWith(prefix);
        ++it) {
        const QString rest = it.key().sliced(prefix.size());
        const bool isManifest = rest.endsWith(u".yaml") || rest.endsWith(u".yml");
        if (isManifest && !rest.startsWith(u'.')) {
            resources << prefix + rest.section(u'/', 0, 0);
        }
    }
    resources.removeDuplicates();
    for (const QString &resource : std::as_const(resources)) {
        read(resource, {}, 0);
    }
}

void FolderReader::read(const QString &path, const QString &listing, int line)
{
    if (m_files.contains(path)) {
        if (path.section(u'/', -1) != m_skipped) {
            for (const YamlValue &document : documentsOf(path)) {
                content.manifests.append(
                    {toJson(document).toObject(), path, document.position().line});
            }
        }
        return;
    }
    const QString prefix = prefixOf(path);
    const auto first = m_files.lowerBound(prefix);
    if (first == m_files.cend() || !first.key().startsWith(prefix)) {
        content.faults.append({FolderFault::Kind::Missing, path, listing, line});
        return;
    }
    if (m_within.contains(prefix) || ++m_count > kMostResources) {
        content.faults.append({FolderFault::Kind::Loop, path, listing, line});
        return;
    }
    static const QStringList names {
        u"kustomization.yaml"_s, u"kustomization.yml"_s, u"Kustomization"_s};
    const auto name = std::ranges::find_if(
        names, [&](const QString &one) { return m_files.contains(prefix + one); });
    m_within.append(prefix);
    if (name == names.cend()) {
        readAll(prefix);
    } else {
        readListed(prefix + *name, prefix);
    }
    m_within.removeLast();
}

/// As kustomize-controller would say it.
QString wordsOf(const FolderFault &fault)
{
    switch (fault.kind) {
    case FolderFault::Kind::Missing:
        return u"kustomization path not found: %1"_s.arg(fault.what);
    case FolderFault::Kind::Unreadable:
        return u"%1: yaml: line %2: %3"_s.arg(fault.file, QString::number(fault.line), fault.what);
    case FolderFault::Kind::Loop:
        return u"%1: leads back to itself"_s.arg(fault.what);
    case FolderFault::Kind::NotKnown:
        return u"%1: \"%2\" is not known here"_s.arg(fault.file, fault.what);
    }
    Q_UNREACHABLE_RETURN({});
}

} // namespace

FolderContent readFolder(
    const QMap<QString, QByteArray> &files, const QString &folder, const QString &skipped)
{
    FolderReader reader(files, skipped);
    reader.read(folder, {}, 0);
    return reader.content;
}

std::expected<QList<QJsonObject>, QString> objectsOfFolder(
    const QMap<QString, QByteArray> &files, const QString &folder, const OpenEncrypted &open)
{
    const FolderContent content = readFolder(files, folder);
    if (!content.faults.isEmpty()) {
        return std::unexpected(wordsOf(content.faults.first()));
    }
    QList<QJsonObject> objects;
    for (const Manifest &manifest : content.manifests) {
        if (!manifest.isEncrypted()
            || std::ranges::count(content.manifests, manifest.file, &Manifest::file) > 1) {
            objects.append(manifest.object);
            continue;
        }
        const auto clear = open(files.value(manifest.file));
        if (!clear) {
            return std::unexpected(manifest.file + u": "_s + clear.error());
        }
        objects.append(toJson(*clear).toObject());
    }
    return objects;
}

} // namespace castello
