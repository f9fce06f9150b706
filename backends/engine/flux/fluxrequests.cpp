// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/flux/fluxrequests.h"

#include "backends/engine/flux/fluxstate.h"
#include "model/base/text.h"
#include "model/generate/flux/fluxparts.h"
#include "model/generate/flux/imageupdates.h"

#include <QJsonArray>
#include <QTimeZone>

#include <algorithm>

namespace castello::steps {

using namespace Qt::StringLiterals;

namespace {

/// While the API moves to another control plane, or does not know a kind yet.
bool mayPassInKubernetes(const Error &error)
{
    return mayPass(error) || error.code == ErrorCode::NotFound;
}

/// What waiting does not cure. A cluster without a key of its own reads what everybody may read.
std::optional<Error> closedDoor(
    const Cluster &cluster, const QJsonObject &source, const QString &asked, bool hasKey)
{
    if (isSuspended(source)) {
        return failureWithRemedy(ErrorCode::Conflict,
            Text::tr("Flux's Git source is suspended"),
            {Text::tr("Resume Flux reconciliation"), cluster.suggest(Suggestion::FluxResume)})
            .error();
    }
    if (hasKey) {
        return std::nullopt;
    }
    const QString words = conditionMessage(source, u"Ready"_s);
    if (!hasLooked(source, asked) || !words.contains("auth"_L1, Qt::CaseInsensitive)) {
        return std::nullopt;
    }
    return Error {ErrorCode::PermissionDenied,
        Text::tr("the workloads repository is private, and the cluster has no credentials for it "
                 "over https://. Set gitops.workloads.remote to an ssh:// URL and deploy again"),
        words,
        {}};
}

/// What the server of the repository keeps the cluster waiting for.
QString waitForSource(const QJsonObject &source, const QByteArray &deployKey, bool writes)
{
    const QString words = conditionMessage(source, u"Ready"_s);
    const bool isRefused = words.contains("auth"_L1, Qt::CaseInsensitive) && !deployKey.isEmpty();
    if (!isRefused) {
        return words.isEmpty() ? Text::tr("waiting for Flux to read the repository")
                               : Text::tr("waiting for Flux to read the repository: %1").arg(words);
    }
    const QString key = QString::fromUtf8(deployKey);
    return writes
        ? Text::tr(
              "waiting for you to add this deploy key to the repository, with write access: %1")
              .arg(key)
        : Text::tr(
              "waiting for you to add this deploy key to the repository, with read-only access: %1")
              .arg(key);
}

/// Waiting cures neither a file that is wrong nor a key that does not fit; Git does. What Flux says
/// of an older revision may be mended by now.
std::optional<Error> lastingFailure(
    const Cluster &cluster, const QJsonObject &kustomization, const QString &revision)
{
    const QString reason = conditionReason(kustomization, u"Ready"_s);
    const QString words = conditionMessage(kustomization, u"Ready"_s);
    const bool isBroken = reason == u"BuildFailed"
        && kustomization["status"_L1]["lastAttemptedRevision"_L1].toString() == revision;
    // Without its folder Flux does not count the revision as attempted.
    const bool isFolderMissing = reason == u"ArtifactFailed" && words.contains("path"_L1)
        && conditionMessage(kustomization, u"Reconciling"_s).contains(revision);
    if (!isBroken && !isFolderMissing) {
        return std::nullopt;
    }
    if (words.contains("configuring decryption is required"_L1)) {
        return failureWithRemedy(ErrorCode::InvalidInput,
            Text::tr("Flux found an encrypted file, but its Kustomization has no spec.decryption"),
            {Text::tr("In your own Kustomizations, set spec.decryption to the provider sops and "
                      "the Secret sops-age. For the Kustomizations that Castello generates, run"),
                cluster.suggest(Suggestion::NewClusterIdentity)},
            words)
            .error();
    }
    return Error {ErrorCode::InvalidInput,
        words.contains("decrypt"_L1)
            ? Text::tr("Flux cannot decrypt a file in the workloads repository: it was not "
                       "encrypted for the cluster's key. Encrypt it for secrets.cluster as well, "
                       "push it, and deploy again")
            : Text::tr("Flux cannot read a file of the workloads repository; correct it, push it, "
                       "and deploy again"),
        words,
        {}};
}

/// A part that this one needs and that somebody took out, or told Flux to leave alone: waiting
/// brings nothing.
Async<std::optional<Error>> lostDependency(ClusterPointer cluster,
    KubernetesObjects objects,
    QJsonObject kustomization,
    QList<FluxPart> ours,
    std::stop_token stop)
{
    if (conditionReason(kustomization, u"Ready"_s) != u"DependencyNotReady") {
        co_return std::nullopt;
    }
    for (const auto dependency : kustomization["spec"_L1]["dependsOn"_L1].toArray()) {
        const QString name = dependency["name"_L1].toString();
        KubernetesRef needed = fluxKustomization(name);
        needed.space = dependency["namespace"_L1].toString(needed.space);
        CASTELLO_CO_TRY(found, objects.read(needed, stop));
        if (!found && std::ranges::contains(ours, name, &FluxPart::name)) {
            co_return Error {ErrorCode::NotFound,
                Text::tr("%1 depends on %2, which was removed from the workloads repository; "
                         "restore it, or remove it from dependsOn in that repository")
                    .arg(refOf(kustomization).name, name),
                {},
                {}};
        }
        if (found && isSuspended(*found)) {
            co_return failureWithRemedy(ErrorCode::Conflict,
                Text::tr("the Kustomization %1 needs %2, which is suspended")
                    .arg(refOf(kustomization).name, name),
                {Text::tr("Resume Flux reconciliation"), cluster->suggest(Suggestion::FluxResume)})
                .error();
        }
    }
    co_return std::nullopt;
}

/// Whether Flux still holds it back although its dependencies are ready. It checks them again only
/// every 30 seconds. Source: kustomize-controller 1.9, --requeue-dependency.
Async<bool> isHeldNeedlessly(
    KubernetesObjects objects, QJsonObject kustomization, QString revision, std::stop_token stop)
{
    if (conditionReason(kustomization, u"Ready"_s) != u"DependencyNotReady") {
        co_return false;
    }
    for (const auto dependency : kustomization["spec"_L1]["dependsOn"_L1].toArray()) {
        KubernetesRef needed = fluxKustomization(dependency["name"_L1].toString());
        needed.space = dependency["namespace"_L1].toString(needed.space);
        CASTELLO_CO_TRY(found, objects.read(needed, stop));
        if (!found || !stateOf(*found, revision).isReady) {
            co_return false;
        }
    }
    co_return true;
}

/// A version that is newer than the stored index stalls its release until the index is read again.
/// Source: source-controller 1.9, helmchart_controller.go.
Async<void> refreshChartIndexes(
    ClusterPointer cluster, KubernetesObjects objects, std::stop_token stop)
{
    const KubernetesRef kind {fluxSource().apiVersion, u"HelmRepository"_s};
    const auto found = co_await objects.list(kind, stop); // else they are within the hour
    for (const QJsonObject &repository : found.value_or(QList<QJsonObject>())) {
        if (repository[u"spec"][u"type"] != "oci"_L1) {
            const KubernetesRef which {
                kind.apiVersion, kind.kind, refOf(repository).space, refOf(repository).name};
            CASTELLO_CO_CHECK(requestLook(cluster, objects, which, stop));
        }
    }
    co_return {};
}

} // namespace

Async<void> applyPatiently(ClusterPointer cluster,
    KubernetesObjects objects,
    QJsonObject object,
    QString manager,
    std::stop_token stop)
{
    for (int attempt = 0;; ++attempt) {
        const auto applied = co_await objects.apply(object, manager, stop);
        if (applied) {
            co_return {};
        }
        if (!mayPassInKubernetes(applied.error())) {
            co_return std::unexpected(applied.error());
        }
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(kPoll.after(attempt), stop));
    }
}

