// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/flux/fluxstate.h"

#include "backends/engine/core/site.h"
#include "backends/engine/core/traefikrelease.h"
#include "backends/engine/flux/certificates.h"
#include "backends/engine/flux/examination.h"
#include "backends/engine/flux/inventory.h"
#include "backends/engine/flux/plantedsecrets.h"
#include "backends/engine/volumes/longhorn.h"
#include "model/base/text.h"
#include "model/generate/flux/environmentpatch.h"
#include "model/generate/flux/fluxapps.h"
#include "model/generate/flux/generateflux.h"
#include "model/generate/proxy.h"
#include "model/providers/porting.h"
#include "model/yaml/yamljson.h"
#include "model/yaml/yamlreader.h"

#include <QJsonArray>

#include <algorithm>
#include <array>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QString kSystem = u"flux-system"_s;

QString imageOf(const QJsonObject &deployment)
{
    return deployment["spec"_L1]["template"_L1]["spec"_L1]["containers"_L1][0]["image"_L1]
        .toString();
}

/// What makes Flux follow our repository and no other. How often it looks is a person's business.
QJsonObject essenceOf(const YamlValue &told)
{
    QJsonObject object = toJson(told).toObject();
    const QJsonObject all = object["spec"_L1].toObject();
    QJsonObject spec;
    for (const auto &field : {u"url"_s, u"ref"_s, u"secretRef"_s, u"path"_s, u"decryption"_s}) {
        if (all.contains(field)) {
            spec.insert(field, all.value(field));
        }
    }
    object.insert(u"spec"_s, spec);
    return object;
}

/// Whether an object on the cluster has at least everything that it was told.
bool holds(const QJsonValue &found, const QJsonValue &told)
{
    if (!told.isObject()) {
        return found == told;
    }
    const QJsonObject fields = told.toObject();
    for (auto it = fields.constBegin(); it != fields.constEnd(); ++it) {
        if (!holds(found.toObject().value(it.key()), it.value())) {
            return false;
        }
    }
    return true;
}

/// Whether a controller runs with the image that the manifest names.
bool isRunning(const QJsonObject &found, const QJsonObject &told)
{
    return imageOf(found) == imageOf(told) && isAvailable(found, told);
}

/// Whether Flux would still take away what the castle has it keep.
bool isOutgrown(const QJsonObject &kustomization, const QList<FluxPart> &wanted)
{
    const auto part = std::ranges::find(wanted, refOf(kustomization).name, &FluxPart::name);
    return part != wanted.cend() && !part->prunes && kustomization["spec"_L1]["prune"_L1].toBool();
}

/// A Longhorn that the castle does without is a part all the same while it is there, with or
/// without lines in Git; it says what is lost with it.
Async<void> observeLonghorn(KubernetesObjects objects, ObservedGitOps *seen, std::stop_token stop)
{
    const QString name = u"infra-longhorn"_s;
    CASTELLO_CO_TRY(release, objects.read(longhornRelease(), stop));
    const bool isLeft = release && isOfCastle(*release);
    auto part = std::ranges::find(seen->kustomizations, name, &ObservedKustomization::name);
    if (part == seen->kustomizations.end() && !isLeft) {
        co_return {};
    }
    CASTELLO_CO_TRY(volumes, longhornVolumes(objects, stop));
    if (part == seen->kustomizations.end()) {
        seen->kustomizations.append({name, true, {}});
        part = std::prev(seen->kustomizations.end());
    }
    part->volumes = volumes;
    co_return {};
}

/// Source: helm-controller api/v2, HelmReleaseStatus.History: the newest first.
Async<void> observeCharts(KubernetesObjects objects, ObservedGitOps *seen, std::stop_token stop)
{
    const KubernetesRef kind {longhornRelease().apiVersion, longhornRelease().kind};
    CASTELLO_CO_TRY(releases, objects.list(kind, stop));
    for (const QJsonObject &release : std::as_const(releases)) {
        for (const QJsonValue snapshot : release[u"status"][u"history"].toArray()) {
            if (snapshot[u"status"] == "deployed"_L1) {
                seen->chartVersions.insert(
                    snapshot[u"chartName"].toString(), snapshot[u"chartVersion"].toString());
                break;
            }
        }
    }
    const QString longhorn = seen->chartVersions.value(u"longhorn"_s);
    if (!longhorn.isEmpty()
        && !catalogue(Product::Longhorn).hasFeature(longhorn, u"onlyV1beta2"_s)) {
        CASTELLO_CO_TRY(isOld, hasOldLonghornApi(objects, stop));
        seen->hasOldLonghornApi = isOld;
    }
    co_return {};
}

