// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/instancesteps.h"

#include "backends/archive/gzip.h"
#include "backends/providers/aws/api/account.h"
#include "backends/providers/aws/claimtags.h"
#include "backends/providers/aws/vpcsteps.h"
#include "model/base/text.h"
#include "model/providers/aws/awslayout.h"
#include "model/providers/aws/instancetypes.h"

namespace castello::aws {

using namespace Qt::StringLiterals;

namespace {

constexpr auto kImageOwner = "540036508848"_L1; ///< Sidero Labs. Source: Talos docs, "AWS"
constexpr auto kTokenFact = "token"_L1;
/// From a change of type until the next start, which may be in another run. Then it is empty.
constexpr auto kFormerTypeTag = "castello:former-type"_L1;

Error notSurelyOurs(const QString &instance, const StepOrder &order)
{
    return {ErrorCode::Conflict,
        Text::tr("VM %1 is no longer the machine %2, or may not belong to this cluster, so it was "
                 "not changed. Check the VM and plan again")
            .arg(instance, order.subject),
        {},
        {}};
}

/// One machine on its way to being launched.
struct Birth
{
    Work work;
    StepOrder order;
    QString token; ///< journalled before it is used
    QString instance {};
    bool hasUsedToken = false; ///< in this run
};

/// Nothing where a balancer's interface has taken it, as they take any. Then no other machine can
/// be this one.
Async<std::optional<IpAddress>> addressFor(Work work, Machine machine, SubnetId subnet)
{
    const auto address = privateAddressOf(work.at->castle, machine);
    CASTELLO_CO_TRY(cards,
        networkInterfaces(
            work.at->client, Selection().where(u"subnet-id"_s, {subnet.text}), work.stop));
    const auto holder = std::ranges::find(cards, address, &NetworkInterface::privateAddress);
    if (address && holder != cards.cend() && holder->description.startsWith(u"ELB ")) {
        work.notes->warn(Text::tr("the load balancer is using the address %1, so AWS assigns "
                                  "another private address to the machine")
                .arg(address->toString()));
        co_return std::optional<IpAddress>();
    }
    co_return address;
}

/// Without token, address and user data.
Async<Launch> launchOf(TenancyPointer at, Machine machine, OwnNetwork network, std::stop_token stop)
{
    Launch launch;
    launch.instanceType = instanceTypeOf(awsOf(at->castle), machine);
    CASTELLO_CO_TRY(image, talosImageFor(at, launch.instanceType, stop));
    launch.image = image.id;
    launch.subnet = network.subnetIn(machine.host.host);
    launch.securityGroup = network.machinesGroup();
    for (const Mebibytes size : volumeSizesOf(machine)) {
        const qsizetype number = launch.disks.size();
        launch.disks.append(
            {number == 0 ? image.rootDevice : "/dev/sd"_L1 + QChar(u'e' + int(number)), size});
    }
    launch.tags = at->tagsFor(at->castle.name + u' ' + machine.name);
    co_return launch;
}

Async<void> launchOnce(Birth *it, OwnNetwork network)
{
    const Tenancy &at = *it->work.at;
    const Machine &machine = *it->order.wanted;
    CASTELLO_CO_TRY(launch, launchOf(it->work.at, machine, network, it->work.stop));
    launch.clientToken = it->token;
    CASTELLO_CO_TRY(address, addressFor(it->work, machine, launch.subnet));
    launch.privateAddress = address;
    launch.tags.insert(tagsOf(it->order.claim));
    // Not through Talos's maintenance port: nobody can prove who answers at a public address.
    launch.userData = Secret(gzipOf(it->order.config.reveal().toByteArray()));
    if (const auto noted = it->work.notes->record(kTokenFact, it->token); !noted) {
        co_return noted;
    }
    it->hasUsedToken = true;
    CASTELLO_CO_CHECK(runInstance(at.client, launch, it->work.stop));
    co_return {};
}

/// Without access to the account's default EBS key, AWS accepts a launch and ends the instance
/// within seconds. Source: botocore, StateReason; aws/karpenter-provider-aws issue 1407.
Error terminatedAtLaunch(const Instance &instance)
{
    const bool isForKey = instance.stateReason.contains(u"KMS")
        || instance.stateReason.startsWith(u"Client.InternalError");
    const QString message = isForKey
        ? Text::tr(
              "AWS terminated the new instance %1, most likely because these credentials may not "
              "use the KMS key that encrypts the account's EBS volumes. Allow kms:CreateGrant, "
              "kms:Decrypt, kms:DescribeKey, kms:GenerateDataKeyWithoutPlaintext and "
              "kms:ReEncrypt* on that key, then deploy again")
        : Text::tr("AWS has terminated the new instance %1; deploy again");
    return {ErrorCode::Unexpected, message.arg(instance.id.text), instance.stateReason, {}};
}

Async<Move> nextOfBirth(Birth *it)
{
    const TenancyPointer at = it->work.at;
    const QUuid machine = it->order.claim.machine;
    CASTELLO_CO_TRY(all, instances(at->client, at->ownById(), it->work.stop));
    const QString awaited = Text::tr("waiting for the instance to start");
    for (const Instance &instance : std::as_const(all)) {
        const ObservedVm vm = toVm(instance, at->provider());
        if (isTerminated(instance) && instance.clientToken == it->token) {
            if (it->hasUsedToken || !it->instance.isEmpty()) {
                co_return std::unexpected(terminatedAtLaunch(instance));
            }
            it->token = launchToken(machine, at->clock->now()); // of an earlier life
        } else if (!isTerminated(instance) && vm.createdAs == machine) {
            if (const auto verdict = it->order.whose(vm, {}); verdict != Whose::Ours) {
                co_return std::unexpected(verdict.error_or(notSurelyOurs(vm.id, it->order)));
            }
            it->instance = vm.id;
            co_return Move {vm.isRunning && vm.address ? QString() : awaited};
        }
    }
    CASTELLO_CO_TRY(network, lookAtNetwork(at, it->work.stop));
    if (network.subnetIn(it->order.wanted->host.host).text.isEmpty()
        || network.machinesGroup().text.isEmpty()) {
        co_return Move {Text::tr("waiting for the VPC")};
    }
    co_return Move {awaited, [it, network] { return launchOnce(it, network); }};
}

Async<void> changeType(Client client, Instance instance, QString type, std::stop_token stop)
{
    if (instance.tags.value(kFormerTypeTag).isEmpty()) {
        const QStringList ids {instance.id.text};
        const Tags former {{kFormerTypeTag, instance.instanceType}};
        CASTELLO_CO_CHECK(createTags(client, ids, former, stop));
    }
    co_return co_await setInstanceType(client, instance.id, type, stop);
}

Move nextOfPower(const TenancyPointer &at,
    const StepOrder &order,
    const Instance &instance,
    const std::stop_token &stop)
{
    using enum InstanceState;
    const Client client = at->client;
    const QList<InstanceId> ids {instance.id};
    if (order.kind == StepKind::StartVm) {
        const QString awaited = Text::tr("waiting for the instance to start");
        if (instance.state == Running && !instance.tags.value(kFormerTypeTag).isEmpty()) {
            return {Text::tr("waiting for the instance's tags to be updated"),
                [=, id = instance.id.text] {
                    return createTags(client, {id}, {{kFormerTypeTag, QString()}}, stop);
                }};
        }
        return instance.state == Stopped
            ? Move {awaited, [=] { return startInstances(client, ids, stop); }}
            : Move {instance.state == Running && instance.publicAddress ? QString() : awaited};
    }
    if (order.kind == StepKind::DestroyVm) {
        return {Text::tr("waiting for the instance to be terminated"),
            [=] { return terminateInstances(client, ids, stop); }};
    }
    const QString awaited = Text::tr("waiting for the instance to stop");
    if (instance.state != Stopped) {
        return instance.state == Running
            ? Move {awaited, [=] { return stopInstances(client, ids, stop); }}
            : Move {awaited};
    }
    const QString type = order.kind == StepKind::ConfigureVm && order.wanted
        ? instanceTypeOf(awsOf(at->castle), *order.wanted)
        : instance.instanceType;
    return type == instance.instanceType
        ? Move {}
        : Move {Text::tr("waiting for the instance type to change to %1").arg(type),
              [=] { return changeType(client, instance, type, stop); }};
}

Async<Move> nextOfInstance(TenancyPointer at, StepOrder order, std::stop_token stop)
{
    CASTELLO_CO_TRY(all, instances(at->client, at->ownById(), stop));
    const auto instance = std::ranges::find(all, InstanceId {order.vm}, &Instance::id);
    const bool goes = order.kind == StepKind::DestroyVm || order.kind == StepKind::StopVm;
    if (instance != all.cend() && isTerminated(*instance) && goes) {
        // Until then it has its address, and its volumes.
        co_return Move {instance->state == InstanceState::Terminated
                ? QString()
                : Text::tr("waiting for the instance to be terminated")};
    }
    QList<ObservedVm> others;
    for (const Instance &other : std::as_const(all)) {
        if (!isTerminated(other) && other.id.text != order.vm) {
            others.append(toVm(other, at->provider()));
        }
    }
    if (instance == all.cend() || isTerminated(*instance)
        || order.whose(toVm(*instance, at->provider()), others) != Whose::Ours) {
        co_return std::unexpected(notSurelyOurs(order.vm, order));
    }
    co_return nextOfPower(at, order, *instance, stop);
}

Async<void> takeResizeBack(Work work, StepOrder order, QString formerType, Error refusal)
{
    const QString refused = instanceTypeOf(awsOf(work.at->castle), *order.wanted);
    order.wanted->aws.instanceType = formerType;
    for (const StepKind kind : {StepKind::ConfigureVm, StepKind::StartVm}) {
        order.kind = kind;
        const auto done
            = co_await converge(work, [&] { return nextOfInstance(work.at, order, work.stop); });
        if (!done && done.error().code == ErrorCode::Cancelled) {
            co_return done;
        }
        if (!done) {
            co_return failure(refusal.code,
                Text::tr("AWS has no capacity for %1 in this zone, and %2 did not restart with its "
                         "previous type %3 either, so it is stopped. Deploy again later, or use "
                         "another instance type")
                    .arg(refused, order.subject, formerType),
                done.error().toString());
        }
    }
    co_return failure(refusal.code,
        Text::tr("AWS has no capacity for %1 in this zone, so %2 is running with its previous type "
                 "%3. Deploy again later, or use another instance type. If the node was drained, "
                 "no new pods are scheduled on it until then")
            .arg(refused, order.subject, formerType),
        refusal.detail);
}

} // namespace

Async<QList<ObservedVm>> lookAtVms(TenancyPointer at, bool withDisks, std::stop_token stop)
{
    CASTELLO_CO_TRY(all, instances(at->client, at->ownById(), stop));
    all.removeIf(isTerminated);
    QMap<QString, Mebibytes> sizes;
    if (withDisks && !all.isEmpty()) {
        CASTELLO_CO_TRY(disks, volumes(at->client, at->ownById(), stop));
        for (const Volume &volume : std::as_const(disks)) {
            sizes.insert(volume.id.text, volume.size);
        }
    }
    QList<ObservedVm> vms;
    for (const Instance &instance : std::as_const(all)) {
        ObservedVm &vm = vms.emplace_back(toVm(instance, at->provider()));
        // All or none: one that is not listed yet, or is a person's own, would shift the others.
        if (std::ranges::all_of(instance.volumes,
                [&sizes](const VolumeId &id) { return sizes.contains(id.text); })) {
            for (const auto &[device, id] : instance.volumes.asKeyValueRange()) {
                vm.disks.insert(device, sizes.value(id.text));
            }
        }
    }
    co_return vms;
}

Async<Image> talosImageFor(TenancyPointer at, QString instanceType, std::stop_token stop)
{
    const QString name = u"talos-%1-%2-%3"_s.arg(
        at->castle.versions.talos, at->client.region(), toString(architectureOf(instanceType)));
    CASTELLO_CO_TRY(image, findImage(at->client, kImageOwner, name, stop));
    if (!image) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("Sidero Labs has not published the AMI %1; use another Talos version or "
                     "another region")
                .arg(name));
    }
    co_return *image;
}

