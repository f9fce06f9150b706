// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/guestpark.h"

#include "backends/lab/guests/guestlogs.h"
#include "backends/lab/guests/objects/conditions.h"
#include "backends/lab/guests/objects/disruptionbudget.h"
#include "backends/lab/guests/storage/longhornreplicas.h"
#include "backends/lab/guests/storage/persistentvolumes.h"

#include <QRegularExpression>
#include <QUrl>

#include <algorithm>
#include <ranges>

namespace castello::lab {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto kTick = 1s;
constexpr auto kDrain = 5min; ///< Talos pkg/kubernetes DrainTimeout

} // namespace

GuestPark::GuestPark(Scheduler &scheduler, ImageLookup images, quint32 seed)
    : m_scheduler(scheduler)
    , m_images(std::move(images))
    , m_random(seed)
{ }

GuestPark::~GuestPark()
{
    if (m_tick != 0) {
        m_scheduler.cancel(m_tick);
    }
}

void GuestPark::poweredOn(const GuestHardware &hardware)
{
    if (const auto image = m_images(hardware.image)) {
        start(hardware, *image);
    }
}

TalosMachine &GuestPark::start(const GuestHardware &hardware, const TalosImage &image)
{
    auto &machine = m_machines[hardware.vmid];
    if (!machine) {
        machine = std::make_unique<TalosMachine>(hardware.vmid);
        machine->disk().longhornDiskUuid = QUuid::createUuidV5(hardware.smbiosUuid, timeText(now()))
                                               .toString(QUuid::WithoutBraces);
    }
    machine->powerOn(hardware, image, m_random);
    settle();
    return *machine;
}

void GuestPark::reconfigured(const GuestHardware &hardware)
{
    TalosMachine *guest = machine(hardware.vmid);
    for (const auto &[slot, size] : hardware.disks.asKeyValueRange()) {
        if (guest != nullptr && !guest->hardware().disks.contains(slot)) {
            guest->plugDisk(slot, size);
        }
    }
}

void GuestPark::poweredOff(int vmid)
{
    if (TalosMachine *known = machine(vmid)) {
        known->powerOff();
        settle();
    }
}

void GuestPark::destroyed(int vmid)
{
    poweredOff(vmid);
    m_machines.erase(vmid);
    dropEmptyClusters();
}

std::optional<GuestAgentInfo> GuestPark::agent(int vmid) const
{
    using enum TalosMachine::Stage;
    const auto found = m_machines.find(vmid);
    const TalosMachine *machine = found == m_machines.end() ? nullptr : found->second.get();
    if (machine == nullptr || (machine->stage() != Maintenance && machine->stage() != Running)
        || mishaps.hits(Mishap::SilentAgent, machine->hostname())
        || !machine->image().extensions.contains(u"siderolabs/qemu-guest-agent")) {
        return std::nullopt;
    }
    GuestAgentInfo guest {machine->hostname(), machine->hardware().interfaces};
    guest.systemVersion = machine->image().version;
    if (!guest.interfaces.isEmpty()) {
        guest.interfaces.first().address = machine->address();
    }
    return guest;
}

// Source: Talos v1.14 machined, Sequencer.Shutdown and CordonAndDrainNode; the agent is an
// extension of it that asks for a shutdown without force.
bool GuestPark::isHeldUp(int vmid, std::chrono::milliseconds since) const
{
    const auto found = m_machines.find(vmid);
    if (found == m_machines.end() || since >= kDrain) {
        return false;
    }
    const TalosMachine &machine = *found->second;
    const TalosCluster *cluster
        = machine.stage() == TalosMachine::Stage::Running ? machine.cluster(*this) : nullptr;
    return cluster && cluster->isServing
        && machine.image().extensions.contains(u"siderolabs/qemu-guest-agent")
        && std::ranges::any_of(cluster->kubernetes.pods(), [&](const Pod &pod) {
               return pod.kubernetesNode == machine.hostname()
                   && pod.owner == Pod::Owner::ReplicaSet
                   && isGuarded(cluster->objects, cluster->kubernetes, pod.app);
           });
}

void GuestPark::dropEmptyClusters()
{
    std::erase_if(m_clusters, [this](const auto &cluster) {
        return std::ranges::none_of(m_machines,
            [&](const auto &entry) { return entry.second->disk().cluster == cluster.get(); });
    });
}

void GuestPark::setEndpointListener(EndpointListener *listener)
{
    m_endpointListener = listener;
    if (listener) {
        std::ranges::for_each(m_endpoints, [&](const Endpoint &it) { listener->opened(it); });
    }
}

void GuestPark::setShutdownListener(std::function<void(int)> listener)
{
    m_shutdownListener = std::move(listener);
}

void GuestPark::setInstallListener(std::function<void(int, const QString &)> listener)
{
    m_installListener = std::move(listener);
}

TalosMachine *GuestPark::machine(int vmid)
{
    const auto found = m_machines.find(vmid);
    return found == m_machines.end() ? nullptr : found->second.get();
}

