// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/shell/drills.h"

#include "backends/lab/core/operations/outage.h"
#include "backends/lab/core/operations/vmpower.h"
#include "backends/lab/guests/flux/longhorn.h"
#include "backends/lab/guests/machinecalls.h"
#include "backends/lab/shell/universe.h"

#include <QJsonArray>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

QList<const TalosMachine *> drilledMachines(Universe &universe, const QJsonObject &request)
{
    QList<const TalosMachine *> machines;
    for (const QJsonValue vmid : request[u"vms"].toArray()) {
        if (const TalosMachine *machine = universe.guests.machine(vmid.toString().toInt());
            machine && machine->disk().config) {
            machines.append(machine);
        }
    }
    return machines;
}

QJsonObject gaugeJson(const QString &kind, qsizetype up, qsizetype wanted, const QString &name = {})
{
    return {{u"kind"_s, kind}, {u"name"_s, name}, {u"up"_s, up}, {u"wanted"_s, wanted}};
}

bool hasOwnVolume(const KubernetesCluster &kubernetes, const QString &space, const QString &app)
{
    const auto isOwn = [&](const QString &claim) {
        return kubernetes.claims() && !kubernetes.claims()->value(space + u'/' + claim).isShared;
    };
    return std::ranges::any_of(kubernetes.pods(), [&](const Pod &pod) {
        return pod.space == space && pod.app == app && std::ranges::any_of(pod.claims, isOwn);
    });
}

QJsonArray gaugesOf(
    const TalosCluster &cluster, bool hasEtcd, const QStringList &up, const QJsonArray &spaces)
{
    const auto &members = cluster.etcd.members();
    QJsonArray gauges {gaugeJson(u"etcd"_s,
                           hasEtcd ? std::ranges::count_if(members, &EtcdMember::isUp) : 0,
                           members.size()),
        gaugeJson(u"machines"_s, up.size(), cluster.kubernetes.members().size())};
    if (const QStringList holders = longhornMachines(cluster.objects).mid(0, 3);
        !holders.isEmpty()) { // as keepLonghornReplicas
        gauges << gaugeJson(u"longhorn"_s,
            std::ranges::count_if(holders, [&up](const QString &it) { return up.contains(it); }),
            holders.size());
    }
    const auto countPods = [&](const QString &space, const QString &app) {
        return std::ranges::count_if(cluster.kubernetes.pods(), [&](const Pod &pod) {
            return pod.space == space && pod.app == app && pod.isReady
                && up.contains(pod.kubernetesNode);
        });
    };
    const auto addApplication
        = [&](const QString &name, const QString &space, const QString &app, int wanted) {
              QJsonObject gauge = gaugeJson(u"application"_s, countPods(space, app), wanted, name);
              gauge[u"hasOwnVolume"] = hasOwnVolume(cluster.kubernetes, space, app);
              gauges << gauge;
          };
    for (const QJsonValue space : spaces) {
        for (const QJsonObject &it :
            cluster.objects.list(u"apps/v1"_s, u"Deployment"_s, space.toString())) {
            addApplication(
                keyOf(it).name, keyOf(it).space, keyOf(it).name, it[u"spec"][u"replicas"].toInt(1));
        }
    }
    addApplication(u"CoreDNS"_s, u"kube-system"_s, u"kube-dns"_s, 2);
    const QString traefik = u"traefik"_s;
    if (const QJsonObject *it
        = cluster.objects.find({u"apps/v1"_s, u"Deployment"_s, traefik, traefik})) {
        addApplication(u"Traefik"_s, traefik, traefik, (*it)[u"spec"][u"replicas"].toInt(1));
    }
    const QString flux = u"flux-system"_s;
    const auto controllers = cluster.objects.list(u"apps/v1"_s, u"Deployment"_s, flux);
    if (!controllers.isEmpty()) {
        // The controllers for images and notifications are not needed to apply a commit.
        const bool works = countPods(flux, u"source-controller"_s) > 0
            && countPods(flux, u"kustomize-controller"_s) > 0
            && countPods(flux, u"helm-controller"_s) > 0;
        gauges << gaugeJson(u"application"_s, works ? 1 : 0, 1, u"Flux sync"_s);
    }
    return gauges;
}

} // namespace

