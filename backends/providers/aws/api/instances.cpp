// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/api/instances.h"

#include "backends/providers/aws/api/calls_p.h"
#include "model/base/text.h"

#include <QRegularExpression>

namespace castello::aws {

using namespace Qt::StringLiterals;

namespace {

InstanceState readInstanceState(const QString &name)
{
    static const QMap<QString, InstanceState> states {{u"pending"_s, InstanceState::Pending},
        {u"running"_s, InstanceState::Running},
        {u"stopping"_s, InstanceState::Stopping},
        {u"stopped"_s, InstanceState::Stopped},
        {u"shutting-down"_s, InstanceState::ShuttingDown},
        {u"terminated"_s, InstanceState::Terminated}};
    return states.value(name, InstanceState::Unknown);
}

Instance readInstance(const XmlElement &element)
{
    QMap<QString, VolumeId> attached;
    for (const XmlElement &device : element.list("blockDeviceMapping")) {
        attached.insert(device.text("deviceName"), {device.text("ebs/volumeId")});
    }
    return {.id = {element.text("instanceId")},
        .state = readInstanceState(element.text("instanceState/name")),
        .stateReason = element.text("stateReason/message"),
        .instanceType = element.text("instanceType"),
        .image = {element.text("imageId")},
        .zone = element.text("placement/availabilityZone"),
        .vpc = {element.text("vpcId")},
        .subnet = {element.text("subnetId")},
        .privateAddress = readAddress(element.text("privateIpAddress")),
        .publicAddress = readAddress(element.text("ipAddress")),
        .volumes = attached,
        .clientToken = element.text("clientToken"),
        .launchedAt = QDateTime::fromString(element.text("launchTime"), Qt::ISODateWithMs),
        .isSpot = element.text("instanceLifecycle") == u"spot",
        .tags = readEc2Tags(element)};
}

Volume readVolume(const XmlElement &volume)
{
    return {{volume.text("volumeId")},
        Mebibytes::fromGibibytes(volume.number("size")),
        volume.text("status"),
        {volume.text("attachmentSet/item/instanceId")},
        volume.text("attachmentSet/item/device"),
        readEc2Tags(volume)};
}

Result<void> checkLaunch(const Launch &launch)
{
    static const QRegularExpression token(u"\\A[!-~]{1,64}\\z"_s);
    if (!launch.clientToken.contains(token)) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("Castello tried to launch an instance without a valid client token; report "
                     "this as a bug."));
    }
    if (const qsizetype size = launch.userData.reveal().size(); size > kLongestUserData) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("The machine config is %1 bytes as user data, but AWS allows at most %2; "
                     "remove large patches or inline manifests.")
                .arg(size)
                .arg(kLongestUserData));
    }
    return {};
}

void addDisks(Form &form, const QList<LaunchDisk> &disks)
{
    int number = 0;
    for (const LaunchDisk &disk : disks) {
        const QString head = u"BlockDeviceMapping.%1."_s.arg(++number);
        form.add(head + "DeviceName"_L1, disk.device)
            .add(head + "Ebs.VolumeSize"_L1, QString::number((disk.size.count + 1023) / 1024))
            .add(head + "Ebs.VolumeType"_L1, u"gp3"_s)
            .add(head + "Ebs.Encrypted"_L1, u"true"_s)
            .add(head + "Ebs.DeleteOnTermination"_L1, u"true"_s);
    }
}

Form launchForm(const Launch &launch)
{
    Form form = ec2("RunInstances")
                    .add("ClientToken", launch.clientToken)
                    .add("ImageId", launch.image.text)
                    .add("InstanceType", launch.instanceType)
                    .add("MinCount", "1")
                    .add("MaxCount", "1")
                    .add("MetadataOptions.HttpTokens", "required")
                    .add("MetadataOptions.HttpPutResponseHopLimit", "1")
                    .add("MetadataOptions.HttpEndpoint", "enabled")
                    .add("InstanceInitiatedShutdownBehavior", "stop")
                    .addTagsFor({u"instance"_s, u"volume"_s, u"network-interface"_s}, launch.tags);
    if (!launch.subnet.text.isEmpty()) {
        form.add("NetworkInterface.1.DeviceIndex", "0")
            .add("NetworkInterface.1.SubnetId", launch.subnet.text)
            .add("NetworkInterface.1.SecurityGroupId.1", launch.securityGroup.text)
            .add("NetworkInterface.1.AssociatePublicIpAddress", "true")
            .add("NetworkInterface.1.DeleteOnTermination", "true");
    }
    addDisks(form, launch.disks);
    if (launch.privateAddress) {
        form.add("NetworkInterface.1.PrivateIpAddress", launch.privateAddress->toString());
    }
    if (!launch.userData.isEmpty()) {
        const QByteArrayView bytes = launch.userData.reveal();
        form.add("UserData",
            QString::fromLatin1(QByteArray::fromRawData(bytes.data(), bytes.size()).toBase64()));
    }
    if (launch.isSpot) {
        form.add("InstanceMarketOptions.MarketType", "spot")
            .add("InstanceMarketOptions.SpotOptions.SpotInstanceType", "one-time");
    }
    if (launch.isProtected) {
        form.add("DisableApiTermination", "true");
    }
    return form;
}

