// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/backends/providers/cloud/cloudprovider.h"

#include "tests/backends/providers/cloud/cloudkind.h"

namespace castello::test {

using namespace Qt::StringLiterals;

namespace {

using Inventory = Cloud::Inventory;
using Instance = Cloud::Instance;
using State = Cloud::State;

/// Noted before each change: what it made may not be listed yet when the next run looks.
constexpr QLatin1StringView kAskedFact {"asked"};

/// What a step is to bring about, and the call that does.
struct Goal
{
    std::function<bool(const Inventory &)> isReached;
    std::function<Result<void>(Cloud &, const Inventory &)> call;
};

Goal resourceGoal(const StepOrder &order)
{
    const bool creates = order.kind == StepKind::CreateResource;
    if (order.subject == kNetwork) {
        return {[creates](const Inventory &seen) { return seen.networks.isEmpty() != creates; },
            [creates](Cloud &cloud, const Inventory &seen) {
                return creates ? cloud.createNetwork() : cloud.deleteNetwork(seen.networks.first());
            }};
    }
    if (order.subject == kBalancer) {
        return {[creates](const Inventory &seen) { return seen.balancer.isEmpty() != creates; },
            [creates](Cloud &cloud, const Inventory &seen) {
                return creates ? cloud.createBalancer(seen.networks.value(0))
                               : cloud.deleteBalancer();
            }};
    }
    return {[id = order.vm](const Inventory &seen) { return seen.targets.contains(id); },
        [id = order.vm](Cloud &cloud, const Inventory &) { return cloud.registerTarget(id); }};
}

Instance launchedWith(const Inventory &seen, const QString &token)
{
    const auto found = std::ranges::find(seen.instances, token, &Instance::clientToken);
    return found == seen.instances.cend() ? Instance {} : *found;
}

Goal launchGoal(const StepOrder &order, const QString &image, const QString &token)
{
    return {[token](const Inventory &seen) {
                return launchedWith(seen, token).state == State::Running;
            },
        [=](Cloud &cloud, const Inventory &seen) {
            const Machine &machine = *order.wanted;
            return cloud.run({token,
                seen.networks.value(0),
                machine.host.host,
                image,
                machine,
                QList {machine.systemDisk} + machine.dataDisks.values(),
                order.config,
                order.claim});
        }};
}

Goal stateGoal(const QString &id, State state, Result<void> (Cloud::*call)(const QString &))
{
    return {[=](const Inventory &seen) { return seen.instances.value(id).state == state; },
        [=](Cloud &cloud, const Inventory &) { return (cloud.*call)(id); }};
}

Goal goalOf(const StepOrder &order, const QString &image, const QString &token)
{
    switch (order.kind) {
    case StepKind::CreateResource:
    case StepKind::DeleteResource:
        return resourceGoal(order);
    case StepKind::CreateVm:
        return launchGoal(order, image, token);
    case StepKind::StartVm:
        return stateGoal(order.vm, State::Running, &Cloud::start);
    case StepKind::ShutDownVm:
    case StepKind::StopVm:
        return stateGoal(order.vm, State::Stopped, &Cloud::stop);
    case StepKind::DestroyVm:
        return stateGoal(order.vm, State::Terminated, &Cloud::terminate);
    case StepKind::ConfigureVm:
        return {[order](const Inventory &seen) {
                    return seen.instances.value(order.vm).size.memory == order.wanted->memory;
                },
            [order](
                Cloud &cloud, const Inventory &) { return cloud.resize(order.vm, *order.wanted); }};
    default:
        qFatal("a cloud was asked for %s", qPrintable(order.id));
    }
}

class CloudProvider : public Provider
{
public:
    explicit CloudProvider(CloudConnection connection)
        : m_to(std::move(connection))
    { }

    Async<ProviderWorld> observe(LookOrder, std::stop_token stop) const override
    {
        CASTELLO_CO_TRY(seen, describe(stop));
        ProviderWorld world;
        world.vms = vmsIn(seen).values();
        world.endpoint = seen.balancer;
        world.resources = seen.targets;
        if (!seen.networks.isEmpty()) {
            world.resources << kNetwork;
        }
        if (!seen.balancer.isEmpty()) {
            world.resources << kBalancer;
        }
        co_return world;
    }

    Async<std::optional<ObservedVm>> read(VmRef vm, std::stop_token stop) const override
    {
        CASTELLO_CO_TRY(seen, describe(stop));
        co_return vmIn(seen, vm.id);
    }

    Async<QList<Diagnostic>> preflight(QList<Machine>, std::stop_token) const override
    {
        co_return QList<Diagnostic>(); // this cloud has neither rights nor quotas
    }