/// `manifest`: Flux's own objects; empty when nobody can say which those are now.
Async<void> observeCluster(
    ClusterPointer cluster, ObservedGitOps *seen, QByteArray manifest, std::stop_token stop)
{
    const auto kubernetes = cluster->kubernetes();
    if (!kubernetes) {
        co_return std::unexpected(kubernetes.error());
    }
    const KubernetesObjects objects = kubernetes->objects();
    CASTELLO_CO_TRY(deployments, objects.list({u"apps/v1"_s, u"Deployment"_s, kSystem}, stop));
    CASTELLO_CO_TRY(source, objects.read(fluxSource(), stop));
    CASTELLO_CO_TRY(root, objects.read(fluxKustomization(), stop));
    const QString revision = source ? revisionOf(*source) : QString();
    const QList<YamlValue> wanted = fluxSyncObjects(cluster->castle);
    seen->isConnected = source && root && !revision.isEmpty()
        && holds(*source, essenceOf(wanted.at(0))) && holds(*root, essenceOf(wanted.at(1)))
        && stateOf(*root, revision).isReady;
    // Once Flux reads the repository, that says which images it has; a person may want others.
    const auto runs = seen->isConnected ? isAvailable : isRunning;
    seen->isInstalled = !deployments.isEmpty()
        && std::ranges::all_of(controllersIn(manifest), [&](const QJsonObject &one) {
               return std::ranges::any_of(deployments, [&](const QJsonObject &found) {
                   return runs(found, one)
                       && ((seen->isPushed && seen->isConnected)
                           || withProxy(cluster->castle, found) == found);
               });
           });
    if (hasProviderBalancer(cluster->castle) && cluster->castle.components.traefik) {
        CASTELLO_CO_TRY(traefik, readTraefikRelease(cluster, stop));
        seen->acceptsProxyProtocol
            = traefik.isSettled ? std::optional(traefik.acceptsProxyProtocol) : std::nullopt;
    }
    if (!seen->isPushed) {
        CASTELLO_CO_CHECK(observeCharts(objects, seen, stop));
    }
    if (!cluster->castle.components.longhorn) {
        CASTELLO_CO_CHECK(observeLonghorn(objects, seen, stop));
    }
    co_return {};
}

Async<void> observeParts(ClusterPointer cluster, ObservedGitOps *seen, std::stop_token stop)
{
    const auto kubernetes = cluster->kubernetes();
    if (!kubernetes) {
        co_return std::unexpected(kubernetes.error());
    }
    const KubernetesObjects objects = kubernetes->objects();
    CASTELLO_CO_TRY(source, objects.read(fluxSource(), stop));
    CASTELLO_CO_TRY(found, objects.list(fluxKustomization({}), stop));
    const QList<FluxPart> wanted = fluxParts(cluster->castle).value_or(QList<FluxPart>());
    for (const QJsonObject &one : std::as_const(found)) {
        seen->kustomizations.append(stateOf(one, source ? revisionOf(*source) : QString()));
        seen->kustomizations.last().isOutgrown = isOutgrown(one, wanted);
    }
    seen->missing = missingObjects(cluster->castle, found);
    if (!source) {
        seen->missing.prepend(u"GitRepository/%1/%1"_s.arg(kSystem));
    }
    CASTELLO_CO_CHECK(markRefusedCertificates(cluster, objects, &seen->kustomizations, stop));
    co_return {};
}

} // namespace

KubernetesRef fluxSource()
{
    return {u"source.toolkit.fluxcd.io/v1"_s, u"GitRepository"_s, kSystem, kSystem};
}

KubernetesRef fluxKustomization(const QString &name)
{
    return {u"kustomize.toolkit.fluxcd.io/v1"_s, u"Kustomization"_s, kSystem, name};
}

QString revisionOf(const QJsonObject &source)
{
    return source["status"_L1]["artifact"_L1]["revision"_L1].toString();
}

bool isSuspended(const QJsonObject &object)
{
    return object["spec"_L1]["suspend"_L1].toBool();
}

ObservedKustomization stateOf(const QJsonObject &kustomization, const QString &revision)
{
    const QJsonValue source = kustomization[u"spec"][u"sourceRef"];
    const bool isOfRevision = source[u"kind"] != fluxSource().kind || source[u"name"] != kSystem
        || kustomization[u"status"][u"lastAppliedRevision"].toString() == revision;
    const QString name = kustomization["metadata"_L1]["name"_L1].toString();
    if (isSuspended(kustomization)) {
        return {name, true, Text::tr("Suspended"), true};
    }
    return {name,
        isOfRevision && hasCondition(kustomization, u"Ready"_s),
        conditionMessage(kustomization, u"Ready"_s)};
}

