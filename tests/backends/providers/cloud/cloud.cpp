// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/backends/providers/cloud/cloud.h"

#include "backends/lab/guests/machinecalls.h"

namespace castello::test {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

namespace {

constexpr qsizetype kUserDataLimit = 16384; ///< bytes, compressed
constexpr auto kTransition = 15s;
constexpr auto kBalancerDelay = 2min;

/// In the castle's network, and none that it draws.
IpAddress privateAddress(const Cloud::Instance &instance)
{
    return IpAddress::parse(u"192.168.1.%1"_s.arg(20 + instance.number)).value();
}

lab::GuestHardware hardwareOf(const Cloud::Instance &instance)
{
    lab::GuestHardware hardware;
    hardware.vmid = instance.number;
    hardware.smbiosUuid = QUuid::createUuidV5(QUuid(), instance.id);
    hardware.interfaces
        = {{MacAddress::derive(hardware.smbiosUuid, 0), privateAddress(instance), 24, {}}};
    hardware.cores = instance.size.cores;
    hardware.memory = instance.size.memory;
    for (const Mebibytes size : instance.disks) { // as the lab's guests number their disks
        hardware.disks.insert(u"scsi%1"_s.arg(hardware.disks.size()), size);
    }
    hardware.image = instance.image;
    return hardware;
}

} // namespace

Cloud::Cloud(lab::Scheduler &scheduler, lab::GuestPark &guests)
    : m_scheduler(scheduler)
    , m_guests(guests)
{ }

QString Cloud::newId(const QString &pattern)
{
    const QString id = pattern.arg(m_madeAt.size() + 1);
    m_madeAt.insert(id, m_scheduler.now());
    return id;
}

bool Cloud::isKnown(const QString &id) const
{
    return m_madeAt.contains(id) && m_scheduler.now() >= m_madeAt.value(id) + kInconsistent;
}

Cloud::Inventory Cloud::describe() const
{
    Inventory seen = m_all;
    seen.networks.removeIf([this](const QString &id) { return !isKnown(id); });
    seen.instances.removeIf([this](auto entry) { return !isKnown(entry.key()); });
    seen.balancer = isKnown(seen.balancer) ? seen.balancer : QString();
    return seen;
}

Result<Cloud::Instance *> Cloud::find(const QString &id, const QList<State> &allowed)
{
    if (!describe().instances.contains(id)) {
        return failure(ErrorCode::NotFound, u"InvalidInstanceID.NotFound"_s);
    }
    if (!allowed.isEmpty() && !allowed.contains(m_all.instances[id].state)) {
        return failure(ErrorCode::Conflict, u"IncorrectInstanceState"_s);
    }
    return &m_all.instances[id];
}

Result<void> Cloud::createNetwork()
{
    m_all.networks.append(newId(u"vpc-0a%1"_s));
    return {};
}

Result<void> Cloud::deleteNetwork(const QString &id)
{
    const bool hasMachines = std::ranges::any_of(m_all.instances,
        [&id](const Instance &it) { return it.network == id && it.state != State::Terminated; });
    if (hasMachines || !m_all.balancer.isEmpty() || m_scheduler.now() < m_balancerCardsStayUntil) {
        return failure(ErrorCode::Conflict, u"DependencyViolation"_s);
    }
    m_all.networks.removeAll(id);
    return {};
}

Result<void> Cloud::createBalancer(const QString &network)
{
    if (!describe().networks.contains(network)) {
        return failure(ErrorCode::NotFound, u"InvalidVpcID.NotFound"_s);
    }
    if (m_all.balancer.isEmpty()) {
        m_all.balancer = newId(u"castle-%1.elb.example"_s);
    }
    return {};
}

Result<void> Cloud::deleteBalancer()
{
    m_all.balancer.clear();
    m_all.targets.clear();
    m_balancerCardsStayUntil = m_scheduler.now() + kBalancerDelay;
    return {};
}

Result<void> Cloud::registerTarget(const QString &id)
{
    return find(id, {State::Running}).transform([&](Instance *) {
        m_all.targets.append(id);
        m_all.targets.removeDuplicates();
    });
}

Result<void> Cloud::run(const Launch &launch)
{
    if (!describe().networks.contains(launch.network)) {
        return failure(ErrorCode::NotFound, u"InvalidSubnetID.NotFound"_s);
    }
    if (qCompress(launch.userData.reveal().toByteArray()).size() > kUserDataLimit) {
        return failure(ErrorCode::InvalidInput, u"InvalidParameterValue: user data"_s);
    }
    if (!std::ranges::contains(m_all.instances, launch.clientToken, &Launch::clientToken)) {
        const QString id = newId(u"i-0f3c%1"_s);
        m_all.instances.insert(id, {launch, id, int(m_all.instances.size()) + 1});
        m_scheduler.after(kTransition, [this, id] { boot(id); });
    }
    return {};
}

void Cloud::boot(const QString &id)
{
    Instance &instance = m_all.instances[id];
    if (instance.state != State::Pending) {
        return;
    }
    instance.state = State::Running;
    instance.publicAddress = IpAddress::parse(newId(u"203.0.113.%1"_s)).value();
    m_guests.poweredOn(hardwareOf(instance));
    lab::TalosMachine *guest = m_guests.machine(instance.number);
    if (guest != nullptr
        && !guest->disk().config) { // one that it refuses leaves it in maintenance mode
        (void)lab::applyConfiguration(
            *guest, instance.userData.reveal().toByteArray(), lab::ApplyMode::NoReboot, false);
    }
}

void Cloud::halt(Instance &instance, State meanwhile, State then)
{
    instance.state = meanwhile;
    instance.publicAddress.reset();
    m_guests.poweredOff(instance.number);
    m_scheduler.after(kTransition, [this, id = instance.id, meanwhile, then] {
        State &state = m_all.instances[id].state;
        state = state == meanwhile ? then : state;
    });
}

Result<void> Cloud::start(const QString &id)
{
    return find(id, {State::Stopped}).transform([&](Instance *instance) {
        instance->state = State::Pending;
        m_scheduler.after(kTransition, [this, id] { boot(id); });
    });
}

Result<void> Cloud::stop(const QString &id)
{
    return find(id, {State::Running}).transform([this](Instance *instance) {
        halt(*instance, State::Stopping, State::Stopped);
    });
}

Result<void> Cloud::resize(const QString &id, const Hardware &size)
{
    return find(id, {State::Stopped}).transform([&](Instance *instance) { instance->size = size; });
}

Result<void> Cloud::tag(const QString &id, const OwnershipClaim &tags)
{
    return find(id, {}).transform([&](Instance *instance) { instance->tags = tags; });
}

Result<void> Cloud::terminate(const QString &id)
{
    return find(id, {State::Pending, State::Running, State::Stopping, State::Stopped})
        .transform([&](Instance *instance) {
            halt(*instance, State::ShuttingDown, State::Terminated);
            m_guests.destroyed(instance->number);
            m_all.targets.removeAll(id);
        });
}

QString Cloud::route(const QString &host)
{
    if (!host.isEmpty() && !m_madeAt.contains(host)) {
        strayCalls.append(host);
    }
    const bool isBalanced
        = host == m_all.balancer && m_scheduler.now() >= m_madeAt.value(host) + kBalancerDelay;
    for (const Instance &instance : std::as_const(m_all.instances)) {
        const lab::TalosMachine *guest = m_guests.machine(instance.number);
        const bool isHealthyTarget
            = isBalanced && m_all.targets.contains(instance.id) && guest && guest->isApiServerUp();
        if (isHealthyTarget
            || (instance.publicAddress && instance.publicAddress->toString() == host)) {
            return privateAddress(instance).toString();
        }
    }
    return {};
}

} // namespace castello::test