    Async<StepResult> perform(
        StepOrder order, StepNotes *notes, std::stop_token stop) const override
    {
        // With the machine's id alone, one that is made anew would get its dead ancestor back.
        const QString token = u"%1/%2"_s.arg(order.claim.machine.toString(QUuid::WithoutBraces))
                                  .arg(m_to.clock->now().time_since_epoch().count());
        const Goal goal = goalOf(order, m_to.image, token);
        if (order.kind == StepKind::ShutDownVm) {
            CASTELLO_CO_CHECK(order.beforeShutdown());
        }
        for (;;) {
            CASTELLO_CO_TRY(seen, describe(stop));
            if (goal.isReached(seen)) {
                const QString id = order.vm.isEmpty() ? launchedWith(seen, token).id : order.vm;
                co_return StepResult {u"done"_s, vmIn(seen, id), seen.balancer};
            }
            const auto may = requireOurs(order, seen).and_then([&] {
                return notes->record(kAskedFact, order.id);
            });
            if (!may) {
                co_return std::unexpected(may.error());
            }
            const auto call = [&] { return goal.call(*m_to.cloud, seen); };
            const auto done
                = co_await carry<void>(m_to.wire, order.id, Effect::Changes, call, stop);
            if (!done && done.error().code == ErrorCode::InvalidInput) {
                co_return std::unexpected(done.error());
            }
            if (!done) {
                notes->report(done.error().message);
            }
            CASTELLO_CO_CHECK(m_to.clock->sleepFor(Cloud::kInconsistent, stop));
        }
    }

    Async<void> writeClaim(ClaimOrder order, std::stop_token stop) const override
    {
        CASTELLO_CO_TRY(vm, read(order.vm, stop));
        const auto claim = vm ? order.claim(*vm) : failure(ErrorCode::NotFound, u"it is gone"_s);
        if (!claim) {
            co_return std::unexpected(claim.error());
        }
        const auto call = [&] { return m_to.cloud->tag(order.vm.id, *claim); };
        co_return co_await carry<void>(m_to.wire, u"CreateTags"_s, Effect::Changes, call, stop);
    }

    Async<QStringList> settle(
        QList<JournalFact> facts, Plan::Purpose, std::stop_token stop) const override
    {
        for (bool moves = std::ranges::contains(facts, kAskedFact, &JournalFact::key); moves;) {
            CASTELLO_CO_CHECK(m_to.clock->sleepFor(Cloud::kInconsistent, stop));
            CASTELLO_CO_TRY(seen, describe(stop));
            moves = std::ranges::any_of(seen.instances, [](const Instance &it) {
                return it.state == State::Pending || it.state == State::Stopping
                    || it.state == State::ShuttingDown;
            });
        }
        co_return QStringList();
    }

    Async<Leftovers> findLeftovers(Plan, std::stop_token) const override
    {
        co_return Leftovers(); // disks go with their instance
    }

private:
    Async<Inventory> describe(const std::stop_token &stop) const
    {
        return carry<Inventory>(
            m_to.wire,
            u"Describe"_s,
            Effect::Reads,
            [this] { return m_to.cloud->describe(); },
            stop);
    }

    QMap<QString, ObservedVm> vmsIn(const Inventory &seen) const
    {
        QMap<QString, ObservedVm> vms;
        for (const Instance &instance : seen.instances) {
            if (instance.state == State::Terminated) {
                continue;
            }
            ObservedVm &vm = vms[instance.id];
            vm.host = {m_to.key, instance.zone};
            vm.id = instance.id;
            vm.memory = instance.size.memory;
            vm.isRunning = instance.state == State::Running;
            vm.address = instance.publicAddress;
            vm.claim = instance.tags;
            if (vm.claim) {
                vm.name = vm.claim->machineName;
                vm.tags = {ownershipTag(vm.claim->castle)};
            }
            if (const QUuid machine(instance.clientToken.section(u'/', 0, 0)); !machine.isNull()) {
                vm.createdAs = machine;
            }
        }
        return vms;
    }

    std::optional<ObservedVm> vmIn(const Inventory &seen, const QString &id) const
    {
        const auto vms = vmsIn(seen);
        return vms.contains(id) ? std::optional(vms.value(id)) : std::nullopt;
    }

    Result<void> requireOurs(const StepOrder &order, const Inventory &seen) const
    {
        if (order.vm.isEmpty()) {
            return {};
        }
        auto others = vmsIn(seen);
        const ObservedVm vm = others.take(order.vm);
        if (order.whose(vm, others.values()) != Whose::Ours) {
            return failure(ErrorCode::Conflict, u"%1 is not surely ours"_s.arg(order.vm));
        }
        return {};
    }

    CloudConnection m_to;
};

} // namespace

ProviderPointer cloudProvider(const CloudConnection &connection)
{
    return std::make_shared<CloudProvider>(connection);
}

} // namespace castello::test
