// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/preflight/preflight.h"

#include "backends/providers/proxmox/preflight/providerview.h"
#include "backends/providers/proxmox/preflight/questions.h"

#include <algorithm>

namespace castello {

using namespace preflighting;

namespace {

/// Awaits an answer and puts it where it belongs.
template <class T>
Async<void> put(Async<T> asked, T *place)
{
    CASTELLO_CO_TRY(answer, std::move(asked));
    *place = std::move(answer);
    co_return {};
}

Async<void> seePool(Async<QStringList> asked, QString pool, bool *hasPool)
{
    CASTELLO_CO_TRY(pools, std::move(asked));
    *hasPool = pools.contains(pool);
    co_return {};
}

/// The lab's clock runs faster than life, so that nothing can be said about it.
std::chrono::seconds clockAhead(const ProxmoxCluster &cluster, const QDateTime &date)
{
    if (cluster.time || !date.isValid()) {
        return {};
    }
    return std::chrono::duration_cast<std::chrono::seconds>(
        std::chrono::milliseconds(date.toMSecsSinceEpoch())
        - cluster.clock->now().time_since_epoch());
}

/// The clocks are compared as the answer comes: those to other questions may take a minute.
Async<void> seeRelease(
    ProxmoxPointer cluster, Async<ProxmoxRelease> asked, std::shared_ptr<ProviderView> view)
{
    CASTELLO_CO_TRY(release, std::move(asked));
    view->release = release;
    view->clockAhead = clockAhead(*cluster, release.date);
    co_return {};
}

QList<Question> questionsFor(const ProxmoxPointer &cluster,
    const QList<HostRef> &hosts,
    const std::shared_ptr<ProviderView> &view,
    const std::stop_token &stop)
{
    const auto proxmox = cluster->client;
    const QString pool = cluster->settings.pool;
    QList<Question> questions {
        [=] { return seeRelease(cluster, proxmox->release(stop), view); },
        [=] { return put(proxmox->permissions(stop), &view->permissions); },

        [=] { return put(proxmox->vnets(stop), &view->vnets); },
        [=] { return seePool(proxmox->pools(stop), pool, &view->hasPool); },
    };
    if (view->hosts.isEmpty()) {
        questions.append([=] { return put(proxmox->hosts(stop), &view->hosts); });
    }
    for (const HostRef &host : hosts) {
        questions += questionsAboutHost(proxmox, host, view, stop);
    }
    return questions;
}

} // namespace

Async<QList<Diagnostic>> checkCluster(
    ProxmoxPointer cluster, QList<Machine> machines, std::stop_token stop)
{
    QList<HostRef> hosts;
    for (const Machine &machine : std::as_const(machines)) {
        if (!hosts.contains(machine.host)) {
            hosts.append(machine.host);
        }
    }
    const auto view = std::make_shared<ProviderView>();
    view->token = cluster->client->tokenName();
    view->templates = cluster->templates; // as was just observed
    view->hosts = cluster->inventory.hosts;
    CASTELLO_CO_CHECK(askAll(questionsFor(cluster, hosts, view, stop)));
    if (isGranted(view->permissions, QStringLiteral("/"), QStringLiteral("Sys.Audit"))) {
        CASTELLO_CO_CHECK(put(cluster->client->tagPolicy(stop), &view->tags));
    }
    co_return judgeProvider(cluster->castle, cluster->key, machines, *view);
}

Async<QList<Diagnostic>> checkChanges(
    ProxmoxPointer cluster, QList<Machine> machines, std::stop_token stop)
{
    for (Machine &machine : machines) {
        const auto vm = std::ranges::find(std::as_const(cluster->knownVms),
            std::optional(machine.id.uuid),
            &ObservedVm::systemUuid);
        if (vm == cluster->knownVms.cend()) {
            continue;
        }
        machine.host = vm->host;
        const auto host = std::ranges::find(
            std::as_const(cluster->inventory.hosts), vm->host.host, &ProxmoxHost::name);
        const bool fitsHost
            = host == cluster->inventory.hosts.cend() || machine.memory <= host->memory;
        if (vm->isRunning && fitsHost) { // the host counts its present memory as used
            machine.memory.count = std::max<qint64>(machine.memory.count - vm->memory.count, 0);
        }
    }
    CASTELLO_CO_TRY(findings, checkCluster(cluster, machines, stop));
    static const QStringList rules {QStringLiteral("preflight-cores"),
        QStringLiteral("preflight-memory"),
        QStringLiteral("preflight-bridge")};
    findings.removeIf([](const Diagnostic &finding) { return !rules.contains(finding.rule); });
    co_return findings;
}

} // namespace castello
