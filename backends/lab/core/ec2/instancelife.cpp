// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/ec2/instancelife.h"

namespace castello::lab::ec2 {

using namespace Qt::StringLiterals;

namespace {

using State = Instance::State;

constexpr qsizetype kLongestUserData = 16384;
constexpr auto kRootDevice = "/dev/xvda"_L1;

/// Unless something else was begun meanwhile, `arrive` ends the transition.
void begin(
    Region &region, Instance &instance, State transition, void (*arrive)(Region &, Instance &))
{
    if (std::exchange(instance.state, transition) == State::Running && region.guests) {
        region.guests->poweredOff(instance);
    }
    region.scheduler.after(
        region.habits.transition, [&region, id = instance.id, transition, arrive] {
            const auto found = region.instances.find(id);
            if (found != region.instances.end() && found->state == transition) {
                arrive(region, *found);
            }
        });
}

void becomeRunning(Region &region, Instance &instance)
{
    instance.state = State::Running;
    if (instance.wantsPublicAddress) {
        region.cards[instance.card].publicAddress = region.newPublicAddress();
    }
    if (region.guests) {
        region.guests->poweredOn(instance);
    }
}

void becomeStopped(Region &region, Instance &instance)
{
    instance.state = State::Stopped;
    region.cards[instance.card].publicAddress.reset();
}

void becomeTerminated(Region &region, Instance &instance)
{
    instance.state = State::Terminated;
    if (region.guests) {
        region.guests->terminated(instance);
    }
    const QString id = instance.id;
    region.cards.remove(std::exchange(instance.card, {}));
    region.volumes.removeIf([&id](const auto &entry) {
        return entry.value().instance == id && entry.value().diesWithInstance;
    });
    for (Volume &volume : region.volumes) {
        volume.instance = volume.instance == id ? QString() : volume.instance;
    }
    for (TargetGroup &group : region.targetGroups) {
        group.targets.removeIf([&id](const Target &target) { return target.instance == id; });
    }
    region.scheduler.after(
        region.habits.terminatedStay, [&region, id] { region.instances.remove(id); });
}

Granted<QList<Volume>> disksOf(const Region &region, const Form &form)
{
    const auto image = region.images.find(form.text("ImageId"));
    if (image == region.images.end()) {
        return refuse("InvalidAMIID.NotFound", u"The image id does not exist"_s);
    }
    if (region.types[form.text("InstanceType")].architecture != image->architecture) {
        return refuse("InvalidParameterValue", u"There is no such instance type for this image."_s);
    }
    if (!region.types[form.text("InstanceType")].hasUefi) {
        return refuse("InvalidParameterValue", u"The instance type does not support UEFI."_s);
    }
    QList<Volume> disks {{{}, {}, kRootDevice, image->size, true}};
    for (const Form &mapping : form.each("BlockDeviceMapping")) {
        const Volume disk {{},
            {},
            mapping.text("DeviceName"),
            Mebibytes::fromGibibytes(mapping.text("Ebs.VolumeSize").toInt()),
            mapping.text("Ebs.DeleteOnTermination") == u"true"};
        if (disk.device != kRootDevice) {
            disks.append(disk);
        } else if (disk.size >= image->size) {
            disks.first() = disk;
        } else {
            return refuse(
                "InvalidBlockDeviceMapping", u"The volume is smaller than its snapshot."_s);
        }
    }
    return disks;
}

Granted<Card> cardOf(Region &region, const Form &form)
{
    CASTELLO_EC2_TRY(
        subnet, find(region, region.subnets, form.text("NetworkInterface.1.SubnetId"), kNoSubnet));
    CASTELLO_EC2_TRY(group,
        find(region, region.groups, form.text("NetworkInterface.1.SecurityGroupId.1"), kNoGroup));
    if (group->vpc != subnet->vpc) {
        return refuse(
            "InvalidParameter", u"Security group and subnet belong to different networks."_s);
    }
    std::optional<IpAddress> address = region.freeAddress(*subnet);
    if (form.has("NetworkInterface.1.PrivateIpAddress")) {
        const auto wanted = IpAddress::parse(form.text("NetworkInterface.1.PrivateIpAddress"));
        if (!wanted || *wanted < subnet->cidr.network().advanced(4)
            || *wanted >= subnet->cidr.lastAddress()) {
            return refuse(
                "InvalidParameterValue", u"The address is reserved, or not of the subnet."_s);
        }
        if (!region.isFree(*subnet, *wanted)) {
            return refuse(
                "InvalidIPAddress.InUse", u"Address %1 is in use."_s.arg(wanted->toString()));
        }
        address = *wanted;
    }
    if (!address) {
        return refuse("InsufficientFreeAddressesInSubnet", u"The subnet is full."_s);
    }
    return Card {{}, subnet->vpc, subnet->id, group->id, *address};
}

QString build(Region &region, const Form &form, Card card, QList<Volume> disks)
{
    static_cast<Thing &>(card) = region.newThing(u"eni-"_s, form.tagsFor("network-interface"));
    const Instance instance {region.newThing(u"i-"_s, form.tagsFor("instance")),
        form.text("InstanceType"),
        form.text("ImageId"),
        region.subnets[card.subnet].zone,
        card.id,
        QByteArray::fromBase64(form.text("UserData").toLatin1()),
        form.text("ClientToken"),
        form.values,
        form.text("NetworkInterface.1.AssociatePublicIpAddress") == u"true",
        form.has("InstanceMarketOptions.MarketType"),
        form.text("DisableApiTermination") == u"true"};
    card.instance = instance.id;
    region.cards.insert(card.id, card);
    for (Volume &disk : disks) {
        static_cast<Thing &>(disk) = region.newThing(u"vol-"_s, form.tagsFor("volume"));
        disk.instance = instance.id;
        region.volumes.insert(disk.id, disk);
    }
    Instance &launched = *region.instances.insert(instance.id, instance);
    if (region.habits.restriction == Restriction::OwnEbsKey) {
        launched.stateReason
            = u"Client.InvalidKMSKey.InvalidState: The KMS key provided is in an incorrect state"_s;
        terminate(region, launched);
    } else {
        start(region, launched);
    }
    return instance.id;
}

} // namespace

Granted<QString> launch(Region &region, const Form &form)
{
    const QString token = form.text("ClientToken");
    const auto earlier = std::ranges::find(region.instances, token, &Instance::clientToken);
    if (!token.isEmpty() && earlier != region.instances.end()) {
        if (earlier->wish != form.values) {
            return refuse("IdempotentParameterMismatch",
                u"Arguments on this idempotent request are inconsistent with previous ones."_s);
        }
        return earlier->id;
    }
    if (QByteArray::fromBase64(form.text("UserData").toLatin1()).size() > kLongestUserData) {
        return refuse("InvalidParameterValue", u"User data is limited to 16384 bytes"_s);
    }
    if (const auto refusal = restrictionOn(region, form.text("InstanceType"))) {
        return std::unexpected(*refusal);
    }
    CASTELLO_EC2_TRY(disks, disksOf(region, form));
    CASTELLO_EC2_TRY(card, cardOf(region, form));
    if (const auto lack = lackOfRoom(region,
            region.subnets[card.subnet].zone,
            form.text("InstanceType"),
            form.has("InstanceMarketOptions.MarketType"))) {
        return std::unexpected(*lack);
    }
    return build(region, form, card, disks);
}

std::optional<Refusal> restrictionOn(const Region &region, const QString &type)
{
    static const QStringList freeTier
        = u"t3.micro t3.small t4g.micro t4g.small c7i-flex.large m7i-flex.large"_s.split(u' ');
    if (region.habits.restriction == Restriction::FreePlan && !freeTier.contains(type)) {
        return Refusal {u"InvalidParameterCombination"_s,
            u"The specified instance type is not eligible for Free Tier."_s};
    }
    if (region.habits.restriction == Restriction::Unverified) {
        return Refusal {u"PendingVerification"_s,
            u"Your request for accessing resources in this region is being validated."_s};
    }
    return std::nullopt;
}

std::optional<Refusal> lackOfRoom(
    const Region &region, const QString &zone, const QString &type, bool isSpot)
{
    int vcpuCount = region.types[type].vcpuCount;
    for (const Instance &other : region.instances) {
        if (!other.isSpot && (other.state == State::Pending || other.state == State::Running)) {
            vcpuCount += region.types[other.type].vcpuCount;
        }
    }
    if (region.habits.notOffered.contains({zone, type})) {
        return Refusal {u"Unsupported"_s, u"%1 is not supported in %2."_s.arg(type, zone)};
    }
    if (!isSpot && vcpuCount > region.habits.vcpuQuota) {
        return Refusal {u"VcpuLimitExceeded"_s,
            u"You have requested more vCPU capacity than your current vCPU limit of %1 allows."_s
                .arg(region.habits.vcpuQuota)};
    }
    if (region.habits.soldOut.contains({zone, type})) {
        return Refusal {u"InsufficientInstanceCapacity"_s,
            u"We currently do not have sufficient %1 capacity in %2."_s.arg(type, zone),
            500};
    }
    return std::nullopt;
}

void start(Region &region, Instance &instance)
{
    instance.startedAt = region.scheduler.now();
    begin(region, instance, State::Pending, becomeRunning);
}

void stop(Region &region, Instance &instance)
{
    if (instance.state == State::Running) {
        begin(region, instance, State::Stopping, becomeStopped);
    }
}

void terminate(Region &region, Instance &instance)
{
    if (instance.state != State::ShuttingDown && instance.state != State::Terminated) {
        begin(region, instance, State::ShuttingDown, becomeTerminated);
    }
}

} // namespace castello::lab::ec2
