// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/flux/fluxcomparison.h"

#include "backends/engine/core/site.h"
#include "backends/engine/flux/fluxstate.h"
#include "model/base/text.h"
#include "model/generate/flux/fluxobjects.h"
#include "model/generate/flux/manifestfolder.h"
#include "model/yaml/yamljson.h"
#include "model/yaml/yamlreader.h"

#include <QDir>
#include <QJsonArray>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kMostFields = 4; ///< that are told of one object
constexpr qsizetype kLongestValue = 40; ///< that is shown
const QString kFlux = u"kustomize-controller"_s; ///< the manager of what it applies

/// `HelmRelease longhorn-system/longhorn`, or without the namespace.
QString nameOf(const KubernetesRef &object)
{
    return object.kind + u' ' + (object.space.isEmpty() ? QString() : object.space + u'/')
        + object.name;
}

/// What Flux and the API write into every object by themselves.
bool isBookkeeping(const QString &path)
{
    static const QStringList kept {u"status"_s,
        u"metadata.managedFields"_s,
        u"metadata.resourceVersion"_s,
        u"metadata.generation"_s,
        u"metadata.uid"_s,
        u"metadata.creationTimestamp"_s};
    return kept.contains(path) || path.contains(".toolkit.fluxcd.io/"_L1);
}

QString shown(const QJsonValue &value)
{
    const QString text = value.toVariant().toString();
    return value.isUndefined() ? Text::tr("not set", "a value that is not there")
        : text.isEmpty() || text.size() > kLongestValue
        ? Text::tr("a different field value (not shown)")
        : text;
}

/// Where a value may have been encrypted in Git when it was applied.
bool mayBeSecret(const QString &path)
{
    return path.startsWith("data."_L1) || path.startsWith("spec.values."_L1);
}

/// Adds a phrase for each field that differs, from the outside in.
void compareFields(
    const QJsonValue &here, const QJsonValue &inGit, const QString &path, QStringList &found)
{
    if (here == inGit || isBookkeeping(path)) {
        return;
    }
    // What is there on one side only is told by its fields, some of which count for nothing.
    const auto hasFields = [](const QJsonValue &value) {
        return value.isObject() || value.isUndefined() || value.isNull();
    };
    if (!hasFields(here) || !hasFields(inGit)) {
        found.append(mayBeSecret(path) ? Text::tr("%1 differs from Git").arg(path)
                                       : Text::tr("%1 is %2 in the cluster and %3 in Git")
                                             .arg(path, shown(here), shown(inGit)));
        return;
    }
    QStringList keys = here.toObject().keys() + inGit.toObject().keys();
    keys.removeDuplicates();
    for (const QString &key : std::as_const(keys)) {
        compareFields(here[key], inGit[key], path.isEmpty() ? key : path + u'.' + key, found);
    }
}

/// What differs in one object; empty = nothing.
Async<QString> compareObject(
    KubernetesObjects objects, QJsonObject inGit, bool isEncrypted, std::stop_token stop)
{
    const KubernetesRef which = refOf(inGit);
    CASTELLO_CO_TRY(here, objects.read(which, stop));
    if (!here) {
        co_return Text::tr("%1 is missing from the cluster").arg(nameOf(which));
    }
    if (isEncrypted || which.kind == "Secret"_L1) {
        co_return QString();
    }
    const auto after = co_await objects.tryOut(inGit, kFlux, stop);
    // A field that does not exist is an internal error to the API. Source: kubernetes issue 122480.
    const bool isRefused = !after
        && (after.error().code == ErrorCode::InvalidInput
            || after.error().code == ErrorCode::Unexpected);
    if (!after && !isRefused) {
        co_return std::unexpected(after.error());
    }
    if (!after) {
        co_return Text::tr("%1 is rejected by the Kubernetes API: %2")
            .arg(nameOf(which), after.error().toString());
    }
    QStringList fields;
    compareFields(*here, *after, {}, fields);
    if (fields.size() > kMostFields) {
        const int rest = int(fields.size() - kMostFields);
        fields = fields.first(kMostFields);
        fields.append(Text::tr("and %n more", nullptr, rest));
    }
    co_return fields.isEmpty() ? QString() : u"%1: %2"_s.arg(nameOf(which), fields.join(u"; "_s));
}

/// Colons stand as two underscores. Source: cli-utils, which Flux 2.9 keeps its inventory with.
QString inventoryIdOf(const KubernetesRef &object)
{
    const QString group
        = object.apiVersion.contains(u'/') ? object.apiVersion.section(u'/', 0, 0) : QString();
    const QString name = QString(object.name).replace(u':', u"__"_s);
    return QStringList {object.space, name, group, object.kind}.join(u'_');
}

