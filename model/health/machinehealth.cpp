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
        return item;
    }
    if (isSilence(*trouble)) {
        item.set(State::Failed,
            u"Unreachable"_s,
            trouble->toString(),
            {Text::tr("Its server has lost its power or its network, or this computer has no way "
                      "there."),
                Text::tr("See that the server is on, and that this computer is on its network.")});
    } else {
        item.set(State::Failed,
            u"Refused"_s,
            trouble->detail,
            {Text::tr("Its server answers, and does not tell what is there."), trouble->message});
    }
    item.consequence
        = Text::tr("Its hosts and VMs are not seen, and nothing can be deployed there.");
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
    if (!doesAnyAnswer) {
        item.set(State::Failed,
            u"Offline"_s,
            {},
            {Text::tr("The host has lost its power or its network."),
                Text::tr("Switch it on, or look at its cables; the VMs start with it.")});
        item.consequence = Text::tr("Down with it: %1.").arg(someOf(names)) + u' '
            + consequenceOfLosing(seen, names);
    } else if (isUnseen) {
        item.set(State::Unknown,
            u"Unseen"_s,
            {},
            {Text::tr("Its provider reports no status."), Text::tr("Fix the provider first.")});
        item.consequence = Text::tr("Its machines stay up.");
    } else {
        item.set(State::Degraded,
            u"CutOff"_s,
            {},
            {Text::tr("The host is cut off from the other hosts."),
                Text::tr("See that the hosts reach each other again.")});
        item.consequence = Text::tr("Its machines stay up, but their VMs cannot be changed.");
    }
    return item;
}