TalosCluster *GuestPark::cluster(const ClusterIdentity &identity) const
{
    // The latest: a lost machine may still hold the etcd before a recovery.
    const auto found = std::ranges::find_if(m_clusters | std::views::reverse,
        [&](const auto &cluster) { return cluster->identity == identity; });
    return found == m_clusters.rend() ? nullptr : found->get();
}

const CertificateAndKey *GuestPark::trustd(const ClusterIdentity &identity) const
{
    const auto found = std::ranges::find_if(m_machines, [&](const auto &entry) {
        const TalosMachine &machine = *entry.second;
        return machine.stage() == TalosMachine::Stage::Running && machine.session().trustd.isOn()
            && machine.disk().config->identity == identity;
    });
    return found == m_machines.end() ? nullptr : &found->second->disk().config->osAuthority;
}

void GuestPark::bootstrap(TalosMachine &machine)
{
    const MachineConfig &config = *machine.disk().config;
    m_clusters.push_back(std::make_unique<TalosCluster>(TalosCluster {.identity = config.identity,
        .etcd = {},
        .kubernetes = KubernetesCluster(config.podNetwork),
        .objects = ObjectStore(m_bootstrapCount)}));
    ++m_bootstrapCount;
    joinEtcd(machine, *m_clusters.back());
}

// Who joins has no data, so that a member of its name is what is left of a lost machine.
// Source: Talos v1.13 machined, services/etcd.go addMember.
void GuestPark::joinEtcd(TalosMachine &machine, TalosCluster &cluster)
{
    for (const EtcdMember &known : QList(cluster.etcd.members())) {
        if (known.hostname == machine.hostname()) {
            cluster.etcd.remove(known.id);
        }
    }
    EtcdMember member;
    member.id = m_random.generate64() | 1; // never 0, which means none
    member.hostname = machine.hostname();
    member.address = *machine.address();
    member.since = now();
    MachineDisk &disk = machine.disk();
    disk.hasEtcdData = true;
    disk.etcdMember = member.id;
    disk.cluster = &cluster;
    cluster.etcd.add(member);
}

void GuestPark::settle()
{
    for (const auto &[vmid, machine] : m_machines) {
        machine->tickServices(*this);
    }
    for (const auto &[vmid, machine] : m_machines) {
        machine->tickEtcd(*this);
    }
    settleClusters();
    for (const auto &[vmid, machine] : m_machines) {
        machine->tickKubelet(*this);
        noteServiceEvents(*machine, now());
    }
    for (const auto &cluster : m_clusters) {
        if (cluster->isServing) {
            cluster->kubernetes.tick(now(), mishaps);
            tickControllers(*cluster);
            cluster->events.tick(cluster->objects, cluster->kubernetes, now());
        }
    }
    finishInstallations();
    finishResets();
    revertFailedBoots();
    updateEndpoints();
    tickLater();
}

bool GuestPark::isIsolated(const TalosMachine &machine) const
{
    return machine.stage() != TalosMachine::Stage::Off
        && mishaps.hits(Mishap::IsolatedHost, machine.hardware().host);
}

ControllerInputs GuestPark::inputsOf(const TalosCluster &cluster) const
{
    ControllerInputs inputs;
    inputs.objectsVersion = cluster.objects.resourceVersion();
    inputs.kubernetesVersion = cluster.kubernetes.resourceVersion();
    inputs.claims = cluster.kubernetes.claims();
    inputs.mishaps = mishaps;
    for (const auto &[vmid, machine] : m_machines) {
        const auto &config = machine->disk().config;
        if (!config || config->identity != cluster.identity) {
            continue;
        }
        if (cluster.kubernetes.findNode(machine->hostname())) {
            inputs.labelled.append(
                {machine->hostname(), config->labels, machine->disk().longhornDiskUuid});
        }
        if (machine->stage() == TalosMachine::Stage::Running) {
            inputs.running.append(machine->hostname());
        }
    }
    inputs.images = containerImages;
    inputs.reachableHosts = closedHouse.transform([](const auto &servers) {
        QStringList hosts;
        for (const QString &url : servers.keys()) {
            hosts.append(QUrl(url).host());
        }
        return hosts;
    });
    return inputs;
}

void GuestPark::tickControllers(TalosCluster &cluster)
{
    const ControllerInputs inputs = inputsOf(cluster);
    if (!cluster.schedule.isDue(inputs, now()) && skipsIdleControllers) {
        cluster.volumes.skipTick(now());
        cluster.backups.skipTick(now());
        return;
    }
    ObjectStore &objects = cluster.objects;
    cluster.workloads.tick(objects, cluster.kubernetes, mishaps, now());
    cluster.flux.house = inputs.reachableHosts;
    cluster.flux.isGitAway = mishaps.hits(Mishap::GitAway);
    cluster.flux.tick(objects, git, now(), inputs.labelled);
    cluster.images.tick(objects, {git, containerImages, mishaps, now()});
    cluster.certificates.tick(objects, letsEncrypt, now(), mishaps);
    bindClaims(objects, cluster.kubernetes, now());
    const StorageWorld storage {objects, cluster.kubernetes, backups, mishaps, now()};
    cluster.volumes.tick(storage, inputs.running);
    cluster.backups.tick(storage, cluster.volumes);
    cluster.replicas.tick(storage, cluster.volumes, updateLonghornNodes(storage, inputs.labelled));
    cluster.schedule.setTimers(cluster.workloads.timers() + cluster.flux.timers()
            + cluster.certificates.timers() + cluster.volumes.timers() + cluster.backups.timers()
            + cluster.replicas.timers(),
        now());
}

