// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/flux/alerts.h"
#include "backends/engine/flux/certificates.h"
#include "backends/engine/flux/feature.h"
#include "backends/engine/flux/fluxrequests.h"
#include "backends/engine/flux/fluxstate.h"
#include "backends/engine/flux/workloads.h"
#include "backends/engine/secrets/fluxkeys.h"
#include "backends/engine/secrets/infrastructure.h"
#include "backends/engine/volumes/longhorn.h"
#include "model/base/text.h"
#include "model/generate/flux/generateflux.h"
#include "model/plan/gitopssteps.h"
#include "model/yaml/yamljson.h"

#include <algorithm>

namespace castello::steps {

using namespace Qt::StringLiterals;

namespace {

constexpr int kMostRivals = 5; ///< pushes of others between our look and ours

bool isDefinition(const QJsonObject &object)
{
    return object["kind"_L1].toString() == u"CustomResourceDefinition";
}

/// Whatever the others stand in or are made of.
bool comesFirst(const QJsonObject &object)
{
    return isDefinition(object) || object["kind"_L1].toString() == u"Namespace";
}

/// Flux lists itself in Git, too, and would take itself away with its lines there. The releases
/// would go with the definition of their kind, and with them Longhorn and Cilium as soon as Flux is
/// back: so that stays, and what leads to it. Source: Flux kustomize-controller 1.9, deleteObjects.
QList<QJsonObject> neverTakenAway()
{
    const auto kept = [](const QString &apiVersion, const QString &kind, const QString &name) {
        const QJsonObject annotations {{u"kustomize.toolkit.fluxcd.io/prune"_s, u"disabled"_s}};
        return QJsonObject {{u"apiVersion"_s, apiVersion},
            {u"kind"_s, kind},
            {u"metadata"_s, QJsonObject {{u"name"_s, name}, {u"annotations"_s, annotations}}}};
    };
    const QString definitions = u"apiextensions.k8s.io/v1"_s;
    const QString definition = u"CustomResourceDefinition"_s;
    return {kept(u"v1"_s, u"Namespace"_s, fluxSource().space),
        kept(definitions, definition, u"kustomizations.kustomize.toolkit.fluxcd.io"_s),
        kept(definitions, definition, u"helmreleases.helm.toolkit.fluxcd.io"_s)};
}

Say reporting(StepNotes *context)
{
    return [context](const QString &condition) { context->report(condition); };
}

Async<QString> takeVersions(ClusterPointer cluster, Step, StepNotes *, std::stop_token)
{
    co_return writeTakenVersions(*cluster->site).transform([](const QString &file) {
        return Text::tr("the component versions are saved in %1").arg(file);
    });
}

Async<QString> pushWorkloads(ClusterPointer cluster, Step, StepNotes *context, std::stop_token stop)
{
    CASTELLO_CO_CHECK(requireDnsToken(cluster, stop)); // else Flux asks in vain for certificates
    CASTELLO_CO_CHECK(alertsSecret(cluster, stop));
    const QString remote = cluster->castle.gitops.workloads->remote;
    for (int rivals = 0;; ++rivals) {
        context->report(Text::tr("fetching the Git repository %1").arg(remote));
        CASTELLO_CO_TRY(files, fetchWorkloads(cluster->site, stop));
        CASTELLO_CO_TRY(update, prepareWorkloads(cluster->site, files, stop));
        if (!update.isNeeded()) {
            co_return Text::tr("%1 is up to date").arg(remote);
        }
        if (update.secrets.obstacle) {
            co_return std::unexpected(*update.secrets.obstacle);
        }
        context->report(Text::tr("pushing the changes to %1").arg(remote));
        const auto pushed = co_await pushPrepared(cluster->site, update.after, stop);
        if (pushed) {
            co_return Text::tr("%n file(s) changed in %1", nullptr, int(update.changes.size()))
                .arg(remote);
        }
        const bool wasOvertaken = pushed.error().code == ErrorCode::Conflict;
        if (!wasOvertaken || rivals >= kMostRivals) {
            co_return std::unexpected(pushed.error());
        }
    }
}

Async<QString> checkConflicts(ClusterPointer cluster, Step, StepNotes *, std::stop_token stop)
{
    CASTELLO_CO_TRY(files, fetchWorkloads(cluster->site, stop));
    CASTELLO_CO_TRY(update, prepareWorkloads(cluster->site, files, stop));
    if (update.conflicts.isEmpty()) {
        co_return Text::tr("the conflicts were resolved in Git");
    }
    QStringList places;
    for (const GitConflict &conflict : std::as_const(update.conflicts)) {
        places.append(toText(conflict));
    }
    co_return failureWithRemedy(ErrorCode::Conflict,
        Text::tr("%n change(s) of the castle conflict with edits in Git and were not applied",
            nullptr,
            int(places.size())),
        conflictRemedy(cluster->world.scope),
        places.join(u'\n'));
}

Async<QString> installFlux(ClusterPointer cluster, Step, StepNotes *context, std::stop_token stop)
{
    context->report(Text::tr("loading the Flux manifests"));
    CASTELLO_CO_TRY(manifest, fluxManifest(cluster->site, stop));
    const auto told = objectsIn(manifest);
    const auto kubernetes = cluster->kubernetes();
    if (!told || !kubernetes) {
        co_return std::unexpected(told ? kubernetes.error() : told.error());
    }
    const KubernetesObjects objects = kubernetes->objects();
    QList<QJsonObject> all = *told;
    std::ranges::stable_partition(all, comesFirst);
    for (const QJsonObject &object : std::as_const(all)) {
        context->report(
            Text::tr("waiting for the Kubernetes API to accept %1").arg(refOf(object).name));
        if (!comesFirst(object)) {
            break;
        }
        CASTELLO_CO_CHECK(applyPatiently(cluster, objects, object, kHandedOver, stop));
    }
    for (const QJsonObject &object : std::as_const(all)) {
        if (isDefinition(object)) {
            CASTELLO_CO_CHECK(awaitObject(
                cluster,
                objects,
                refOf(object),
                [](const QJsonObject &found) { return hasCondition(found, u"Established"_s); },
                [](const QJsonObject &) {},
                stop));
        }
    }
    for (const QJsonObject &object : std::as_const(all)) {
        if (!comesFirst(object)) {
            CASTELLO_CO_CHECK(applyPatiently(
                cluster, objects, withProxy(cluster->castle, object), kHandedOver, stop));
        }
    }
    for (const QJsonObject &controller : controllersIn(manifest)) {
        const QString name = refOf(controller).name;
        CASTELLO_CO_CHECK(awaitObject(
            cluster,
            objects,
            refOf(controller),
            [controller](const QJsonObject &found) { return isAvailable(found, controller); },
            [context, name](const QJsonObject &) {
                context->report(Text::tr("waiting for the Flux controller %1 to run").arg(name));
            },
            stop));
    }
    co_return Text::tr("Flux %1 is running").arg(cluster->castle.versions.flux);
}

Async<QString> connectFlux(ClusterPointer cluster, Step, StepNotes *context, std::stop_token stop)
{
    const auto kubernetes = cluster->kubernetes();
    if (!kubernetes) {
        co_return std::unexpected(kubernetes.error());
    }
    const KubernetesObjects objects = kubernetes->objects();
    for (const QJsonObject &object : neverTakenAway()) {
        CASTELLO_CO_CHECK(applyPatiently(cluster, objects, object, kKeeps, stop));
    }
    CASTELLO_CO_TRY(planted, objects.read(deployKeySecret(), stop));
    CASTELLO_CO_TRY(keys, ensureFluxKeys(cluster->site, planted.value_or(QJsonObject()), stop));
    for (const QJsonObject &secret : std::as_const(keys.secrets)) {
        CASTELLO_CO_CHECK(applyPatiently(cluster, objects, secret, kHandedOver, stop));
    }
    CASTELLO_CO_CHECK(plantDnsToken(cluster, objects, stop));
    CASTELLO_CO_TRY(webhook, alertsSecret(cluster, stop));
    if (webhook) {
        CASTELLO_CO_CHECK(applyPatiently(cluster, objects, *webhook, kHandedOver, stop));
    }
    CASTELLO_CO_TRY(certificates, plantCertificates(cluster, objects, stop));
    for (const YamlValue &object : fluxSyncObjects(cluster->castle)) {
        CASTELLO_CO_CHECK(
            applyPatiently(cluster, objects, toJson(object).toObject(), kHandedOver, stop));
    }
    const Say say = reporting(context);
    CASTELLO_CO_CHECK(refreshSource(cluster, objects, keys.deployKey, say, stop));
    CASTELLO_CO_TRY(revision, awaitPart(cluster, objects, fluxKustomization().name, say, stop));
    co_return certificates == 0
        ? Text::tr("Flux is at revision %1").arg(revision)
        : Text::tr("Flux is at revision %1; %n certificate(s) restored from the previous cluster",
              nullptr,
              certificates)
              .arg(revision);
}

Async<QString> awaitFlux(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop)
{
    const auto kubernetes = cluster->kubernetes();
    if (!kubernetes) {
        co_return std::unexpected(kubernetes.error());
    }
    const KubernetesObjects objects = kubernetes->objects();
    const Say say = reporting(context);
    CASTELLO_CO_TRY(revision, awaitPart(cluster, objects, step.subject, say, stop));
    if (revision.isEmpty()) {
        co_return failure(ErrorCode::NotFound,
            Text::tr(
                "Flux did not apply the Kustomization %1, because nothing in %2 of the workloads "
                "repository lists it. Check that a kustomization.yaml there includes the castle's "
                "files and that they still define it, then deploy again")
                .arg(step.subject, clusterFolder(cluster->castle)));
    }
    if (step.subject == u"infra-longhorn") { // a removal may have broken off, and not be wanted now
        CASTELLO_CO_CHECK(allowLonghornsEnd(objects, false, stop));
    }
    CASTELLO_CO_TRY(missing, awaitCertificate(cluster, objects, step.subject, say, stop));
    if (!missing.isEmpty()) {
        context->warn(missing);
    }
    const auto applied = co_await objects.read(fluxKustomization(step.subject), stop);
    if (applied && *applied && isSuspended(**applied)) {
        context->warn(
            Remedy(Text::tr("Resume Flux reconciliation"), cluster->suggest(Suggestion::FluxResume))
                .after(Text::tr("%1 is suspended, so Flux does not apply its changes")
                        .arg(step.subject)));
        co_return Text::tr("the Kustomization is suspended");
    }
    co_return Text::tr("the Kustomization is ready");
}

/// What cannot be kept holds up no destruction.
Async<QString> keepCertificates(
    ClusterPointer cluster, Step, StepNotes *context, std::stop_token stop)
{
    context->report(Text::tr("reading the certificates from the cluster"));
    auto kept = co_await saveCertificates(cluster, stop);
    if (kept && *kept > 0 && cluster->castle.gitops.infrastructure) {
        context->report(Text::tr("pushing the castle's files to %1")
                .arg(cluster->castle.gitops.infrastructure->remote));
        if (const auto pushed = co_await keepInfrastructure(cluster->site, stop); !pushed) {
            kept = std::unexpected(pushed.error());
        }
    }
    if (!kept && kept.error().code == ErrorCode::Cancelled) {
        co_return std::unexpected(kept.error());
    }
    if (!kept) {
        context->warn(Text::tr("the certificates of this cluster may not have been saved, so the "
                               "next cluster has to request new ones: %1")
                .arg(kept.error().toString()));
        co_return Text::tr("this step was skipped after an error");
    }
    co_return *kept == 0 ? Text::tr("no certificates to save")
                         : Text::tr("%n certificate(s) saved", nullptr, *kept);
}

} // namespace

QList<StepHandler> fluxSteps()
{
    return {
        {StepKind::TakeVersions, takeVersions, false},
        {StepKind::PushWorkloads, pushWorkloads, false},
        {StepKind::CheckConflicts, checkConflicts, false},
        {StepKind::InstallFlux, installFlux},
        {StepKind::ConnectFlux, connectFlux},
        {StepKind::AwaitFlux, awaitFlux},
        {StepKind::KeepCertificates, keepCertificates},
    };
}

} // namespace castello::steps