Async<void> dryRunLaunches(
    TenancyPointer at, QList<Machine> machines, OwnNetwork network, std::stop_token stop)
{
    QStringList tried;
    for (const Machine &machine : std::as_const(machines)) {
        const QString type = instanceTypeOf(awsOf(at->castle), machine);
        if (tried.contains(type)) {
            continue;
        }
        tried.append(type);
        CASTELLO_CO_TRY(launch, launchOf(at, machine, network, stop));
        launch.clientToken = u"dry-run/"_s + type;
        const auto tested = co_await dryRunInstance(at->client, launch, stop);
        if (!tested
            && (tested.error().code == ErrorCode::PermissionDenied
                || tested.error().code == ErrorCode::Cancelled)) {
            co_return std::unexpected(Error(tested.error()).within(type));
        }
    }
    co_return {};
}

Async<QString> launchMachine(Work work, StepOrder order)
{
    // That of an earlier run: what it launched may not be listed yet.
    const QString token = work.notes->recorded(kTokenFact)
                              .value_or(launchToken(order.claim.machine, work.at->clock->now()));
    Birth birth {work, order, token};
    CASTELLO_CO_CHECK(converge(work, [&birth] { return nextOfBirth(&birth); }));
    co_return birth.instance;
}

Async<void> changeInstance(Work work, StepOrder order)
{
    auto done = co_await converge(work, [&] { return nextOfInstance(work.at, order, work.stop); });
    if (done || order.kind != StepKind::StartVm || !order.wanted
        || causeOf(done.error()) != Cause::NoCapacity) {
        co_return done;
    }
    CASTELLO_CO_TRY(all, instances(work.at->client, work.at->ownById(), work.stop));
    const auto instance = std::ranges::find(all, InstanceId {order.vm}, &Instance::id);
    const QString former
        = instance == all.cend() ? QString() : instance->tags.value(kFormerTypeTag);
    if (former.isEmpty() || former == instance->instanceType) {
        co_return done;
    }
    co_return co_await takeResizeBack(work, order, former, done.error());
}

} // namespace castello::aws
