// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Providers, hosts, machines, their services, etcd and the Kubernetes API.
#include "model/base/text.h"
#include "model/edit/itempath.h"
#include "model/health/assess.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

using State = HealthState;

bool isSilence(const Error &error)
{
    return error.code == ErrorCode::Unreachable || error.code == ErrorCode::Timeout;
}

/// One that is only drawn is the plan's affair.
bool isThere(const ObservedCastle &seen, const InspectedMachine &machine)
{
    const bool isOutOfSight
        = seen.isOffline(machine.host) || seen.providerTroubles.contains(machine.host.provider);
    return machine.vm || !machine.services.isEmpty() || !seen.kubernetesNode(machine.name).isEmpty()
        || (isOutOfSight && seen.kubernetesTrouble);
}

HealthItem providerItem(const ObservedCastle &seen, const QString &key)
{
    HealthItem item {HealthKind::Provider, key, {}, {providerPath(key)}};
    const auto trouble = seen.providerTroubles.constFind(key);
    if (trouble == seen.providerTroubles.cend()) {
        QList<HostRef> hosts = seen.hosts.keys();
        hosts.removeIf([&key](const HostRef &host) { return host.provider != key; });
        const auto offline = std::ranges::count_if(
            hosts, [&seen](const HostRef &host) { return !seen.hosts[host].isOnline; });
        if (offline > 0 && offline * 2 >= hosts.size()) {
            item.set(State::Degraded,
                u"HostsOffline"_s,
                Text::tr("%1 of %2 hosts are offline").arg(offline).arg(hosts.size()),
                {Text::tr("The hosts may have lost their quorum."),
                    Text::tr("Bring enough of the hosts back online.")});
            item.consequence = Text::tr("Without quorum, no VM can be started or changed.");
        }
        return item;
    }
    if (isSilence(*trouble)) {
        item.set(State::Failed,
            u"Unreachable"_s,
            trouble->toString(),
            {Text::tr("The provider's server has lost power or its network connection, or is "
                      "unreachable from this computer."),
                Text::tr("Check that the server is on, and that this computer is connected to its "
                         "network.")});
    } else {
        item.set(State::Failed,
            u"Refused"_s,
            trouble->detail,
            {Text::tr("The provider's server responds, but does not list its hosts and VMs."),
                trouble->message});
    }
    item.consequence = Text::tr("The status of its hosts and VMs is unknown, and nothing can be "
                                "deployed on this provider.");
    return item;
}

HealthItem hostItem(
    const ObservedCastle &seen, const HostRef &host, const QList<InspectedMachine> &machines)
{
    HealthItem item {HealthKind::Host, host.toString(), {}, {hostPath(host)}};
    const bool isUnseen = seen.providerTroubles.contains(host.provider);
    if (!isUnseen && !seen.isOffline(host)) {
        return item;
    }
    QStringList names;
    std::ranges::transform(machines, std::back_inserter(names), &InspectedMachine::name);
    const bool doesAnyAnswer = std::ranges::any_of(
        machines, [](const InspectedMachine &it) { return !it.services.isEmpty(); });
    // A server that accepted the connection has power, however slowly it answers.
    const bool isSlow
        = isUnseen && seen.providerTroubles.constFind(host.provider)->code == ErrorCode::Timeout;
    if (!doesAnyAnswer && !isSlow) {
        item.set(State::Failed,
            u"Offline"_s,
            {},
            {Text::tr("The host has lost its power or its network."),
                Text::tr("Power on the host, or check its cables; the VMs start with the host.")});
        item.consequence = Text::tr("Machines that are also down: %1.").arg(someOf(names)) + u' '
            + consequenceOfLosing(seen, names);
    } else if (isUnseen) {
        item.set(State::Unknown,
            u"Unseen"_s,
            {},
            {Text::tr("The provider reports no status for this host."),
                Text::tr("Fix the problem reported for the provider first.")});
        item.consequence = doesAnyAnswer ? Text::tr("The host's machines stay up.") : QString();
    } else {
        item.set(State::Degraded,
            u"CutOff"_s,
            {},
            {Text::tr("The host is cut off from the other hosts."),
                Text::tr("Restore the network connection between the hosts.")});
        item.consequence
            = Text::tr("The host's machines stay up, but their VMs cannot be changed.");
    }
    return item;
}

Diagnosis diagnosisOfService(const Trouble &trouble)
{
    return diagnose(trouble).value_or(
        Diagnosis {Text::tr("%1 is not running correctly.").arg(trouble.part),
            Text::tr("Check the service's log for the cause; the kernel log shows what the service "
                     "is waiting for.")});
}

