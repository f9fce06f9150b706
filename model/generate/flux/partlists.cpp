// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0

#include "model/generate/flux/partlists.h"

#include "model/generate/flux/fluxobjects.h"
#include "model/generate/flux/generateflux.h"
#include "model/yaml/yamlreader.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QList<YamlValue> documentsOfList(const QByteArray &text)
{
    return readYamlDocuments(text, YamlDialect::OfOthers).value_or(QList<YamlValue>());
}

QString nameInList(const YamlValue &object)
{
    const YamlValue *name = object.find(u"metadata", u"name");
    return name != nullptr ? name->text() : QString();
}

/// Without `apps`, which is the usual name in everybody's repository.
QStringList namesInList(const QByteArray &text)
{
    QStringList names;
    std::ranges::transform(documentsOfList(text), std::back_inserter(names), nameInList);
    names.removeIf([](const QString &name) { return name.isEmpty() || name == u"apps"; });
    return names;
}

bool isTakenByUser(const GeneratedFile &list, const RepositoryState &repository)
{
    const QStringList ours = namesInList(list.content);
    const QStringList before = namesInList(repository.generated.value(list.path));
    const QStringList found = namesInList(repository.branch.value(list.path));
    const auto isOurs
        = [&](const QString &name) { return ours.contains(name) || before.contains(name); };
    // Earlier releases left the user's file in place and took the list as delivered.
    const bool wasNeverMerged = !before.isEmpty() && !found.isEmpty();
    return repository.branch.contains(list.path) && !ours.isEmpty()
        && std::ranges::none_of(found, isOurs)
        && (repository.conflicts.contains(list.path) || wasNeverMerged);
}

} // namespace

QList<GeneratedFile> besideUsersLists(
    const Castle &castle, QList<GeneratedFile> files, const RepositoryState &repository)
{
    const QString folder = clusterFolder(castle) + u'/';
    for (const QString &name : {u"infrastructure.yaml"_s, u"apps.yaml"_s}) {
        const auto list = std::ranges::find(files, QString(folder + name), &GeneratedFile::path);
        const QString beside = folder + kOwnListPrefix + name;
        if (list == files.end()
            || !(repository.generated.contains(beside) || isTakenByUser(*list, repository))) {
            continue;
        }
        const QList<YamlValue> theirs = documentsOfList(repository.branch.value(list->path));
        QList<YamlValue> objects = documentsOfList(list->content);
        objects.removeIf([&theirs](const YamlValue &object) {
            return std::ranges::contains(theirs, nameInList(object), nameInList);
        });
        list->path = beside;
        list->content = emitManifests(objects);
    }
    return files;
}

} // namespace castello
