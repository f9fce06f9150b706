// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/awsprovider.h"

#include "backends/providers/aws/api/account.h"
#include "backends/providers/aws/api/refusals.h"
#include "backends/providers/aws/balancersteps.h"
#include "backends/providers/aws/claimtags.h"
#include "backends/providers/aws/instancesteps.h"
#include "backends/providers/aws/readiness.h"
#include "model/base/text.h"
#include "model/providers/aws/awslayout.h"

namespace castello {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

namespace aws {

namespace {

constexpr auto kSettling = 20s; ///< until what an interrupted run asked for is listed
constexpr int kMostLooks = 3;

/// The VPC, the security groups and the balancer, as ProviderWorld has them.
Async<ProviderWorld> lookAtResources(TenancyPointer at, QList<ObservedVm> vms, std::stop_token stop)
{
    ProviderWorld world;
    const auto note = [&world](const QString &resource, bool isThere) {
        world.resources += isThere ? QStringList {resource} : QStringList();
    };
    CASTELLO_CO_TRY(network, lookAtNetwork(at, stop));
    CASTELLO_CO_TRY(balancer, lookAtBalancer(at, stop));
    note(kPartOf + kAwsNetwork,
        !network.vpcs.isEmpty()
            || std::ranges::contains(network.gateways, VpcId(), &Gateway::attachedTo));
    note(kPartOf + kAwsBalancer, !balancer.isEmpty());
    for (const Subnet &subnet : std::as_const(network.subnets)) {
        note(kSubnetIn + subnet.zone.right(1), subnet.vpc == network.vpc());
    }
    CASTELLO_CO_TRY(ofVpc, nextOfVpc(at, network, stop));
    CASTELLO_CO_TRY(ofFirewall, nextOfFirewall(at, network, stop));
    CASTELLO_CO_TRY(ofBalancer, nextOfBalancer(at, network, balancer, stop));
    note(kAwsNetwork, ofVpc.awaited.isEmpty());
    note(kAwsFirewall, ofFirewall.awaited.isEmpty());
    note(kAwsBalancer, ofBalancer.awaited.isEmpty());
    CASTELLO_CO_TRY(proxied, lookAtProxyProtocol(at, balancer, stop));
    note(kPartOf + kAwsProxyProtocol, !proxied.isEmpty());
    note(kAwsProxyProtocol, proxied.size() == std::ssize(kIngressPorts));
    for (const QString &address : balancer.balancer.value_or(Balancer()).elasticIps) {
        note(kElasticIp + address, true);
    }
    CASTELLO_CO_TRY(targets, lookAtTargets(at, balancer, stop));
    for (const Machine &machine : machinesOf(at->castle)) {
        for (const ObservedVm &vm : std::as_const(vms)) {
            const auto leadsThere = [&](int port) { return targets.value(vm.id).contains(port); };
            note(vm.id,
                vm.createdAs == machine.id.uuid
                    && std::ranges::all_of(balancedPortsOf(at->castle, machine), leadsThere));
        }
    }
    world.endpoint = balancer.balancer ? balancer.balancer->dnsName : QString();
    co_return world;
}

Async<Move> nextOfResource(TenancyPointer at, StepOrder order, std::stop_token stop)
{
    if (order.machine) {
        co_return co_await nextOfTarget(at, *order.wanted, order.vm, stop);
    }
    const bool creates = order.kind == StepKind::CreateResource;
    CASTELLO_CO_TRY(network, lookAtNetwork(at, stop));
    if (order.subject == kAwsBalancer) {
        CASTELLO_CO_TRY(balancer, lookAtBalancer(at, stop));
        if (!creates) {
            co_return nextOfBalancerRemoval(at, balancer, stop);
        }
        co_return co_await nextOfBalancer(at, network, balancer, stop);
    }
    const auto next = !creates         ? nextOfRemoval
        : order.subject == kAwsNetwork ? nextOfVpc
                                       : nextOfFirewall;
    co_return co_await next(at, network, stop);
}

/// For what a step has just seen, so that a lost answer does not fail it.
template <class T>
Async<T> lookAgain(std::function<Async<T>()> look)
{
    for (int attempt = 1;; ++attempt) {
        auto seen = co_await look();
        if (seen || attempt == kMostLooks || seen.error().code == ErrorCode::Cancelled) {
            co_return seen;
        }
    }
}

class AwsProvider : public Provider
{
public:
    explicit AwsProvider(TenancyPointer at)
        : m_at(std::move(at))
    { }

