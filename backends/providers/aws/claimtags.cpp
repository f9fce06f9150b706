// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/claimtags.h"

#include "model/providers/aws/instancetypes.h"

namespace castello::aws {

using namespace Qt::StringLiterals;

namespace {

constexpr auto kMachineTag = "castello:machine"_L1;
constexpr auto kMachineNameTag = "castello:machine-name"_L1;
constexpr auto kConfigTag = "castello:config"_L1;
constexpr auto kImageTag = "castello:image"_L1;
constexpr auto kBornTag = "castello:born"_L1;
constexpr auto kLeaseTag = "castello:lease"_L1; ///< holder, since, until
constexpr auto kLeaseHolderTag = "castello:lease-who"_L1;

QString uuidText(const QUuid &uuid)
{
    return uuid.toString(QUuid::WithoutBraces);
}

QString timeText(const QDateTime &time)
{
    return time.toUTC().toString(Qt::ISODate);
}

} // namespace

Tags tagsOf(const OwnershipClaim &claim)
{
    const auto &lease = claim.lease;
    Tags tags {
        {kCastleTag, uuidText(claim.castle)},
        {kCastleNameTag, claim.castleName},
        {kMachineTag, uuidText(claim.machine)},
        {kMachineNameTag, claim.machineName},
        {kConfigTag, claim.configDigest},
        {kBornTag, claim.bornAt ? timeText(*claim.bornAt) : QString()},
        {kLeaseTag,
            lease ? QStringList {uuidText(lease->holder),
                        timeText(lease->since),
                        timeText(lease->until)}
                        .join(u' ')
                  : QString()},
        {kLeaseHolderTag, lease ? lease->who : QString()},
    };
    if (claim.managesImage) {
        tags.insert(kImageTag, u"managed"_s);
    }
    return tags;
}

std::optional<OwnershipClaim> claimOf(const Tags &tags)
{
    const auto timeOf
        = [](const QString &text) { return QDateTime::fromString(text, Qt::ISODate); };
    OwnershipClaim claim {QUuid(tags.value(kCastleTag)),
        tags.value(kCastleNameTag),
        QUuid(tags.value(kMachineTag)),
        tags.value(kMachineNameTag),
        tags.value(kConfigTag)};
    claim.managesImage = tags.contains(kImageTag);
    if (!tags.value(kBornTag).isEmpty()) {
        claim.bornAt = timeOf(tags.value(kBornTag));
    }
    if (const QStringList lease = tags.value(kLeaseTag).split(u' '); lease.size() == 3) {
        claim.lease = Lease {QUuid(lease.at(0)),
            tags.value(kLeaseHolderTag),
            timeOf(lease.at(1)),
            timeOf(lease.at(2))};
    }
    return readOwnershipClaim(writeOwnershipClaim(claim));
}

QString launchToken(const QUuid &machine, std::chrono::system_clock::time_point now)
{
    return uuidText(machine) + u'/'
        + QString::number(now.time_since_epoch() / std::chrono::milliseconds(1));
}

bool isTerminated(const Instance &instance)
{
    return instance.state == InstanceState::ShuttingDown
        || instance.state == InstanceState::Terminated;
}

ObservedVm toVm(const Instance &instance, const QString &provider)
{
    ObservedVm vm;
    vm.host = {provider, instance.zone.right(1)};
    vm.id = instance.id.text;
    vm.name = instance.tags.value(kMachineNameTag);
    vm.isRunning = instance.state == InstanceState::Running;
    vm.address = instance.publicAddress;
    vm.aws.instanceType = instance.instanceType;
    if (const auto type = knownType(instance.instanceType)) {
        vm.cores = type->cores;
        vm.memory = type->memory;
    }
    vm.claim = claimOf(instance.tags);
    if (const QUuid castle(instance.tags.value(kCastleTag)); !castle.isNull()) {
        vm.tags = {ownershipTag(castle)};
    }
    if (const QUuid machine(instance.clientToken.section(u'/', 0, 0)); !machine.isNull()) {
        vm.createdAs = machine;
    }
    return vm;
}

} // namespace castello::aws