KubernetesRef ofInventoryId(const QString &id)
{
    const QStringList parts = id.split(u'_');
    const QString name = parts.mid(1, parts.size() - 3).join(u'_').replace(u"__"_s, u":"_s);
    return {{}, parts.last(), parts.first(), name};
}

/// What Flux once applied and Git no longer has: it goes when Flux looks next.
QStringList surplusOf(const QJsonObject &kustomization, const QList<QJsonObject> &inGit)
{
    QStringList ids;
    for (const QJsonObject &object : inGit) {
        ids.append(inventoryIdOf(refOf(object)));
    }
    QStringList surplus;
    for (const auto entry : kustomization["status"_L1]["inventory"_L1]["entries"_L1].toArray()) {
        const QString id = entry["id"_L1].toString();
        if (!ids.contains(id)) {
            surplus.append(Text::tr("%1 is no longer in Git").arg(nameOf(ofInventoryId(id))));
        }
    }
    return surplus;
}

/// Why a Kustomization gives other objects than its folder has; empty = it does not.
QString obstacleIn(const QJsonObject &spec)
{
    const QJsonValue source = spec["sourceRef"_L1];
    if (source["kind"_L1] != "GitRepository"_L1 || source["name"_L1] != fluxSource().name) {
        return Text::tr("the Kustomization does not read the workloads repository");
    }
    for (const QString &key : {u"patches"_s,
             u"images"_s,
             u"components"_s,
             u"postBuild"_s,
             u"namePrefix"_s,
             u"nameSuffix"_s,
             u"targetNamespace"_s,
             u"commonMetadata"_s}) {
        if (spec.contains(key) && spec[key] != toJson(dataKeepingPatches())) { // which only add
            return Text::tr("the Kustomization uses the field %1, which the comparison with Git "
                            "does not support")
                .arg(key);
        }
    }
    return {};
}

/// What came of the comparison of one Kustomization.
struct Compared
{
    QString obstacle; ///< why it was not made; empty = it was
    QStringList differences;
};

Async<Compared> comparePart(KubernetesObjects objects,
    QMap<QString, QByteArray> files,
    QJsonObject kustomization,
    std::stop_token stop)
{
    const QJsonObject spec = kustomization["spec"_L1].toObject();
    if (const QString obstacle = obstacleIn(spec); !obstacle.isEmpty()) {
        co_return Compared {obstacle, {}};
    }
    QList<KubernetesRef> encrypted;
    const auto keepClosed = [&encrypted](const QByteArray &file) {
        const auto document = readYaml(file);
        const auto found = objectsIn(file);
        encrypted
            += found && !found->isEmpty() ? QList {refOf(found->first())} : QList<KubernetesRef>();
        return document.transform_error([](const YamlError &error) { return error.message; });
    };
    const QString folder = QDir::cleanPath(spec["path"_L1].toString());
    const auto inGit = objectsOfFolder(files, folder, keepClosed);
    if (!inGit) {
        co_return Compared {inGit.error(), {}};
    }
    QStringList differences = surplusOf(kustomization, *inGit);
    for (const QJsonObject &object : *inGit) {
        const bool isEncrypted = std::ranges::contains(
            encrypted, nameOf(refOf(object)), [](const KubernetesRef &one) { return nameOf(one); });
        CASTELLO_CO_TRY(difference, compareObject(objects, object, isEncrypted, stop));
        differences.append(difference);
    }
    differences.removeAll(QString());
    co_return Compared {{}, differences};
}

} // namespace

Async<QList<ObservedKustomization>> compareWithGit(
    SitePointer site, KubernetesObjects objects, QStringList parts, std::stop_token stop)
{
    if (site->workloadsTrouble) {
        co_return std::unexpected(*site->workloadsTrouble);
    }
    CASTELLO_CO_CHECK(fetchBranch(*site->workloads, stop));
    const auto files = readBranchFiles(*site->workloads);
    if (!files) {
        co_return std::unexpected(files.error());
    }
    QList<ObservedKustomization> compared;
    for (const QString &name : std::as_const(parts)) {
        CASTELLO_CO_TRY(kustomization, objects.read(fluxKustomization(name), stop));
        if (!kustomization) {
            continue; // it went meanwhile
        }
        CASTELLO_CO_TRY(found, comparePart(objects, *files, *kustomization, stop));
        ObservedKustomization part;
        part.name = name;
        part.isReady = found.differences.isEmpty();
        part.message = found.obstacle.isEmpty()
            ? found.differences.join(u'\n')
            : Text::tr("not compared with Git: %1").arg(found.obstacle);
        compared.append(part);
    }
    co_return compared;
}

} // namespace castello