Async<QJsonObject> awaitObject(ClusterPointer cluster,
    KubernetesObjects objects,
    KubernetesRef which,
    std::function<bool(const QJsonObject &)> satisfies,
    std::function<void(const QJsonObject &)> say,
    std::stop_token stop)
{
    for (int attempt = 0;; ++attempt) {
        const auto found = co_await objects.read(which, stop);
        if (!found && !mayPass(found.error())) {
            co_return std::unexpected(found.error());
        }
        if (found) {
            const QJsonObject object = found->value_or(QJsonObject());
            if (satisfies(object)) {
                co_return object;
            }
            say(object);
        }
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(kPoll.after(attempt), stop));
    }
}

Async<QString> requestLook(
    ClusterPointer cluster, KubernetesObjects objects, KubernetesRef which, std::stop_token stop)
{
    const auto time = std::chrono::floor<std::chrono::milliseconds>(cluster->clock->now());
    const QString now
        = QDateTime::fromMSecsSinceEpoch(time.time_since_epoch().count(), QTimeZone::UTC)
              .toString(Qt::ISODateWithMs); // no two requests are the same
    const QJsonObject request {{u"apiVersion"_s, which.apiVersion},
        {u"kind"_s, which.kind},
        {u"metadata"_s,
            QJsonObject {{u"name"_s, which.name},
                {u"namespace"_s, which.space},
                {u"annotations"_s, QJsonObject {{u"reconcile.fluxcd.io/requestedAt"_s, now}}}}}};
    CASTELLO_CO_CHECK(applyPatiently(cluster, objects, request, kRequests, stop));
    co_return now;
}