Diagnosis diagnosisOfService(const Trouble &trouble)
{
    return diagnose(trouble).value_or(
        Diagnosis {Text::tr("%1 does not run as it should.").arg(trouble.part),
            Text::tr("Its log says why; the kernel's log says what it waits for.")});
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
                Text::tr("Bring the host back.")});
    } else if (seen.hasNoPower(machine) && machine.vm && machine.vm->hasFailedUnderHa) {
        item.set(State::Failed,
            u"HaError"_s,
            {},
            {Text::tr("The HA manager could not start the VM and no longer tries."),
                {Text::tr("Fix the cause, set the VM's HA state to disabled, and deploy. The "
                          "events show why the start failed"),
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
    } else if (!machine.vm && !isUnseen && !seen.isOffline(machine.host) && !ready.isTrue()) {
        item.set(State::Failed,
            u"Gone"_s,
            ready.message,
            {Text::tr("Its VM was deleted, or is no longer marked as the castle's."),
                Text::tr("Look at the plan: a deploy makes it anew, or says what is in the way.")});
    } else if (machine.talosTrouble && !ready.isTrue()) {
        item.set(State::Failed,
            u"Unreachable"_s,
            machine.talosTrouble->toString(),
            {isUnseen ? Text::tr("Neither the machine nor its provider answers.")
                      : Text::tr("The VM runs, and Talos does not answer: it starts, hangs, or has "
                                 "lost its network."),
                isUnseen ? Text::tr("Fix the provider first.")
                         : Text::tr("Open its console; if it hangs, restart it.")});
    } else if (!object.isEmpty() && !ready.isTrue()) {
        const auto kubelet = std::ranges::find(machine.services, u"kubelet"_s, &TalosService::id);
        const auto trouble = kubelet == machine.services.cend() ? std::nullopt : kubelet->trouble();
        item.set(State::Failed,
            u"NotReady"_s,
            ready.message,
            trouble
                ? diagnosisOfService(*trouble)
                : Diagnosis {Text::tr("Its kubelet does not reach the Kubernetes API, or the "
                                      "network of the pods is not up."),
                      Text::tr(
                          "The kubelet's log says which; right after a start, wait a minute.")});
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
            {Text::tr("Its memory is nearly used up."),
                {Text::tr("Limit the pods that use the most memory, or give the group more. This "
                          "command lists them"),
                    SuggestedCommand {Suggestion::Top}}});
        item.consequence
            = Text::tr("The kubelet evicts pods, and no new ones are scheduled there.");
        item.since = memory.since;
    } else if (machine.talosTrouble) {
        item.set(State::Degraded,
            u"TalosUnreachable"_s,
            machine.talosTrouble->toString(),
            {Text::tr(
                 "Kubernetes has it as Ready, and its Talos API does not answer this computer."),
                Text::tr("Let this computer reach its port 50000; if it has just hung, open its "
                         "console.")});
        item.consequence
            = Text::tr("Its services and logs are not seen, and its config cannot be changed.");
    } else if (object.isEmpty() && !seen.kubernetesTrouble) {
        item.set(State::Degraded,
            u"NotRegistered"_s,
            {},
            {Text::tr("Talos runs, and Kubernetes has no node of this name."),
                Text::tr("Wait if it has just started; else the kubelet's log says why, and a "
                         "restart registers it anew.")});
        item.consequence = Text::tr("No pod is scheduled there.");
    } else if (object[u"spec"][u"unschedulable"].toBool()) {
        item.set(State::Suspended,
            u"SchedulingDisabled"_s,
            {},
            {Text::tr("It was cordoned."), Text::tr("Uncordon it when the work on it is done.")});
        item.consequence = Text::tr("No pod is scheduled there.");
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
            ? Text::tr("Nothing runs on it; see its host for what that means.")
            : consequenceOfLosing(seen, {machine.name});
        const auto isAttached = [&machine](const QJsonObject &volume) {
            return volume[u"status"][u"currentNodeID"] == machine.name;
        };
        if (std::ranges::any_of(seen.objects[Watched::Volumes], isAttached)) {
            item.consequence += u' '
                + Text::tr("Pods elsewhere cannot have its volumes until it is back, or marked out "
                           "of service.");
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
    item.consequence = name == u"etcd"         ? Text::tr("etcd lacks this member's vote.")
        : name == u"kubelet" || name == u"cri" ? Text::tr("No pod starts on %1.").arg(machine.name)
        : name == u"kube-apiserver"
        ? Text::tr("%1 does not serve the Kubernetes API.").arg(machine.name)
        : name == u"ext-iscsid"
        ? Text::tr("Longhorn cannot attach volumes on %1.").arg(machine.name)
        : Text::tr("%1 does without it.").arg(machine.name);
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
            {Text::tr("etcd does not answer on %1.").arg(someOf(missing)),
                Text::tr(
                    "See that the control planes are on, and that this computer reaches them.")});
        item.consequence = Text::tr("Whether it has its quorum is not known.");
    } else if (!missing.isEmpty()) {
        item.set(votes.hasQuorum() ? State::Degraded : State::Failed,
            votes.hasQuorum() ? u"MemberDown"_s : u"NoQuorum"_s,
            {},
            {Text::tr("etcd does not answer on %1.").arg(someOf(missing)),
                votes.hasQuorum()
                    ? Remedy(Text::tr(
                          "Bring that control plane back before another one is restarted."))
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
            {Text::tr("The API does not list one kind of objects."),
                Text::tr("Fix the controller or webhook that the message names.")});
        item.consequence
            = Text::tr("Objects of that kind are missing here, or are as they were last seen.");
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
            : Diagnosis {
                  Text::tr("No API server runs, or the endpoint does not lead to one from here."),
                  Text::tr("The log of kube-apiserver on a control plane says which.")});
    item.consequence
        = Text::tr("No pod is started or moved. Workloads, volumes and Flux are not seen.");
    return item;
}

} // namespace

QString EtcdVotes::toText() const
{
    const bool isLastChance = (well.size() - 1) * 2 <= members.size();
    const QString form = !hasQuorum()
        ? Text::tr("etcd has %1 of %2 votes and no quorum: the Kubernetes API is down.")
        : isLastChance
        ? Text::tr("etcd has %1 of %2 votes: quorum holds, and is lost with one more.")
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
