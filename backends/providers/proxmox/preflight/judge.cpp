// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/preflight/judge.h"

#include "backends/providers/proxmox/preflight/hostaddresses.h"
#include "model/providers/proxmox/proxmoxkind.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace preflighting {

void Judge::add(Severity severity,
    const QString &rule,
    const QString &subject,
    const QString &summary,
    const QString &remedy)
{
    const QString path = u"providers."_s + key + subject;
    findings.append({severity, u"preflight-"_s + rule, path, {}, summary, remedy, {}});
}

QList<Machine> Judge::machinesOn(const QString &host) const
{
    QList<Machine> found;
    std::ranges::copy_if(machines, std::back_inserter(found), [&host](const Machine &machine) {
        return machine.host.host == host;
    });
    return found;
}

static QList<Diagnostic> judgeBy(Judge judge)
{
    for (const auto &rule : {judgeRelease,
             judgeClock,
             judgeRights,
             judgePool,
             judgeHosts,
             judgeProcessors,
             judgeMemory,
             judgeStorages,
             judgeTemplates,
             judgeDevices,
             judgeBridges}) {
        rule(judge);
    }
    return judge.findings;
}

} // namespace preflighting

QList<Diagnostic> judgeProvider(const Castle &castle,
    const QString &provider,
    const QList<Machine> &machines,
    const ProviderView &view)
{
    QStringList hosts;
    for (const Machine &machine : machines) {
        hosts.append(machine.host.host);
    }
    hosts.removeDuplicates();
    const ProxmoxSettings known = proxmoxOf(castle.providers.value(provider));
    return preflighting::judgeBy({provider,
               known,
               machines,
               view,
               hosts,
               view.capabilities(),
               vnetZones(view),
               requiredRights(castle, provider, view.capabilities(), vnetZones(view))})
        + judgeMachineRights(castle, provider, view)
        + judgeHostAddresses(castle, provider, view.addresses);
}

QList<Diagnostic> judgeProvider(const QString &key,
    const ProxmoxSettings &provider,
    const QStringList &hosts,
    const ProviderView &view)
{
    ProviderView seen = view; // of these hosts only
    const auto keepChosen = [&hosts]<class T>(QMap<QString, T> &byHost) {
        byHost.removeIf([&hosts](typename QMap<QString, T>::iterator entry) {
            return !hosts.contains(entry.key());
        });
    };
    keepChosen(seen.storages);
    keepChosen(seen.bridges);
    keepChosen(seen.processorFlags);
    return preflighting::judgeBy({key,
        provider,
        {},
        seen,
        hosts,
        view.capabilities(),
        vnetZones(view),
        requiredRights(provider, hosts, view.capabilities(), vnetZones(view))});
}

QList<Diagnostic> judgeMachineRights(
    const Castle &castle, const QString &provider, const ProviderView &view)
{
    const ProxmoxSettings known = proxmoxOf(castle.providers.value(provider));
    preflighting::Judge judge {
        provider, known, machinesOf(castle), view, {}, view.capabilities(), {}, {}};
    judge.machines.removeIf(
        [&provider](const Machine &machine) { return machine.host.provider != provider; });
    judgeTags(judge, castleIdOrRehearsalId(castle));
    requireRights(judge, rightsOfMachines(castle, provider, judge.server));
    return judge.findings;
}

QList<Diagnostic> judgeExistingVms(const Castle &castle,
    const QString &provider,
    const QList<Machine> &machines,
    const ProviderView &view,
    bool areMigrated)
{
    using namespace preflighting;
    const ProxmoxSettings known = proxmoxOf(castle.providers.value(provider));
    Judge judge {provider,
        known,
        machines,
        view,
        {},
        view.capabilities(),
        vnetZones(view),
        rightsOfMachines(castle, provider, view.capabilities()),
        {},
        true};
    for (const Machine &machine : machines) {
        judge.hosts.append(machine.host.host);
    }
    judge.hosts.removeDuplicates();
    if (areMigrated) {
        judge.required.append(rightToMigrate(known));
        judgeHosts(judge);
    }
    for (const auto &rule :
        {judgeRights, judgeProcessors, judgeMemory, judgeStorages, judgeDevices, judgeBridges}) {
        rule(judge);
    }
    return judge.findings;
}

} // namespace castello
