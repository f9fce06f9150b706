// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/health/lookout.h"

#include "backends/async/deadline.h"
#include "backends/async/lanes.h"
#include "backends/engine/core/site.h"
#include "backends/engine/observation/observer.h"
#include "backends/engine/secrets/sitesecrets.h"
#include "backends/engine/upkeep/upkeep.h"
#include "backends/kubernetes/kubernetesstreams.h"
#include "model/base/text.h"
#include "model/edit/itempath.h"
#include "model/health/assess.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// With the pause between two looks, these name a host that lost its power within 15 s.
constexpr auto kPulsePatience = 4s;
constexpr auto kAnswerPatience = 3s;
/// For so long a provider may be busy or restart while its machines answer.
constexpr qint64 kProviderGraceSeconds = 60;

/// One call that is lost on the way is no news.
template <class T>
Async<T> askTwice(std::function<Async<T>()> ask)
{
    auto answer = co_await ask();
    if (!answer && answer.error().code == ErrorCode::Unreachable) {
        answer = co_await ask();
    }
    co_return answer;
}

/// A VM on a host that is offline cannot be read, and so is nobody's.
HostRef hostOf(const Cluster &cluster, const Machine &machine)
{
    if (const auto vm = cluster.vms.constFind(machine.id); vm != cluster.vms.cend()) {
        return vm->host;
    }
    const auto unread = std::ranges::find_if(cluster.world.vms, [&machine](const ObservedVm &vm) {
        return !vm.trouble.isEmpty() && (vm.name == machine.name || vm.likelyName == machine.name);
    });
    return unread == cluster.world.vms.cend() ? machine.host : unread->host;
}

QMap<QString, InspectedMachine> machinesIn(const Cluster &cluster)
{
    QMap<QString, InspectedMachine> machines;
    for (const Machine &machine : cluster.machines) {
        const HostRef host = hostOf(cluster, machine);
        machines.insert(machine.name,
            {machine.name,
                {machinePath(machine), hostPath(host)},
                machine.role == MachineRole::ControlPlane,
                host});
    }
    for (const ObservedVm &vm : cluster.vms) { // also those that the castle no longer asks for
        const QString name = vm.claim ? vm.claim->machineName : vm.name;
        machines[name] = machines.value(name, {name, {hostPath(vm.host)}, false, vm.host});
        machines[name].vm = vm;
    }
    return machines;
}

/// What Talos says goes into the machine, which need not be the lookout's yet.
Async<InspectedMachine> askMachine(
    LookoutPointer lookout, InspectedMachine machine, std::stop_token stop)
{
    machine.services.clear();
    machine.staticPods.clear();
    machine.talosTrouble.reset();
    const auto talos = lookout->talos(machine.name);
    const bool isOff = machine.vm && !machine.vm->isRunning
        && lookout->cluster->world.hosts.value(machine.host).isOnline
        && !lookout->silentSince.contains(machine.host.provider);
    if (!talos || isOff) {
        co_return machine;
    }
    const auto services = co_await askTwice<QList<TalosService>>(
        [api = *talos, stop] { return api->services(stop); });
    if (!services) {
        const bool isLate = services.error().code == ErrorCode::Cancelled;
        machine.talosTrouble = isLate
            ? failure(ErrorCode::Timeout, Text::tr("%1 does not respond.").arg(machine.name))
                  .error()
            : services.error();
        co_return machine;
    }
    machine.services = *services;
    if (machine.isControlPlane && lookout->seen.kubernetesTrouble) {
        machine.staticPods = (co_await (*talos)->troubles(stop)).value_or(QList<Trouble>());
        machine.staticPods.removeIf(
            [](const Trouble &it) { return !it.part.startsWith(u"kube-"); });
    }
    co_return machine;
}

Async<QList<InspectedMachine>> askMachines(
    LookoutPointer lookout, QList<InspectedMachine> machines, std::stop_token stop)
{
    CASTELLO_CO_TRY(answers,
        inLanes<InspectedMachine, InspectedMachine>(
            machines, kHealthLanes, [lookout, stop](const InspectedMachine &machine) {
                return askMachine(lookout, machine, stop);
            }));
    QList<InspectedMachine> asked;
    for (const auto &answer : answers) {
        asked.append(*answer);
    }
    co_return asked;
}

void takeAnswer(InspectedMachine &machine, const InspectedMachine &answer)
{
    machine.services = answer.services;
    machine.staticPods = answer.staticPods;
    machine.talosTrouble = answer.talosTrouble;
}

void takeAnswers(Lookout &lookout, const QList<InspectedMachine> &answers)
{
    for (const InspectedMachine &answer : answers) {
        const auto machine = lookout.seen.machines.find(answer.name);
        if (machine != lookout.seen.machines.end()) {
            if (machine->services != answer.services) {
                lookout.pendingEvents += talosEvents(answer);
            }
            takeAnswer(*machine, answer);
        }
    }
}

