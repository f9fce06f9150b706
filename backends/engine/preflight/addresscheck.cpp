// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/preflight/addresscheck.h"

#include "backends/async/lanes.h"
#include "backends/engine/core/locate.h"
#include "backends/engine/core/site.h"
#include "backends/http/tcpprobe.h"
#include "model/base/text.h"
#include "model/plan/plandraft.h"

#include <algorithm>
#include <array>

namespace castello {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// A neighbour answers within milliseconds; a silent address costs all of it.
constexpr auto kPatience = 1s;
constexpr int kKnocksAtOnce = 64;
/// SSH, HTTPS, Kubernetes and Talos: what is most likely to listen. One refusal is enough to know
/// that somebody is there.
constexpr std::array<quint16, 4> kPorts {22, 443, 6443, 50000};
constexpr quint64 kLoadBalancersAtMost = 64; ///< of a larger pool the first ones are asked

struct PlannedAddress
{
    IpAddress address;
    QString subject; ///< path in the document
    QString purpose; ///< translated: whose it shall be
};

struct Knock
{
    qsizetype target = 0; ///< index of a planned address
    quint16 port = 0;
};

/// Where machines of ours live: whoever comes there waits until they have left, says the plan.
QList<IpAddress> ownAddresses(const Cluster &cluster)
{
    QList<IpAddress> own = cluster.livingAddresses.values();
    for (const ObservedVm &vm : cluster.vms) {
        if (vm.address) {
            own.append(*vm.address);
        }
    }
    return own;
}

QList<PlannedAddress> plannedAddresses(const Cluster &cluster, const Plan &plan)
{
    const QList<IpAddress> own = ownAddresses(cluster);
    QList<PlannedAddress> planned;
    for (const Step &step : plan.steps) {
        const Machine *machine
            = step.kind == StepKind::CreateVm ? cluster.findMachine(*step.machine) : nullptr;
        if (machine != nullptr && !machine->interfaces.isEmpty()
            && !own.contains(machine->address())) {
            const QString subject = u"groups.%1.addresses"_s.arg(machine->groupKey);
            planned.append({machine->address(), subject, machine->name});
        }
    }
    const bool hasConfiguredMachine = std::ranges::any_of(
        cluster.vms, [](const ObservedVm &vm) { return vm.claim && vm.claim->hasConfig(); });
    if (hasConfiguredMachine
        || !std::ranges::contains(plan.steps, StepKind::Bootstrap, &Step::kind)) {
        return planned; // the cluster's own machines may hold the shared addresses
    }
    if (hasAssignedAddresses(cluster.castle)) {
        return planned; // its network is not the one that this computer is on
    }
    if (const auto vip = cluster.castle.cluster.endpoint.vip) {
        planned.append({*vip, u"cluster.endpoint.vip"_s, Text::tr("the control plane VIP")});
    }
    if (const auto metallb = cluster.castle.components.metallb) {
        const quint64 count = std::min(metallb->pool.size(), kLoadBalancersAtMost);
        for (quint64 i = 0; i < count; ++i) {
            planned.append({*metallb->pool.at(i),
                u"components.metallb.pool"_s,
                Text::tr("the load balancers")});
        }
    }
    return planned;
}

Diagnostic occupied(const PlannedAddress &planned, quint16 port, TcpPresence presence)
{
    const bool isSure = presence == TcpPresence::Accepts;
    return {isSure ? Severity::Error : Severity::Warning,
        u"preflight-address"_s,
        planned.subject,
        {},
        isSure
            ? Text::tr("another device responds at %1, port %2, but this address is planned for %3")
                  .arg(planned.address.toString())
                  .arg(port)
                  .arg(planned.purpose)
            : Text::tr("a device refuses connections at %1, but this address is planned for %2")
                  .arg(planned.address.toString(), planned.purpose),
        isSure ? Text::tr("free the address, or choose other addresses")
               : Text::tr("unless a firewall is responding for that address, free it or choose "
                          "other addresses"),
        {}};
}

} // namespace

Async<QList<Diagnostic>> checkAddresses(ClusterPointer cluster, Plan plan, std::stop_token stop)
{
    const QList<PlannedAddress> planned = plannedAddresses(*cluster, plan);
    QList<Knock> knocks;
    for (qsizetype target = 0; target < planned.size(); ++target) {
        for (const quint16 port : kPorts) {
            knocks.append({target, port});
        }
    }
    CASTELLO_CO_TRY(answers,
        inLanes<TcpPresence, Knock>(knocks, kKnocksAtOnce, [planned, cluster, stop](Knock knock) {
            const QString host = planned.at(knock.target).address.toString();
            return probeTcp({host, knock.port}, cluster->site->addresses, kPatience, stop);
        }));
    QMap<qsizetype, Diagnostic> findings; // the worst of each address
    for (qsizetype i = 0; i < knocks.size(); ++i) {
        const auto &[target, port] = knocks.at(i);
        const auto &answer = answers.at(i);
        if (!answer) {
            co_return std::unexpected(answer.error());
        }
        const auto known = findings.constFind(target);
        const bool isWorse = known == findings.cend() || *answer == TcpPresence::Accepts;
        if (*answer != TcpPresence::Silent && isWorse) {
            findings.insert(target, occupied(planned.at(target), port, *answer));
        }
    }
    co_return findings.values();
}

Async<QList<Diagnostic>> checkFreeAddresses(ClusterPointer cluster, std::stop_token stop)
{
    Plan plan;
    plan.steps.append(makeStep(StepKind::Bootstrap, cluster->castle.name));
    for (const Machine &machine : std::as_const(cluster->machines)) {
        if (!cluster->vms.contains(machine.id)) {
            plan.steps.append(makeStep(StepKind::CreateVm, machine.name));
            plan.steps.last().machine = machine.id;
        }
    }
    return checkAddresses(std::move(cluster), plan, std::move(stop));
}

} // namespace castello
