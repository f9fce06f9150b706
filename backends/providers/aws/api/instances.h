// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/aws/api/client.h"
#include "backends/providers/aws/api/resources.h"
#include "model/base/units.h"
#include "model/net/ipaddress.h"

/// Machines and their disks. Errors: see Client.

namespace castello::aws {

inline constexpr qsizetype kLongestUserData = 16384; ///< bytes, before base64

/// An encrypted gp3 volume that is deleted with its instance.
struct LaunchDisk
{
    QString device; ///< the image's root device for the system disk, `/dev/sdf` and on for others
    Mebibytes size; ///< rounded up to GiB
};

/// One instance with one network interface and a public address. Its metadata take IMDSv2 and one
/// hop, so that pods cannot read the user data; when it shuts itself down it stops. It has no role.
struct Launch
{
    /// 1 to 64 ASCII characters. The same token gives the same instance, even a terminated one.
    QString clientToken;
    ImageId image;
    QString instanceType;
    SubnetId subnet; ///< none only in a dry run, which then uses the default VPC
    std::optional<IpAddress> privateAddress; ///< none = AWS chooses
    GroupId securityGroup;
    QList<LaunchDisk> disks;
    Tags tags; ///< of the instance, its volumes and its interface
    Secret userData {};
    bool isSpot = false; ///< one-time: it cannot be stopped
    bool isProtected = false; ///< against TerminateInstances
};

enum class InstanceState { Unknown, Pending, Running, Stopping, Stopped, ShuttingDown, Terminated };

struct Instance
{
    InstanceId id;
    InstanceState state = InstanceState::Unknown; ///< terminated ones stay for about an hour
    QString stateReason; ///< `Server.SpotInstanceTermination: …`
    QString instanceType;
    ImageId image;
    QString zone;
    VpcId vpc;
    SubnetId subnet;
    std::optional<IpAddress> privateAddress;
    std::optional<IpAddress> publicAddress; ///< another one after each start
    QMap<QString, VolumeId> volumes; ///< by device
    QString clientToken;
    QDateTime launchedAt; ///< the last start
    bool isSpot = false;
    Tags tags;
};

struct Volume
{
    VolumeId id;
    Mebibytes size;
    QString state; ///< `in-use`, `available`, `deleting`, …
    InstanceId instance;
    QString device;
    Tags tags;
};

/// Errors: InvalidInput without a request for a bad token or too much user data; see Cause for
/// NoCapacity, Quota and TokenReused. RunInstances
[[nodiscard]] Async<Instance> runInstance(Client client, Launch launch, std::stop_token stop);
/// Whether the rights suffice; says nothing of quota and capacity. RunInstances with DryRun
[[nodiscard]] Async<void> dryRunInstance(Client client, Launch launch, std::stop_token stop);

/// DescribeInstances
[[nodiscard]] Async<QList<Instance>> instances(
    Client client, Selection selection, std::stop_token stop);
/// Errors: NotFound when one of them is too new, or long gone. DescribeInstances
[[nodiscard]] Async<QList<Instance>> instancesById(
    Client client, QList<InstanceId> ids, std::stop_token stop);

/// These three only begin it. StartInstances
[[nodiscard]] Async<void> startInstances(
    Client client, QList<InstanceId> ids, std::stop_token stop);
/// StopInstances
[[nodiscard]] Async<void> stopInstances(Client client, QList<InstanceId> ids, std::stop_token stop);
/// NotFound does not mean that they are gone, and one that is protected spares the others in its
/// zone: only `instances` tells. TerminateInstances
[[nodiscard]] Async<void> terminateInstances(
    Client client, QList<InstanceId> ids, std::stop_token stop);

/// Of a stopped one. ModifyInstanceAttribute
[[nodiscard]] Async<void> setInstanceType(
    Client client, InstanceId id, QString instanceType, std::stop_token stop);
/// ModifyInstanceAttribute
[[nodiscard]] Async<void> setTerminationProtection(
    Client client, InstanceId id, bool isProtected, std::stop_token stop);
/// DescribeInstanceAttribute
[[nodiscard]] Async<bool> hasTerminationProtection(
    Client client, InstanceId id, std::stop_token stop);
/// The serial console, minutes late; empty before that. GetConsoleOutput
[[nodiscard]] Async<QString> consoleOutput(Client client, InstanceId id, std::stop_token stop);

/// DescribeVolumes
[[nodiscard]] Async<QList<Volume>> volumes(
    Client client, Selection selection, std::stop_token stop);

} // namespace castello::aws