/// Returns the troubles of those that do not answer.
Async<QMap<QString, Error>> askProviders(LookoutPointer lookout, std::stop_token stop)
{
    QMap<QString, Error> troubles;
    for (const QString &key : lookout->site->providers.keys()) {
        // A server shuts out whoever comes with a wrong secret again and again.
        const auto before = lookout->seen.providerTroubles.constFind(key);
        if (before != lookout->seen.providerTroubles.cend()
            && before->code == ErrorCode::PermissionDenied) {
            troubles.insert(key, *before);
            continue;
        }
        const bool isRoutine = lookout->worlds.contains(key) && !lookout->silentSince.contains(key);
        const Deadline deadline(*lookout->site->clock, isRoutine ? kPulsePatience : 10min, stop);
        const LookOrder look {
            .known = lookout->worlds.value(key).vms, .isQuick = true, .wantsTasks = false};
        const auto world = co_await observeProvider(lookout->site, key, look, deadline.token());
        if (world) {
            lookout->worlds.insert(key, *world);
            lookout->silentSince.remove(key);
        } else {
            troubles.insert(key, deadline.explain(world.error()));
            lookout->silentSince.insert(key, lookout->silentSince.value(key, lookout->site->now()));
        }
    }
    co_return troubles;
}

bool isOther(const Lookout &lookout, const InspectedMachine &machine)
{
    const auto before = lookout.seen.machines.constFind(machine.name);
    const bool isOnline = lookout.cluster->world.hosts.value(machine.host).isOnline;
    const QString provider = machine.host.provider;
    return before != lookout.seen.machines.cend()
        && (before->vm != machine.vm || lookout.seen.hosts.value(machine.host).isOnline != isOnline
            || lookout.silentSince.contains(provider)
                != lookout.seen.providerTroubles.contains(provider));
}

/// A watch stays silent when its server loses power. Once half of the control planes have, the
/// objects seen so far count as outdated until the API answers again.
void doubtObjectsWithoutQuorum(ObservedCastle &seen)
{
    const QStringList members = etcdVotes(seen).members;
    const auto lost = std::ranges::count_if(members, [&seen](const QString &name) {
        const InspectedMachine machine = seen.machines.value(name);
        return seen.hasNoPower(machine)
            || (!machine.vm && machine.services.isEmpty()
                && !seen.providerTroubles.contains(machine.host.provider));
    });
    if (lost > 0 && 2 * lost >= members.size() && !seen.kubernetesTrouble) {
        seen.kubernetesTrouble
            = failure(ErrorCode::Unreachable, Text::tr("Too few control planes are running."))
                  .error();
        seen.listTroubles.insert(Watched::KubernetesNodes, *seen.kubernetesTrouble);
    }
}

} // namespace

Lookout::Lookout(SitePointer where)
    : site(std::move(where))
    , cluster(std::make_shared<Cluster>(site))
    , seen {site->castle, site->now()}
    , records(site->stateFolder)
    , report(records.readReport())
{ }

Result<MachineApiPointer> Lookout::talos(const QString &name) const
{
    const auto drawn = std::ranges::find(cluster->machines, name, &Machine::name);
    // Where its provider put it goes first: the castle may name an address that it is yet to get.
    std::optional<IpAddress> address = seen.machines.value(name).vm.value_or(ObservedVm()).address;
    if (!address && drawn != cluster->machines.cend()) {
        address = cluster->addressOf(drawn->id);
    }
    if (!address || !cluster->hasAccess()) {
        return failure(ErrorCode::NotFound,
            Text::tr("%1 is not a deployed machine; deploy it first").arg(name));
    }
    return cluster->runningTalos(*address);
}

Result<void> unlessStopped(const std::stop_token &stop)
{
    return stop.stop_requested() ? failure(ErrorCode::Cancelled, Text::tr("cancelled"))
                                 : Result<void>();
}

QList<Watched> allWatched()
{
    QList<Watched> kinds;
    for (int kind = 0; kind <= int(Watched::Certificates); ++kind) {
        kinds.append(Watched(kind));
    }
    return kinds;
}

Async<LookoutPointer> inspect(SitePointer site, std::stop_token stop)
{
    const auto lookout = std::make_shared<Lookout>(site);
    CASTELLO_CO_TRY(hasAccess, loadAccess(site, stop));
    CASTELLO_CO_CHECK(lookAtProviders(lookout, stop));
    if (!lookout->seen.isDeployed()) {
        co_return lookout;
    }
    if (!hasAccess) {
        if (!lookout->seen.providerTroubles.isEmpty()) { // most likely it was never deployed
            co_return std::unexpected(lookout->seen.providerTroubles.first());
        }
        co_return failure(ErrorCode::NotFound,
            Text::tr("the secrets file %1 is missing, and the machines cannot be accessed without "
                     "it; restore the file from Git")
                .arg(bundlePath(*site)));
    }
    CASTELLO_CO_CHECK(lookAtObjects(lookout, Watched::KubernetesNodes, stop));
    auto machines = lookAtMachines(lookout, lookout->seen.machines.keys(), stop);
    const QList<Watched> rest
        = lookout->seen.kubernetesTrouble ? QList<Watched>() : allWatched().sliced(1);
    co_await inLanes<void, Watched>(rest, kHealthLanes, [lookout, stop](Watched kind) {
        return lookAtObjects(lookout, kind, stop);
    });
    CASTELLO_CO_CHECK(std::move(machines));
    lookAtUpkeep(*site, lookout->seen);
    co_return unlessStopped(stop).transform([&lookout] { return lookout; });
}

