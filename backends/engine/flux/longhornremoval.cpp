// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/flux/feature.h"
#include "backends/engine/flux/fluxrequests.h"
#include "backends/engine/flux/fluxstate.h"
#include "backends/engine/volumes/longhorn.h"
#include "model/base/text.h"

namespace castello::steps {

using namespace Qt::StringLiterals;

namespace {

const QString kPart = u"infra-longhorn"_s;

bool isEnding(const QJsonObject &object)
{
    return object["metadata"_L1].toObject().contains("deletionTimestamp"_L1);
}

/// Flux would bring back what Git still asks for. Errors: Conflict, when a person has kept it
/// there.
Async<void> awaitItsEndInGit(
    ClusterPointer cluster, KubernetesObjects objects, Say say, std::stop_token stop)
{
    const KubernetesRef part = fluxKustomization(kPart);
    const auto isSeen = [](const QJsonObject &) { return true; };
    const auto isGone = [](const QJsonObject &object) { return object.isEmpty(); };
    const auto tell = [say](const QJsonObject &) {
        say(Text::tr("waiting for Flux to stop managing %1").arg(kPart));
    };
    CASTELLO_CO_TRY(before, awaitObject(cluster, objects, part, isSeen, tell, stop));
    if (before.isEmpty()) {
        co_return {};
    }
    CASTELLO_CO_CHECK(refreshSource(cluster, objects, {}, say, stop));
    CASTELLO_CO_CHECK(awaitPart(cluster, objects, fluxKustomization().name, say, stop));
    CASTELLO_CO_TRY(after, awaitObject(cluster, objects, part, isSeen, tell, stop));
    if (!after.isEmpty() && !isEnding(after)) {
        co_return failure(ErrorCode::Conflict,
            Text::tr("the workloads repository still includes Longhorn, in lines that were edited "
                     "outside Castello. Remove %1 from the repository and deploy again. Nothing "
                     "was removed")
                .arg(kPart));
    }
    CASTELLO_CO_CHECK(awaitObject(cluster, objects, part, isGone, tell, stop));
    co_return {};
}

/// Source: Flux helm-controller 1.6, reconcileDelete: a release that rests is let go, and what it
/// installed stays.
Async<void> wake(KubernetesObjects objects, KubernetesRef release, std::stop_token stop)
{
    const QJsonObject awake {{u"apiVersion"_s, release.apiVersion},
        {u"kind"_s, release.kind},
        {u"metadata"_s, QJsonObject {{u"name"_s, release.name}, {u"namespace"_s, release.space}}},
        {u"spec"_s, QJsonObject {{u"suspend"_s, false}}}};
    CASTELLO_CO_CHECK(objects.apply(awake, kRests, stop));
    co_return {};
}

/// One round of it. Whatever was done before it was interrupted is found done.
Async<void> uninstall(KubernetesObjects objects, QJsonObject release, std::stop_token stop)
{
    CASTELLO_CO_CHECK(allowLonghornsEnd(objects, true, stop));
    if (isSuspended(release)) {
        CASTELLO_CO_CHECK(wake(objects, refOf(release), stop));
    }
    if (!isEnding(release)) {
        CASTELLO_CO_CHECK(objects.remove(refOf(release), stop));
    }
    const KubernetesRef source {
        u"source.toolkit.fluxcd.io/v1"_s, u"HelmRepository"_s, refOf(release).space, u"longhorn"_s};
    CASTELLO_CO_TRY(repository, objects.read(source, stop));
    if (repository && isOfCastle(*repository)) {
        CASTELLO_CO_CHECK(objects.remove(source, stop));
    }
    co_return {};
}

Async<QString> removeLonghorn(
    ClusterPointer cluster, Step, StepNotes *context, std::stop_token stop)
{
    const auto kubernetes = cluster->kubernetes();
    if (!kubernetes) {
        co_return std::unexpected(kubernetes.error());
    }
    const KubernetesObjects objects = kubernetes->objects();
    const Say say = [context](const QString &condition) { context->report(condition); };
    CASTELLO_CO_CHECK(awaitItsEndInGit(cluster, objects, say, stop));
    for (int attempt = 0;; ++attempt) {
        const auto found = co_await objects.read(longhornRelease(), stop);
        if (!found && !mayPass(found.error())) {
            co_return std::unexpected(found.error());
        }
        if (found && (!*found || !isOfCastle(**found))) {
            break;
        }
        if (found) {
            const auto asked = co_await uninstall(objects, **found, stop);
            // Its kinds go while it does.
            if (!asked && !mayPass(asked.error()) && asked.error().code != ErrorCode::NotFound) {
                co_return std::unexpected(asked.error());
            }
            const QString words = conditionMessage(**found, u"Ready"_s);
            say(isEnding(**found) && !words.isEmpty()
                    ? Text::tr("waiting for Longhorn to be uninstalled: %1").arg(words)
                    : Text::tr("waiting for Longhorn to be uninstalled"));
        }
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(kPoll.after(attempt), stop));
    }
    co_return Text::tr("Longhorn is uninstalled");
}

} // namespace

QList<StepHandler> longhornRemovalSteps()
{
    return {{StepKind::RemoveLonghorn, removeLonghorn}};
}

} // namespace castello::steps