QList<QJsonObject> controllersIn(const QByteArray &manifest)
{
    const QByteArray separator = "\n---\n";
    QList<QJsonObject> found;
    for (qsizetype start = 0; start < manifest.size();) {
        const qsizetype next = manifest.indexOf(separator, start);
        const qsizetype end = next < 0 ? manifest.size() : next + 1;
        const QByteArray document = manifest.sliced(start, end - start);
        // The definitions, which are most of the text, take long to read.
        if (document.contains("kind: Deployment\n")) {
            found += objectsIn(document).value_or(QList<QJsonObject>());
        }
        start = next < 0 ? manifest.size() : next + separator.size();
    }
    found.removeIf(
        [](const QJsonObject &object) { return object["kind"_L1].toString() != u"Deployment"; });
    return found;
}

bool isAvailable(const QJsonObject &found, const QJsonObject &told)
{
    const qint64 wanted = found["spec"_L1]["replicas"_L1].toInteger(1);
    const QJsonObject status = found["status"_L1].toObject();
    // While a new image cannot be fetched, the pods of the old one are there besides.
    const bool isRolledOut = std::ranges::all_of(
        std::array {"replicas"_L1, "updatedReplicas"_L1, "availableReplicas"_L1},
        [&](QLatin1StringView count) { return status[count].toInteger() == wanted; });
    return found["metadata"_L1]["name"_L1] == told["metadata"_L1]["name"_L1] && isRolledOut
        && hasCondition(found, u"Available"_s);
}

Result<QList<QJsonObject>> objectsIn(const QByteArray &yaml)
{
    const auto documents = readYamlDocuments(yaml);
    if (!documents) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("line %1: %2")
                .arg(documents.error().position.line)
                .arg(documents.error().message));
    }
    QList<QJsonObject> objects;
    for (const YamlValue &document : *documents) {
        if (document.isMapping()) {
            objects.append(toJson(document).toObject());
        }
    }
    return objects;
}

Async<void> observeGitOps(ClusterPointer cluster,
    Result<WorkloadsFiles> files,
    ObservedWorld *world,
    std::stop_token stop)
{
    ObservedGitOps seen = world->gitOps.value_or(ObservedGitOps());
    Result<WorkloadsUpdate> update
        = files.transform([](const auto &) { return WorkloadsUpdate(); });
    if (files) {
        update = co_await prepareWorkloads(cluster->site, *files, stop);
    }
    if (update) {
        seen.isPushed = !update->isNeeded();
        seen.changes = update->changes;
        seen.keptByHand = update->keptByHand;
        seen.conflicts = update->conflicts;
        seen.conflictWinner = cluster->site->conflictWinner;
        seen.overrides = update->overrides;
        seen.removedClaims = appClaimsIn(files->generated);
        seen.addedClaims = appClaims(cluster->castle);
        seen.addedClaims.removeIf(
            [&seen](const QString &it) { return seen.removedClaims.remove(it) > 0; });
        seen.takenVersions = cluster->site->takenVersions;
        seen.overruledVersions = update->overruled;
        examineUpdate(*cluster->site, files->branch, update->after, seen);
        seen.reasons += update->secrets.notes;
    } else if (update.error().code == ErrorCode::Cancelled) {
        co_return std::unexpected(update.error());
    } else {
        seen.trouble = Text::tr("the workloads repository could not be read: %1")
                           .arg(update.error().toString());
    }
    if (world->isKubernetesReachable) {
        const auto manifest = co_await fluxManifest(cluster->site, stop);
        const auto observed
            = co_await observeCluster(cluster, &seen, manifest.value_or(QByteArray()), stop);
        if (!observed && observed.error().code == ErrorCode::Cancelled) {
            co_return std::unexpected(observed.error());
        }
        if (!observed) { // nothing is done about what is not known
            seen.isInstalled = seen.isConnected = true;
            seen.trouble
                = Text::tr("Flux could not be checked: %1").arg(observed.error().toString());
        }
        CASTELLO_CO_CHECK(observePlantedSecrets(cluster, &seen, stop));
    }
    // Nothing that lives is held up by a repository that is away; before there is anything, what is
    // wrong with it must come to light first.
    seen.isPushed = seen.isPushed && (seen.trouble.isEmpty() || !cluster->vms.isEmpty());
    world->gitOps = seen;
    co_return {};
}

Async<void> observeFluxParts(
    ClusterPointer cluster, bool isKubernetesReachable, ObservedGitOps *seen, std::stop_token stop)
{
    seen->kustomizations.clear();
    seen->missing.clear();
    if (isKubernetesReachable) {
        const auto observed = co_await observeParts(cluster, seen, stop);
        if (!observed && observed.error().code == ErrorCode::Cancelled) {
            co_return std::unexpected(observed.error());
        }
    }
    co_return {};
}

QJsonObject withProxy(const Castle &castle, const QJsonObject &object)
{
    return withEnvironment(object, proxyVariables(castle));
}

} // namespace castello