Async<QList<Instance>> readReservations(Client client, Form form, std::stop_token stop)
{
    const ListPlace place {"reservationSet", "instancesSet/item/instanceId"};
    CASTELLO_CO_TRY(reservations, readPages(client, form, place, stop));
    QList<Instance> all;
    for (const XmlElement &reservation : reservations) {
        for (const XmlElement &instance : reservation.list("instancesSet")) {
            all.append(readInstance(instance));
        }
    }
    co_return all;
}

} // namespace

Async<Instance> runInstance(Client client, Launch launch, std::stop_token stop)
{
    if (const auto checked = checkLaunch(launch); !checked) {
        co_return std::unexpected(checked.error());
    }
    CASTELLO_CO_TRY(
        made, readMade(client, launchForm(launch), "instancesSet/item", "instanceId", stop));
    co_return readInstance(made);
}

Async<void> dryRunInstance(Client client, Launch launch, std::stop_token stop)
{
    if (const auto checked = checkLaunch(launch); !checked) {
        co_return checked;
    }
    const Form form = launchForm(launch).add("DryRun", "true");
    const QStringList wouldWork {u"DryRunOperation"_s};
    co_return co_await perform(client, form, stop, wouldWork);
}

Async<QList<Instance>> instances(Client client, Selection selection, std::stop_token stop)
{
    return readReservations(client, ec2("DescribeInstances").addSelection(selection), stop);
}

Async<QList<Instance>> instancesById(Client client, QList<InstanceId> ids, std::stop_token stop)
{
    return readReservations(
        client, ec2("DescribeInstances").addList("InstanceId", textsOf(ids)), stop);
}

Async<void> startInstances(Client client, QList<InstanceId> ids, std::stop_token stop)
{
    return perform(client, ec2("StartInstances").addList("InstanceId", textsOf(ids)), stop);
}

Async<void> stopInstances(Client client, QList<InstanceId> ids, std::stop_token stop)
{
    return perform(client, ec2("StopInstances").addList("InstanceId", textsOf(ids)), stop);
}

Async<void> terminateInstances(Client client, QList<InstanceId> ids, std::stop_token stop)
{
    return perform(client, ec2("TerminateInstances").addList("InstanceId", textsOf(ids)), stop);
}

Async<void> setInstanceType(
    Client client, InstanceId id, QString instanceType, std::stop_token stop)
{
    return perform(client,
        ec2("ModifyInstanceAttribute")
            .add("InstanceId", id.text)
            .add("InstanceType.Value", instanceType),
        stop);
}

Async<void> setTerminationProtection(
    Client client, InstanceId id, bool isProtected, std::stop_token stop)
{
    return perform(client,
        ec2("ModifyInstanceAttribute")
            .add("InstanceId", id.text)
            .add("DisableApiTermination.Value", isProtected ? "true" : "false"),
        stop);
}

Async<bool> hasTerminationProtection(Client client, InstanceId id, std::stop_token stop)
{
    const Form form = ec2("DescribeInstanceAttribute")
                          .add("InstanceId", id.text)
                          .add("Attribute", "disableApiTermination");
    CASTELLO_CO_TRY(answer, client.ask(form.call(), stop));
    co_return answer.xml.isTrue("disableApiTermination/value");
}

Async<QString> consoleOutput(Client client, InstanceId id, std::stop_token stop)
{
    const Form form = ec2("GetConsoleOutput").add("InstanceId", id.text);
    CASTELLO_CO_TRY(answer, client.ask(form.call(), stop));
    co_return QString::fromUtf8(QByteArray::fromBase64(answer.xml.text("output").toLatin1()));
}

Async<QList<Volume>> volumes(Client client, Selection selection, std::stop_token stop)
{
    const Form form = ec2("DescribeVolumes").addSelection(selection);
    return eachAs(readVolume, readPages(client, form, {"volumeSet", "volumeId"}, stop));
}

} // namespace castello::aws