/// Why a machine does nothing for the cluster; false when it does.
bool findFailure(const ObservedCastle &seen, const InspectedMachine &machine, HealthItem &item)
{
    const QJsonObject object = seen.kubernetesNode(machine.name);
    const ObjectCondition ready = findCondition(object[u"status"], u"Ready");
    const bool isUnseen = seen.providerTroubles.contains(machine.host.provider);
    item.since = ready.isTrue() ? QDateTime() : ready.since;
    if (seen.hasNoPower(machine) && seen.isOffline(machine.host)) {
        item.set(State::Failed,
            u"HostOffline"_s,
            {},
            {Text::tr("Its host %1 is offline.").arg(machine.host.host),
                Text::tr("Bring the host back online.")});
    } else if (seen.hasNoPower(machine) && machine.vm && machine.vm->hasFailedUnderHa) {
        item.set(State::Failed,
            u"HaError"_s,
            {},
            {Text::tr("The HA manager could not start the VM and no longer tries."),
                {Text::tr("Fix the cause of the failed VM start, set the VM's HA state to "
                          "disabled, and deploy. The events show why the start failed"),
                    SuggestedCommand {Suggestion::Events}}});
    } else if (machine.vm && machine.vm->isPaused && machine.services.isEmpty()) {
        item.set(State::Failed,
            u"Paused"_s,
            {},
            {Text::tr("The VM is paused, by a user or after an error of its storage."),
                Text::tr(
                    "Check that its storage has free space, then resume the VM at its provider.")});
    } else if (seen.hasNoPower(machine)) {
        item.set(State::Failed, u"Stopped"_s, {}, *diagnose(Trouble {u"VM"_s, u"stopped"_s, {}}));
    } else if (!machine.vm && !isUnseen && !seen.hosts.isEmpty() && !seen.castle.replica
        && !seen.hosts.contains(machine.host) && !ready.isTrue()) {
        item.set(State::Failed,
            u"HostUnknown"_s,
            ready.message,
            {Text::tr("The provider no longer lists the host %1.").arg(machine.host.host),
                Text::tr("Place the machine on another host in the castle, and review the plan.")});
    } else if (!machine.vm && !isUnseen && !seen.isOffline(machine.host) && !ready.isTrue()) {
        item.set(State::Failed,
            u"Gone"_s,
            ready.message,
            {Text::tr(
                 "The machine's VM was deleted, or no longer has the castle's ownership tags."),
                Text::tr("Review the plan: a deploy recreates the VM, or reports why it cannot.")});
    } else if (machine.talosTrouble && !ready.isTrue()) {
        item.set(State::Failed,
            u"Unreachable"_s,
            machine.talosTrouble->toString(),
            {isUnseen ? Text::tr("Neither the machine nor its provider responds.")
                      : Text::tr("The VM is running, but Talos does not respond: it is still "
                                 "booting, is hung, or has lost its network connection."),
                isUnseen ? Text::tr("Fix the problem reported for the provider first.")
                         : Text::tr("If the machine has just started, wait. Otherwise open the "
                                    "VM's console; if Talos is hung, restart the VM.")});
    } else if (!object.isEmpty() && !ready.isTrue()) {
        const auto kubelet = std::ranges::find(machine.services, u"kubelet"_s, &TalosService::id);
        const auto trouble = kubelet == machine.services.cend() ? std::nullopt : kubelet->trouble();
        item.set(State::Failed,
            u"NotReady"_s,
            ready.message,
            trouble ? diagnosisOfService(*trouble)
                    : Diagnosis {Text::tr("The kubelet cannot reach the Kubernetes API, or the pod "
                                          "network is not up."),
                          Text::tr("Check the kubelet's log for the cause; if the machine has just "
                                   "started, wait a minute.")});
    }
    return item.state == State::Failed;
}

void findWeakness(const ObservedCastle &seen, const InspectedMachine &machine, HealthItem &item)
{
    const QJsonObject object = seen.kubernetesNode(machine.name);
    const ObjectCondition memory = findCondition(object[u"status"], u"MemoryPressure");
    if (memory.isTrue()) {
        item.set(State::Degraded,
            u"MemoryPressure"_s,
            memory.message,
            {Text::tr("The machine's memory is nearly used up."),
                {Text::tr("Limit the pods that use the most memory, or give the machine's group "
                          "more memory. This command lists the pods"),
                    SuggestedCommand {Suggestion::Top}}});
        item.consequence
            = Text::tr("The kubelet evicts pods, and no new pods are scheduled on this node.");
        item.since = memory.since;
    } else if (machine.talosTrouble) {
        item.set(State::Degraded,
            u"TalosUnreachable"_s,
            machine.talosTrouble->toString(),
            {Text::tr("The node is Ready in Kubernetes, but its Talos API is unreachable from this "
                      "computer."),
                Text::tr("Allow this computer to reach port 50000 of the machine; if the machine "
                         "has just hung, open its console.")});
        item.consequence = Text::tr(
            "Castello cannot show the machine's services and logs, or change its config.");
    } else if (object.isEmpty() && !seen.kubernetesTrouble) {
        item.set(State::Degraded,
            u"NotRegistered"_s,
            {},
            {Text::tr("Talos is running, but Kubernetes has no node with this name."),
                Text::tr("If the machine has just started, wait. Otherwise check the kubelet's log "
                         "for the cause; a restart registers the node again.")});
        item.consequence = Text::tr("No new pods are scheduled on this node.");
    } else if (object[u"spec"][u"unschedulable"].toBool()) {
        item.set(State::Suspended,
            u"SchedulingDisabled"_s,
            {},
            {Text::tr("The node was cordoned."),
                Text::tr("Uncordon the node when its maintenance is finished.")});
        item.consequence = Text::tr("No new pods are scheduled on this node.");
    } else {
        item.since = findCondition(object[u"status"], u"Ready").since;
    }
}

