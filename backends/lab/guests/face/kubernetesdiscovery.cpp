// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/face/kubernetesdiscovery.h"

#include <QJsonArray>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

QJsonObject resource(
    const QString &name, const QString &kind, bool isNamespaced, const QStringList &verbs)
{
    return {{u"name"_s, name},
        {u"singularName"_s, kind.toLower()},
        {u"kind"_s, kind},
        {u"namespaced"_s, isNamespaced},
        {u"verbs"_s, QJsonArray::fromStringList(verbs)}};
}

/// What the lab plays of a version, besides the objects that it only keeps.
QJsonArray playedResources(const QString &apiVersion)
{
    if (apiVersion == u"v1") {
        QJsonObject eviction = resource(u"pods/eviction"_s, u"Eviction"_s, true, {u"create"_s});
        eviction[u"group"] = u"policy"_s;
        eviction[u"version"] = u"v1"_s;
        QJsonObject objects = resource(u"nodes"_s,
            u"Node"_s,
            false,
            {u"delete"_s, u"get"_s, u"list"_s, u"patch"_s, u"watch"_s});
        objects[u"shortNames"] = QJsonArray {u"no"_s};
        return {objects,
            resource(u"pods"_s, u"Pod"_s, true, {u"delete"_s, u"get"_s, u"list"_s, u"watch"_s}),
            resource(u"pods/log"_s, u"Pod"_s, true, {u"get"_s}),
            eviction};
    }
    return apiVersion == u"apps/v1"
        ? QJsonArray {resource(
              u"daemonsets"_s, u"DaemonSet"_s, true, {u"get"_s, u"list"_s, u"patch"_s, u"watch"_s})}
        : QJsonArray();
}

QJsonObject resourceList(const QString &apiVersion, const ObjectStore &objects)
{
    static const QStringList verbs {
        u"create"_s, u"delete"_s, u"get"_s, u"list"_s, u"patch"_s, u"watch"_s};
    QJsonArray resources = playedResources(apiVersion);
    for (const ObjectKind &kind : objects.kinds(apiVersion)) {
        resources.append(resource(kind.plural, kind.name, kind.isNamespaced, verbs));
    }
    return {{u"kind"_s, u"APIResourceList"_s},
        {u"apiVersion"_s, u"v1"_s},
        {u"groupVersion"_s, apiVersion},
        {u"resources"_s, resources}};
}

QStringList groupVersions(const ObjectStore &objects)
{
    QStringList versions = objects.apiVersions() << u"apps/v1"_s << u"policy/v1"_s;
    versions.removeAll(u"v1"_s); // the group without a name is not among them
    versions.removeDuplicates();
    versions.sort();
    return versions;
}

QJsonObject groups(const ObjectStore &objects)
{
    QJsonArray list;
    for (const QString &groupVersion : groupVersions(objects)) {
        const QJsonObject version {
            {u"groupVersion"_s, groupVersion}, {u"version"_s, groupVersion.section(u'/', 1)}};
        list.append(QJsonObject {{u"name"_s, groupVersion.section(u'/', 0, 0)},
            {u"versions"_s, QJsonArray {version}},
            {u"preferredVersion"_s, version}});
    }
    return {{u"kind"_s, u"APIGroupList"_s}, {u"apiVersion"_s, u"v1"_s}, {u"groups"_s, list}};
}

} // namespace

std::optional<QJsonObject> discoveryDocument(
    const QString &path, const QString &kubernetesVersion, const ObjectStore &objects)
{
    if (path == u"/version") {
        return QJsonObject {{u"major"_s, kubernetesVersion.section(u'.', 0, 0).remove(u'v')},
            {u"minor"_s, kubernetesVersion.section(u'.', 1, 1)},
            {u"gitVersion"_s, kubernetesVersion},
            {u"platform"_s, u"linux/amd64"_s}};
    }
    if (path == u"/api") {
        return QJsonObject {{u"kind"_s, u"APIVersions"_s}, {u"versions"_s, QJsonArray {u"v1"_s}}};
    }
    if (path == u"/apis") {
        return groups(objects);
    }
    if (path == u"/api/v1") {
        return resourceList(u"v1"_s, objects);
    }
    const QString groupVersion = path.startsWith("/apis/"_L1) ? path.sliced(6) : QString();
    return groupVersions(objects).contains(groupVersion)
        ? std::optional(resourceList(groupVersion, objects))
        : std::nullopt;
}

} // namespace castello::lab
