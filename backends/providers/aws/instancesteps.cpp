// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/instancesteps.h"

#include "backends/archive/gzip.h"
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

Error notSurelyOurs(const QString &instance, const StepOrder &order)
{
    return {ErrorCode::Conflict,
        Text::tr("VM %1 is not %2 any more, or not surely ours: nothing was done to it. Look at it "
                 "and plan again")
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
        work.notes->warn(Text::tr(
            "the load balancer has taken %1, so AWS gives the machine another private address")
                .arg(address->toString()));
        co_return std::optional<IpAddress>();
    }
    co_return address;
}

Async<void> launchOnce(Birth *it, OwnNetwork network)
{
    const Tenancy &at = *it->work.at;
    const Machine &machine = *it->order.wanted;
    Launch launch;
    launch.clientToken = it->token;
    launch.instanceType = instanceTypeOf(awsOf(at.castle), machine);
    CASTELLO_CO_TRY(image, talosImageFor(it->work.at, launch.instanceType, it->work.stop));
    launch.image = image.id;
    launch.subnet = network.subnetIn(machine.host.host);
    CASTELLO_CO_TRY(address, addressFor(it->work, machine, launch.subnet));
    launch.privateAddress = address;
    launch.securityGroup = network.machinesGroup();
    for (const Mebibytes size : volumeSizesOf(machine)) {
        const qsizetype number = launch.disks.size();
        launch.disks.append(
            {number == 0 ? image.rootDevice : "/dev/sd"_L1 + QChar(u'e' + int(number)), size});
    }
    launch.tags = at.tagsFor(at.castle.name + u' ' + machine.name);
    launch.tags.insert(tagsOf(it->order.claim));
    // Not through Talos's maintenance port: nobody can prove who answers at a public address.
    launch.userData = Secret(gzipOf(it->order.config.reveal().toByteArray()));
    if (const auto noted = it->work.notes->record(kTokenFact, it->token); !noted) {
        co_return noted;
    }
    CASTELLO_CO_CHECK(runInstance(at.client, launch, it->work.stop));
    co_return {};
}

Async<Move> nextOfBirth(Birth *it)
{
    const TenancyPointer at = it->work.at;
    const QUuid machine = it->order.claim.machine;
    CASTELLO_CO_TRY(all, instances(at->client, at->ownById(), it->work.stop));
    const QString awaited = Text::tr("the instance to run");
    for (const Instance &instance : std::as_const(all)) {
        const ObservedVm vm = toVm(instance, at->provider());
        if (isTerminated(instance) && instance.clientToken == it->token) {
            if (!it->instance.isEmpty()) {
                co_return failure(ErrorCode::Unexpected,
                    Text::tr("AWS has terminated the new instance %1; deploy again").arg(vm.id),
                    instance.stateReason);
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
        co_return Move {Text::tr("the VPC")};
    }
    co_return Move {awaited, [it, network] { return launchOnce(it, network); }};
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
        const QString awaited = Text::tr("the instance to run");
        return instance.state == Stopped
            ? Move {awaited, [=] { return startInstances(client, ids, stop); }}
            : Move {instance.state == Running && instance.publicAddress ? QString() : awaited};
    }
    if (order.kind == StepKind::DestroyVm) {
        return {Text::tr("the instance to be terminated"),
            [=] { return terminateInstances(client, ids, stop); }};
    }
    const QString awaited = Text::tr("the instance to stop");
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
        : Move {Text::tr("the instance to be a %1").arg(type),
              [=] { return setInstanceType(client, ids.first(), type, stop); }};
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
            Text::tr("Sidero Labs has published no AMI %1; take another release of Talos, or "
                     "another region")
                .arg(name));
    }
    co_return *image;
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

Async<Move> nextOfInstance(TenancyPointer at, StepOrder order, std::stop_token stop)
{
    CASTELLO_CO_TRY(all, instances(at->client, at->ownById(), stop));
    const auto instance = std::ranges::find(all, InstanceId {order.vm}, &Instance::id);
    const bool goes = order.kind == StepKind::DestroyVm || order.kind == StepKind::StopVm;
    if (instance != all.cend() && isTerminated(*instance) && goes) {
        // Until then it has its address, and its volumes.
        co_return Move {instance->state == InstanceState::Terminated
                ? QString()
                : Text::tr("the instance to be terminated")};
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
                Text::tr("AWS has no %1 free in this zone, and %2 did not start as a %3 again "
                         "either: it is off. Deploy later, or with another instance type")
                    .arg(refused, order.subject, formerType),
                done.error().toString());
        }
    }
    co_return failure(refusal.code,
        Text::tr("AWS has no %1 free in this zone, so %2 runs as a %3 again. Deploy later, or with "
                 "another instance type; a machine that was drained takes no pods until then")
            .arg(refused, order.subject, formerType),
        refusal.detail);
}

} // namespace castello::aws