HealthItem machineItem(const ObservedCastle &seen, const InspectedMachine &machine)
{
    HealthItem item {HealthKind::Machine, machine.name, {}, machine.items};
    item.logs = {{LogSource::Kind::Kernel, machine.name}};
    if (findFailure(seen, machine, item)) {
        const bool isOfHost
            = seen.isOffline(machine.host) || seen.providerTroubles.contains(machine.host.provider);
        item.consequence = isOfHost
            ? Text::tr("Nothing runs on this machine; see its host's status for the consequences.")
            : consequenceOfLosing(seen, {machine.name});
        const auto isAttached = [&machine](const QJsonObject &volume) {
            return volume[u"status"][u"currentNodeID"] == machine.name;
        };
        if (std::ranges::any_of(seen.objects[Watched::Volumes], isAttached)) {
            item.consequence += u' '
                + Text::tr("Pods on other nodes cannot use its volumes until the machine is up "
                           "again or is marked out of service.");
        }
    } else {
        findWeakness(seen, machine, item);
    }
    return item;
}

HealthItem serviceItem(
    const InspectedMachine &machine, const QString &name, const std::optional<Trouble> &trouble)
{
    HealthItem item {HealthKind::Service, machine.name + u'/' + name, {}, machine.items};
    item.logs = {{LogSource::Kind::Service, machine.name, name}};
    if (!trouble) {
        return item;
    }
    item.set(State::Failed,
        trouble->state == u"Running" ? u"Unhealthy"_s : trouble->state,
        trouble->words,
        diagnosisOfService(*trouble));
    item.consequence = name == u"etcd"
        ? Text::tr("This member does not count toward etcd's quorum.")
        : name == u"kubelet" || name == u"cri"
        ? Text::tr("No new pod starts on %1.").arg(machine.name)
        : name == u"kube-apiserver"
        ? Text::tr("%1 does not serve the Kubernetes API.").arg(machine.name)
        : name == u"ext-iscsid"
        ? Text::tr("Longhorn cannot attach volumes on %1.").arg(machine.name)
        : name.startsWith(u"ext-") && trouble->state == u"Waiting"
        ? Text::tr("If this service has never started, Talos reboots %1 after 70 minutes.")
              .arg(machine.name)
        : Text::tr("Machine %1 runs without this Talos service.").arg(machine.name);
    return item;
}

QList<HealthItem> serviceItems(const ObservedCastle &seen, const InspectedMachine &machine)
{
    constexpr qint64 kStartSeconds = 120;
    QList<HealthItem> items;
    for (const TalosService &service : machine.services) {
        const auto trouble = service.trouble();
        HealthItem item = serviceItem(machine, service.id, trouble);
        item.since = service.events.isEmpty() ? QDateTime() : service.events.last().time;
        const bool isStarting = trouble && !trouble->words.startsWith(u"Error running")
            && QStringList {u"Waiting"_s, u"Preparing"_s, u"Starting"_s}.contains(trouble->state);
        if (isStarting && item.since.isValid() && item.since.secsTo(seen.now) < kStartSeconds) {
            item.set(State::Progressing, trouble->state, trouble->words);
            item.consequence.clear();
        }
        items.append(item);
    }
    for (const Trouble &trouble : seen.kubernetesTrouble ? machine.staticPods : QList<Trouble>()) {
        items.append(serviceItem(machine, trouble.part, trouble));
    }
    return items;
}

