// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/flux/fluxcontrol.h"

#include "backends/async/deadline.h"
#include "backends/engine/flux/fluxcomparison.h"
#include "backends/engine/flux/fluxstate.h"
#include "backends/engine/secrets/sitesecrets.h"
#include "model/base/text.h"
#include "model/generate/flux/fluxitems.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto kLongestReconcile = 10min;

/// `certManager` and `cert-manager` are the same to whoever writes them.
QString plain(QString name)
{
    return name.remove(u'-').toLower();
}

/// By its own name, or by what it is in the castle: what hands out MetalLB's pool may be another.
bool isMeant(const QString &kustomization, const QString &part)
{
    const QString name = plain(part);
    return part.isEmpty() || plain(kustomization) == name
        || plain(kustomization) == u"infra"_s + name
        || plain(partOfItem(itemOfKustomization(kustomization))) == name;
}

/// The Kustomizations on the cluster that are meant.
Async<QStringList> partsMeant(KubernetesObjects objects, QString part, std::stop_token stop)
{
    CASTELLO_CO_TRY(found, objects.list(fluxKustomization({}), stop));
    QStringList names;
    for (const QJsonObject &one : std::as_const(found)) {
        names.append(refOf(one).name);
    }
    QStringList meant = names;
    meant.removeIf([&part](const QString &name) { return !isMeant(name, part); });
    if (meant.isEmpty()) {
        co_return failure(ErrorCode::NotFound,
            names.isEmpty()
                ? Text::tr("Flux manages nothing on this cluster; deploy the castle first")
                : Text::tr("Flux has no Kustomization “%1”; use one of these: %2")
                      .arg(part, names.join(", "_L1)));
    }
    co_return meant;
}

Async<void> setRest(ClusterPointer cluster,
    KubernetesObjects objects,
    QList<KubernetesRef> parts,
    bool rests,
    std::stop_token stop)
{
    for (const KubernetesRef &which : std::as_const(parts)) {
        const QJsonObject wish {{u"apiVersion"_s, which.apiVersion},
            {u"kind"_s, which.kind},
            {u"metadata"_s, QJsonObject {{u"name"_s, which.name}, {u"namespace"_s, which.space}}},
            {u"spec"_s, QJsonObject {{u"suspend"_s, rests}}}};
        CASTELLO_CO_CHECK(steps::applyPatiently(cluster, objects, wish, steps::kRests, stop));
    }
    co_return {};
}

/// Has Flux look at one part again, whatever was changed on the cluster since, and awaits its end.
Async<void> reconcilePart(ClusterPointer cluster,
    KubernetesObjects objects,
    QString name,
    steps::Say say,
    std::stop_token stop)
{
    const KubernetesRef which = fluxKustomization(name);
    CASTELLO_CO_TRY(found, objects.read(which, stop));
    if (!found || isSuspended(*found)) {
        co_return {};
    }
    CASTELLO_CO_TRY(asked, steps::requestLook(cluster, objects, which, stop));
    const auto hasAnswered = [asked](const QJsonObject &object) {
        return object.isEmpty() || steps::hasLooked(object, asked);
    };
    const auto tell = [say, name](const QJsonObject &object) {
        say(name + u": "_s + conditionMessage(object, u"Ready"_s));
    };
    CASTELLO_CO_CHECK(steps::awaitObject(cluster, objects, which, hasAnswered, tell, stop));
    CASTELLO_CO_CHECK(steps::awaitPart(cluster, objects, name, say, stop));
    co_return {};
}

/// The root first: it knows which parts there are in Git now. Those that need another wait for it
/// by themselves.
Async<QStringList> reconcile(ClusterPointer cluster,
    KubernetesObjects objects,
    QString part,
    steps::Say say,
    std::stop_token stop)
{
    CASTELLO_CO_CHECK(partsMeant(objects, {}, stop)); // else there is nobody to wait for
    CASTELLO_CO_CHECK(steps::refreshSource(cluster, objects, {}, say, stop));
    const QString root = fluxKustomization().name;
    CASTELLO_CO_CHECK(reconcilePart(cluster, objects, root, say, stop));
    CASTELLO_CO_TRY(parts, partsMeant(objects, part, stop));
    for (const QString &name : std::as_const(parts)) {
        if (name != root) {
            CASTELLO_CO_CHECK(reconcilePart(cluster, objects, name, say, stop));
        }
    }
    co_return parts;
}

Async<QStringList> rest(ClusterPointer cluster,
    KubernetesObjects objects,
    QString part,
    bool rests,
    std::stop_token stop)
{
    CASTELLO_CO_TRY(parts, partsMeant(objects, part, stop));
    QList<KubernetesRef> all;
    for (const QString &name : std::as_const(parts)) {
        all.append(fluxKustomization(name));
    }
    if (parts.contains(fluxKustomization().name)) { // the root comes with the repository
        all.append(fluxSource());
    }
    CASTELLO_CO_CHECK(setRest(cluster, objects, all, rests, stop));
    co_return parts;
}

} // namespace

Async<QList<ObservedKustomization>> orderFlux(
    ClusterPointer cluster, FluxOrder order, QString part, steps::Say say, std::stop_token stop)
{
    const Deadline deadline(*cluster->clock, kLongestReconcile, stop);
    const std::stop_token end = deadline.token();
    CASTELLO_CO_TRY(hasAccess, loadAccess(cluster->site, end));
    if (!hasAccess) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("%1 has no cluster yet: the first deploy creates it")
                .arg(cluster->castle.name));
    }
    const auto kubernetes = cluster->kubernetes();
    if (!kubernetes) {
        co_return std::unexpected(kubernetes.error());
    }
    const KubernetesObjects objects = kubernetes->objects();
    if (order == FluxOrder::Compare) {
        CASTELLO_CO_TRY(names, partsMeant(objects, part, end));
        const auto compared = co_await compareWithGit(cluster->site, objects, names, end);
        if (!compared) {
            co_return std::unexpected(deadline.explain(compared.error()));
        }
        co_return *compared;
    }
    const auto parts = order == FluxOrder::Reconcile
        ? co_await reconcile(cluster, objects, part, say, end)
        : co_await rest(cluster, objects, part, order == FluxOrder::Suspend, end);
    if (!parts) {
        co_return std::unexpected(deadline.explain(parts.error()));
    }
    ObservedGitOps seen;
    CASTELLO_CO_CHECK(observeFluxParts(cluster, true, &seen, end));
    seen.kustomizations.removeIf(
        [&parts](const ObservedKustomization &one) { return !parts->contains(one.name); });
    co_return seen.kustomizations;
}

} // namespace castello