bool hasLooked(const QJsonObject &object, const QString &asked)
{
    return object["status"_L1]["lastHandledReconcileAt"_L1].toString() == asked;
}

Async<void> refreshSource(ClusterPointer cluster,
    KubernetesObjects objects,
    QByteArray deployKey,
    Say say,
    std::stop_token stop)
{
    CASTELLO_CO_CHECK(refreshChartIndexes(cluster, objects, stop)); // before any of them is pruned
    CASTELLO_CO_TRY(asked, requestLook(cluster, objects, fluxSource(), stop));
    std::optional<Error> failed;
    const bool hasKey = cluster->castle.gitops.workloads->remote.startsWith("ssh://"_L1);
    const auto satisfies = [cluster, asked, &failed, hasKey](const QJsonObject &object) {
        failed = closedDoor(*cluster, object, asked, hasKey);
        return failed
            || (hasLooked(object, asked) && hasCondition(object, u"Ready"_s)
                && !revisionOf(object).isEmpty());
    };
    const auto tell
        = [say, deployKey, writes = followsImages(cluster->castle)](
              const QJsonObject &object) { say(waitForSource(object, deployKey, writes)); };
    CASTELLO_CO_CHECK(awaitObject(cluster, objects, fluxSource(), satisfies, tell, stop));
    if (failed) {
        co_return std::unexpected(*failed);
    }
    co_return {};
}

Async<QString> awaitPart(
    ClusterPointer cluster, KubernetesObjects objects, QString name, Say say, std::stop_token stop)
{
    const QList<FluxPart> ours = fluxParts(cluster->castle).value_or(QList<FluxPart>());
    bool hasAsked = false;
    for (int attempt = 0;; ++attempt) {
        const auto source = co_await objects.read(fluxSource(), stop);
        const auto part = co_await objects.read(fluxKustomization(name), stop);
        for (const auto *found : {&source, &part}) {
            if (!*found && !mayPass(found->error())) {
                co_return std::unexpected(found->error());
            }
        }
        const QString revision = source && *source ? revisionOf(**source) : QString();
        if (part && !revision.isEmpty()) {
            if (!*part) {
                co_return QString();
            }
            if (const auto failed = lastingFailure(*cluster, **part, revision)) {
                co_return std::unexpected(*failed);
            }
            if (stateOf(**part, revision).isReady) {
                co_return revision;
            }
            const auto held = co_await lostDependency(cluster, objects, **part, ours, stop);
            if (held && *held) {
                co_return std::unexpected(**held);
            }
            if (!hasAsked) {
                hasAsked
                    = (co_await isHeldNeedlessly(objects, **part, revision, stop)).value_or(false);
                if (hasAsked) {
                    CASTELLO_CO_CHECK(requestLook(cluster, objects, fluxKustomization(name), stop));
                }
            }
            const QString words = conditionMessage(**part, u"Ready"_s);
            say(words.isEmpty() ? Text::tr("waiting for Flux to start reconciling") : words);
        }
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(kPoll.after(attempt), stop));
    }
}

} // namespace castello::steps