HealthItem etcdItem(const ObservedCastle &seen, const EtcdVotes &votes)
{
    HealthItem item {HealthKind::Etcd, seen.castle.name, {}, {u"cluster.endpoint"_s}};
    QStringList missing;
    for (const QString &member : votes.members) {
        item.logs.append({LogSource::Kind::Service, member, u"etcd"_s});
        if (!votes.well.contains(member)) {
            missing.append(member);
        }
    }
    item.downMachines = missing;
    if (!votes.hasQuorum() && votes.mayHaveQuorum()) {
        item.set(State::Unknown,
            u"Unseen"_s,
            {},
            {Text::tr("etcd does not respond on %1.").arg(someOf(missing)),
                Text::tr(
                    "Check that the control planes are on and are reachable from this computer.")});
        item.consequence = Text::tr("Castello cannot determine whether etcd has quorum.");
    } else if (!missing.isEmpty()) {
        item.set(votes.hasQuorum() ? State::Degraded : State::Failed,
            votes.hasQuorum() ? u"MemberDown"_s : u"NoQuorum"_s,
            {},
            {Text::tr("etcd does not respond on %1.").arg(someOf(missing)),
                votes.hasQuorum()
                    ? Remedy(Text::tr(
                          "Bring the failed control plane back before another one is restarted."))
                    : Remedy {Text::tr("Bring the control planes back. Recover etcd only if they "
                                       "are lost for good"),
                          SuggestedCommand {Suggestion::Recover}}});
        item.consequence = votes.toText();
    }
    return item;
}

HealthItem kubernetesItem(const ObservedCastle &seen, const EtcdVotes &votes)
{
    HealthItem item {HealthKind::KubernetesApi, seen.castle.name, {}, {u"cluster.endpoint"_s}};
    for (const QString &member : votes.members) {
        item.logs.append({LogSource::Kind::Service, member, u"kube-apiserver"_s});
    }
    if (!seen.kubernetesTrouble && !seen.listTroubles.isEmpty()) {
        item.set(State::Unknown,
            u"ListFailed"_s,
            seen.listTroubles.first().toString(),
            {Text::tr("The Kubernetes API fails to list one kind of object."),
                Text::tr("Fix the controller or webhook that the message names.")});
        item.consequence = Text::tr("Kubernetes objects of the kind that cannot be listed are not "
                                    "shown, or are shown with their last known status.");
    }
    if (!seen.kubernetesTrouble) {
        return item;
    }
    const Error &error = *seen.kubernetesTrouble;
    item.set(State::Failed,
        isSilence(error) ? u"Unreachable"_s : u"Refused"_s,
        error.toString(),
        !votes.mayHaveQuorum()
            ? Diagnosis {Text::tr("etcd has no quorum."), Text::tr("Fix etcd first.")}
            : Diagnosis {Text::tr("No API server is running, or none is reachable from this "
                                  "computer through the API endpoint."),
                  Text::tr("Check the log of kube-apiserver on a control plane for the cause.")});
    item.consequence = Text::tr("No new pods are started, and none are moved. The status of "
                                "workloads, volumes and Flux is unknown.");
    return item;
}

} // namespace

QString EtcdVotes::toText() const
{
    const bool isLastChance = (well.size() - 1) * 2 <= members.size();
    const QString form = !hasQuorum()
        ? Text::tr("etcd has %1 of %2 votes and no quorum: the Kubernetes API is down.")
        : isLastChance
        ? Text::tr("etcd has %1 of %2 votes: quorum holds, but is lost if one more member fails.")
        : Text::tr("etcd has %1 of %2 votes: quorum holds.");
    return form.arg(well.size()).arg(members.size());
}

EtcdVotes etcdVotes(const ObservedCastle &seen)
{
    EtcdVotes votes;
    for (const InspectedMachine &machine : seen.machines) {
        const auto etcd = std::ranges::find(machine.services, u"etcd"_s, &TalosService::id);
        const bool isTold = etcd != machine.services.cend();
        if (!isTold && !(machine.isControlPlane && isThere(seen, machine))) {
            continue;
        }
        votes.members.append(machine.name);
        const bool seemsWell = !isTold && !seen.hasNoPower(machine)
            && findCondition(seen.kubernetesNode(machine.name).value(u"status"), u"Ready").isTrue();
        if (isTold ? etcd->isHealthy.value_or(false) : seemsWell) {
            votes.well.append(machine.name);
        } else if (!isTold && !seen.isDown(machine.name)) {
            votes.unheard.append(machine.name);
        }
    }
    return votes;
}

QList<HealthItem> machineHealth(const ObservedCastle &seen)
{
    QList<HealthItem> items;
    for (const QString &key : seen.castle.providers.keys()) {
        items.append(providerItem(seen, key));
    }
    QMap<HostRef, QList<InspectedMachine>> byHost;
    for (const InspectedMachine &machine : seen.machines) {
        if (isThere(seen, machine)) {
            byHost[machine.host].append(machine);
            items.append(machineItem(seen, machine));
            items += serviceItems(seen, machine);
        }
    }
    for (const auto &[host, machines] : byHost.asKeyValueRange()) {
        items.append(hostItem(seen, host, machines));
    }
    const EtcdVotes votes = etcdVotes(seen);
    return items << etcdItem(seen, votes) << kubernetesItem(seen, votes);
}

} // namespace castello