Drills::Drills(Universe *universe)
    : m_universe(universe)
{ }

QString Drills::begin(const QJsonObject &request)
{
    Universe &universe = *m_universe;
    const QString kind = request[u"kind"].toString();
    const QString target = request[u"target"].toString();
    const std::chrono::seconds duration(std::max(request[u"seconds"].toInt(), 1));
    if (kind == u"lost-etcd") { // for good: nothing here puts it right
        for (const TalosMachine *machine : drilledMachines(universe, request)) {
            if (machine->disk().hasEtcdData) {
                (void)reset(universe.guests,
                    *universe.guests.machine(machine->vmid()),
                    false,
                    {.reboots = true,
                        .wipesEverything = false,
                        .wipesState = false,
                        .wipesEphemeral = true});
            }
        }
        return {};
    }
    QSet<QString> hosts;
    for (const TalosMachine *machine : drilledMachines(universe, request)) {
        if (kind == u"dhcp" || (kind == u"power-cut" && machine->hardware().host == target)) {
            hosts.insert(machine->hardware().host);
        } else if (kind == u"crash" && machine->hostname() == target) {
            const int vmid = machine->vmid();
            guestWentDown(universe.world, vmid);
            repairAfter(duration, target, [&universe, vmid] { restoreVm(universe.world, vmid); });
            return {};
        } else if (kind == u"full-disk" && machine->hostname() == target) {
            universe.guests.mishaps.add(Mishap::FullDisk, target);
            repairAfter(duration, target, [&universe, target] {
                universe.guests.mishaps.end(Mishap::FullDisk, target);
            });
            return {};
        }
    }
    for (const QString &host : std::as_const(hosts)) {
        loseHost(universe.world, host, {});
        repairAfter(duration, host, [&universe, host] { restoreHost(universe.world, host); });
    }
    return hosts.isEmpty()
        ? u"No machine of this castle is called \"%1\" or runs there."_s.arg(target)
        : QString();
}

void Drills::end(const QString &target)
{
    if (const auto repair = m_repairs.take(target)) {
        (*repair)();
    }
}

void Drills::repairAfter(std::chrono::seconds duration, const QString &target, Repair repair)
{
    m_repairs[target] = std::make_shared<Repair>(std::move(repair));
    // The timer of a drill that was ended early must not end the next one.
    m_universe->scheduler.after(duration, [this, target, own = std::weak_ptr(m_repairs[target])] {
        if (!own.expired()) {
            end(target);
        }
    });
}

QJsonObject vitalsOf(Universe &universe, const QJsonObject &request)
{
    const TalosCluster *cluster = nullptr;
    bool hasEtcd = false;
    QStringList up;
    QJsonArray running;
    for (const TalosMachine *machine : drilledMachines(universe, request)) {
        cluster = universe.guests.cluster(machine->disk().config->identity);
        hasEtcd = cluster != nullptr;
        if (!hasEtcd) { // the pods of workers run on
            cluster = universe.guests.snapshots.latestOf(machine->disk().config->identity);
        }
        if (machine->stage() != TalosMachine::Stage::Running || cluster == nullptr) {
            continue;
        }
        running << QJsonObject {{u"name"_s, machine->hostname()},
            {u"address"_s, machine->address() ? machine->address()->toString() : QString()},
            {u"static"_s, machine->disk().config->address(machine->hardware()).has_value()}};
        const KubernetesNode *object = cluster->kubernetes.findNode(machine->hostname());
        if (machine->session().isRegistered && object
            && object->ready == KubernetesNode::Ready::Yes) {
            up << machine->hostname();
        }
    }
    return {{u"time"_s, qint64(universe.scheduler.now().time_since_epoch().count())},
        {u"machines"_s, running},
        {u"gauges"_s,
            cluster ? gaugesOf(*cluster, hasEtcd, up, request[u"namespaces"].toArray())
                    : QJsonArray()}};
}

} // namespace castello::lab