void GuestPark::settleClusters()
{
    for (const auto &cluster : m_clusters) {
        cluster->etcd.tick(now());
        const auto serves = [&](int vmid) {
            const TalosMachine *candidate = machine(vmid);
            return candidate && candidate->disk().cluster == cluster.get()
                && candidate->isApiServerUp() && candidate->isEtcdHealthy();
        };
        for (const auto &[vmid, machine] : m_machines) {
            if (machine->disk().cluster == cluster.get()) {
                machine->tickApiServer(now());
            }
        }
        const auto first = std::ranges::find_if(
            m_machines, [&](const auto &entry) { return serves(entry.first); });
        cluster->isServing = first != m_machines.end();
        if (!serves(cluster->vipHolder)) {
            cluster->vipHolder = cluster->isServing ? first->first : 0;
        }
    }
}

void GuestPark::finishInstallations()
{
    for (const auto &[vmid, machine] : m_machines) {
        if (machine->stage() == TalosMachine::Stage::Off || !machine->session().installed.isOn()) {
            continue;
        }
        GuestHardware hardware = machine->hardware();
        const TalosImage image = machine->image();
        if (machine->session().troubles.contains(u"installer"_s)) { // it reboots, into the ISO
            machine->powerOff();
            machine->powerOn(hardware, image, m_random);
            continue;
        }
        if (m_installListener) {
            m_installListener(vmid, hardware.image);
        }
        hardware.isFromIso = false;
        machine->powerOn(hardware, image, m_random);
    }
}

void GuestPark::finishResets()
{
    QList<int> shutDown;
    for (const auto &[vmid, machine] : m_machines) {
        if (machine->stage() == TalosMachine::Stage::Off || !machine->session().reset.isOn()) {
            continue;
        }
        const ResetOrder order = *machine->session().resetOrder;
        MachineDisk &disk = machine->disk();
        disk.isWiped = order.wipesEverything;
        if (order.wipesEverything || order.wipesState) {
            disk.config.reset();
        }
        if (order.wipesEverything || order.wipesEphemeral) {
            disk.hasEtcdData = disk.hasKubeletCertificate = false;
            disk.etcdMember = 0;
            disk.cluster = nullptr;
            disk.uploadedEtcd.clear();
        }
        if (order.reboots) {
            const GuestHardware hardware = machine->hardware();
            const TalosImage image = machine->image();
            machine->powerOn(hardware, image, m_random);
            continue;
        }
        machine->powerOff();
        shutDown.append(vmid);
    }
    dropEmptyClusters();
    if (m_shutdownListener) {
        std::ranges::for_each(shutDown, m_shutdownListener);
    }
}

// Source: Talos v1.14 internal/app/machined/revert.go.
void GuestPark::revertFailedBoots()
{
    for (const auto &[vmid, machine] : m_machines) {
        MachineDisk &disk = machine->disk();
        if (machine->stage() == TalosMachine::Stage::Booting && disk.upgraded && !disk.isWiped
            && mishaps.hits(Mishap::FailingRelease, machine->image().version)) {
            disk.isWiped = !disk.fallback;
            disk.upgraded = std::exchange(disk.fallback, std::nullopt);
            const GuestHardware hardware = machine->hardware();
            const TalosImage image = machine->image();
            machine->powerOn(hardware, image, m_random);
        }
    }
}

std::optional<TalosImage> GuestPark::installedBy(const QString &installer) const
{
    static const QRegularExpression form(uR"(/(\w+)-installer(?:-secureboot)?/(\w+):(v[\w.-]+))"_s);
    const auto match = form.match(installer);
    return m_images(
        u"%1/%2/%3-amd64.qcow2"_s.arg(match.captured(2), match.captured(3), match.captured(1)));
}

void GuestPark::updateEndpoints()
{
    const std::vector<Endpoint> before = std::exchange(m_endpoints, openEndpoints(*this));
    if (!m_endpointListener) {
        return;
    }
    for (const Endpoint &endpoint : before) {
        if (!std::ranges::contains(m_endpoints, endpoint)) {
            m_endpointListener->closed(endpoint);
        }
    }
    for (const Endpoint &endpoint : m_endpoints) {
        if (!std::ranges::contains(before, endpoint)) {
            m_endpointListener->opened(endpoint);
        }
    }
}

void GuestPark::tickLater()
{
    const bool isAnyOn = std::ranges::any_of(m_machines,
        [](const auto &entry) { return entry.second->stage() != TalosMachine::Stage::Off; });
    if (isAnyOn && m_tick == 0) {
        m_tick = m_scheduler.after(kTick, [this] {
            m_tick = 0;
            settle();
        });
    }
}

} // namespace castello::lab