    Async<ProviderWorld> observe(LookOrder look, std::stop_token stop) const override
    {
        if (m_account.isEmpty()) {
            CASTELLO_CO_TRY(caller, callerIdentity(m_at->client, stop));
            m_account = caller.account;
        }
        const bool isQuick = look.isQuick && !m_resources.endpoint.isEmpty();
        CASTELLO_CO_TRY(vms, lookAtVms(m_at, !isQuick, stop));
        if (isQuick) {
            for (ObservedVm &vm : vms) {
                const auto known = std::ranges::find(look.known, vm.id, &ObservedVm::id);
                vm.disks = known == look.known.cend() ? vm.disks : known->disks;
            }
        } else {
            // Somebody else's balancer may go between two of the calls.
            CASTELLO_CO_TRY(resources,
                lookAgain<ProviderWorld>([&] { return lookAtResources(m_at, vms, stop); }));
            m_resources = resources;
        }
        ProviderWorld world = m_resources;
        world.vms = vms;
        world.location = CloudLocation {m_account, m_at->client.region()};
        co_return world;
    }

    Async<std::optional<ObservedVm>> read(VmRef vm, std::stop_token stop) const override
    {
        CASTELLO_CO_TRY(vms, lookAtVms(m_at, true, stop));
        const auto found = std::ranges::find(vms, vm.id, &ObservedVm::id);
        co_return found == vms.cend() ? std::nullopt : std::optional(*found);
    }

    Async<QList<Diagnostic>> preflight(QList<Machine> created, std::stop_token stop) const override
    {
        return checkReadiness(m_at, created, stop);
    }

    Async<QList<Diagnostic>> preflightChanges(QList<Machine>, std::stop_token stop) const override
    {
        return checkResize(m_at, stop);
    }

    Async<StepResult> perform(
        StepOrder order, StepNotes *notes, std::stop_token stop) const override
    {
        const Work work {m_at, notes, stop};
        const bool isOfResource
            = order.kind == StepKind::CreateResource || order.kind == StepKind::DeleteResource;
        if (order.kind == StepKind::ShutDownVm) {
            CASTELLO_CO_CHECK(order.beforeShutdown());
        }
        if (isOfResource && order.subject == kAwsProxyProtocol) {
            CASTELLO_CO_TRY(isOn, order.acceptsProxyProtocol());
            CASTELLO_CO_CHECK(
                converge(work, [&] { return nextOfProxyProtocol(m_at, isOn, stop); }));
            co_return StepResult {isOn
                    ? Text::tr("the PROXY protocol is on")
                    : Text::tr("the PROXY protocol is off, because Traefik does not accept it")};
        }
        if (order.kind == StepKind::CreateVm) {
            CASTELLO_CO_TRY(id, launchMachine(work, order));
            order.vm = id;
        } else if (isOfResource) {
            CASTELLO_CO_CHECK(converge(work, [&] { return nextOfResource(m_at, order, stop); }));
        } else {
            CASTELLO_CO_CHECK(changeInstance(work, order));
        }
        if (order.kind == StepKind::DeleteResource || order.kind == StepKind::DestroyVm) {
            co_return StepResult {Text::tr("the AWS resource is deleted")};
        }
        if (order.subject == kAwsBalancer) {
            CASTELLO_CO_TRY(
                seen, lookAgain<OwnBalancer>([&] { return lookAtBalancer(m_at, stop); }));
            if (!seen.balancer) {
                co_return failure(ErrorCode::NotFound,
                    Text::tr("the load balancer no longer exists; deploy again"));
            }
            co_return StepResult {seen.balancer->dnsName, {}, seen.balancer->dnsName};
        }
        if (isOfResource) {
            co_return StepResult {Text::tr("the AWS resource is set up")};
        }
        CASTELLO_CO_TRY(
            vm, lookAgain<std::optional<ObservedVm>>([&] { return read({{}, order.vm}, stop); }));
        co_return StepResult {vm && vm->address
                ? Text::tr("instance %1, at %2").arg(order.vm, vm->address->toString())
                : Text::tr("the instance is stopped"),
            vm};
    }