Async<QStringList> lookAtProviders(LookoutPointer lookout, std::stop_token stop)
{
    ObservedCastle &seen = lookout->seen;
    seen.scope = lookout->site->scope;
    const bool isFirst = seen.machines.isEmpty();
    CASTELLO_CO_TRY(troubles, askProviders(lookout, stop));
    lookout->cluster
        = std::make_shared<Cluster>(lookout->site, worldOf(*lookout->site, lookout->worlds));
    QMap<QString, InspectedMachine> machines = machinesIn(*lookout->cluster);
    QList<InspectedMachine> others = machines.values();
    others.removeIf([&lookout](const InspectedMachine &it) { return !isOther(*lookout, it); });
    const Deadline deadline(*lookout->site->clock, kAnswerPatience, stop);
    CASTELLO_CO_TRY(answers, askMachines(lookout, others, deadline.token()));
    if (stop.stop_requested()) {
        co_return std::unexpected(unlessStopped(stop).error());
    }
    for (InspectedMachine &machine : machines) {
        takeAnswer(machine, seen.machines.value(machine.name));
    }
    seen.machines = machines;
    seen.hosts = lookout->cluster->world.hosts;
    takeAnswers(*lookout, answers);
    troubles.removeIf([&](QMap<QString, Error>::iterator trouble) {
        return !isFirst && trouble->code != ErrorCode::PermissionDenied
            && !seen.providerTroubles.contains(trouble.key())
            && lookout->silentSince[trouble.key()].secsTo(lookout->site->now())
            < kProviderGraceSeconds
            && std::ranges::any_of(
                answers,
                [&trouble](const InspectedMachine &it) {
                    return it.host.provider == trouble.key() && !it.services.isEmpty();
                });
    });
    seen.providerTroubles = troubles;
    if (!others.isEmpty()) {
        doubtObjectsWithoutQuorum(seen);
    }
    QStringList names;
    std::ranges::transform(others, std::back_inserter(names), &InspectedMachine::name);
    co_return names;
}

Async<void> lookAtMachines(LookoutPointer lookout, QStringList names, std::stop_token stop)
{
    const ObservedCastle &seen = lookout->seen;
    QList<InspectedMachine> machines;
    for (const QString &name : std::as_const(names)) {
        const InspectedMachine machine = seen.machines[name];
        if (machine.vm || seen.isOffline(machine.host)
            || seen.providerTroubles.contains(machine.host.provider)
            || !seen.kubernetesNode(name).isEmpty()) {
            machines.append(machine);
        }
    }
    CASTELLO_CO_TRY(answers, askMachines(lookout, machines, stop));
    if (!stop.stop_requested()) {
        takeAnswers(*lookout, answers);
    }
    co_return unlessStopped(stop);
}

Async<void> lookAtObjects(LookoutPointer lookout, Watched kind, std::stop_token stop)
{
    const auto kubernetes = lookout->cluster->kubernetes();
    Result<KubernetesList> list
        = kubernetes.transform([](const auto &) { return KubernetesList(); });
    if (kubernetes) {
        list = co_await askTwice<KubernetesList>(
            [route = kubernetes->route(), kind, stop] { return listWatched(route, kind, stop); });
    }
    if (stop.stop_requested()) {
        co_return unlessStopped(stop);
    }
    ObservedCastle &seen = lookout->seen;
    lookout->versions.remove(kind);
    seen.listTroubles.remove(kind);
    if (list) {
        lookout->versions.insert(kind, list->version);
        seen.objects.insert(kind, list->objects);
    } else if (list.error().code == ErrorCode::NotFound) {
        seen.objects.remove(kind);
    } else {
        seen.listTroubles.insert(kind, list.error());
    }
    seen.kubernetesTrouble.reset();
    for (const auto &[listed, error] : seen.listTroubles.asKeyValueRange()) {
        // Else it is the kind's own: a conversion webhook that is away, a cache that warms up.
        if (listed <= Watched::Pods || error.code == ErrorCode::Unreachable
            || error.code == ErrorCode::Timeout) {
            seen.kubernetesTrouble = seen.kubernetesTrouble.value_or(error);
        }
    }
    for (const QJsonObject &event :
        list &&kind == Watched::Events ? list->objects : ObjectsByName()) {
        lookout->pendingEvents.append(kubernetesEvent(seen, event));
    }
    co_return {};
}

} // namespace castello