    Async<void> writeClaim(ClaimOrder order, std::stop_token stop) const override
    {
        CASTELLO_CO_TRY(vm, read(order.vm, stop));
        const auto claim = vm
            ? order.claim(*vm)
            : failure(ErrorCode::NotFound,
                  Text::tr("the instance %1 no longer exists; plan again").arg(order.vm.id));
        if (!claim) {
            co_return std::unexpected(claim.error());
        }
        // Only what differs: the list may be older than another step's change.
        Tags changed = tagsOf(*claim);
        const Tags before = vm->claim ? tagsOf(*vm->claim) : Tags();
        changed.removeIf(
            [&before](const auto &tag) { return before.value(tag.key()) == tag.value(); });
        if (changed.isEmpty()) {
            co_return {};
        }
        co_return co_await lookAgain<void>(
            [&] { return createTags(m_at->client, {order.vm.id}, changed, stop); });
    }

    Async<QStringList> settle(
        QList<JournalFact> facts, Plan::Purpose, std::stop_token stop) const override
    {
        for (bool moves = std::ranges::contains(facts, kAskedFact, &JournalFact::key); moves;) {
            CASTELLO_CO_CHECK(m_at->clock->sleepFor(kSettling, stop));
            CASTELLO_CO_TRY(all, instances(m_at->client, m_at->ownById(), stop));
            moves = std::ranges::any_of(all, [](const Instance &it) {
                return it.state == InstanceState::Pending || it.state == InstanceState::Stopping
                    || it.state == InstanceState::ShuttingDown;
            });
        }
        co_return QStringList();
    }

    Async<Leftovers> findLeftovers(Plan, std::stop_token stop) const override
    {
        CASTELLO_CO_TRY(disks, volumes(m_at->client, m_at->own(), stop));
        Leftovers left {{},
            Text::tr("AWS charges for these volumes until you delete them in the EC2 console.")};
        for (const Volume &volume : std::as_const(disks)) {
            if (volume.state == u"available") { // somebody detached it, or told it to stay
                left.things.append(
                    Text::tr("the volume %1 (%2)").arg(volume.id.text, volume.size.toString()));
            }
        }
        co_return left;
    }

private:
    TenancyPointer m_at;
    mutable QString m_account; ///< asked at the first look
    mutable ProviderWorld m_resources; ///< of the last look that was not quick
};

} // namespace

} // namespace aws

ProviderPointer makeAws(
    const aws::Client &client, const Castle &castle, std::shared_ptr<const Clock> clock)
{
    return std::make_shared<aws::AwsProvider>(
        std::make_shared<const aws::Tenancy>(client, castle, std::move(clock)));
}

Async<ProviderPointer> connectTo(
    AwsSettings settings, ProviderOpening opening, std::stop_token stop)
{
    const auto client = aws::Client::create(
        {settings.region,
            aws::keysNamed(
                settings.credentials, opening.keys, QProcessEnvironment::systemEnvironment()),
            opening.clock},
        opening.addresses);
    if (!client) {
        co_return std::unexpected(client.error());
    }
    if (aws::namesStoreEntry(settings.credentials)) {
        CASTELLO_CO_TRY(login, findLogin(opening.keys, settings.credentials, aws::keysServer()));
        if (const auto may
            = mayBeUsed(login, opening.logins, settings.credentials, aws::keysServer().toString());
            !may) {
            co_return std::unexpected(may.error());
        }
        if (login.isFirstUse) {
            CASTELLO_CO_CHECK(aws::callerIdentity(*client, stop));
            CASTELLO_CO_CHECK(allowServer(opening.keys, settings.credentials, aws::keysServer()));
        }
    }
    co_return makeAws(*client, opening.castle, opening.clock);
}

} // namespace castello
