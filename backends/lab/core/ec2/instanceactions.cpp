// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/ec2/instancelife.h"

#include <QDateTime>
#include <QTimeZone>

namespace castello::lab::ec2 {

using namespace Qt::StringLiterals;

namespace {

QString stateNameOf(const Instance &instance)
{
    static const QStringList names
        = u"pending running stopping stopped shutting-down terminated"_s.split(u' ');
    return names.at(int(instance.state));
}

std::unexpected<Refusal> notInThatState(const Instance &instance)
{
    return refuse("IncorrectInstanceState",
        u"The instance '%1' is %2."_s.arg(instance.id, stateNameOf(instance)));
}

/// A reservation of one instance.
Item instanceItem(const Region &region, const Instance &instance)
{
    const Card card = region.cards[instance.card];
    QString disks;
    for (const Volume &volume : region.volumes) {
        if (volume.instance == instance.id) {
            disks += element("item",
                fields({{"deviceName", volume.device}})
                    + element("ebs", fields({{"volumeId", volume.id}})));
        }
    }
    const auto started = QDateTime::fromMSecsSinceEpoch(
        instance.startedAt.time_since_epoch().count(), QTimeZone::UTC);
    const QString xml
        = fields({{"instanceId", instance.id},
              {"instanceType", instance.type},
              {"imageId", instance.image},
              {"vpcId", card.vpc},
              {"subnetId", card.subnet},
              {"privateIpAddress", card.id.isEmpty() ? QString() : card.address.toString()},
              {"ipAddress", card.publicAddress ? card.publicAddress->toString() : QString()},
              {"clientToken", instance.clientToken},
              {"launchTime", started.toString(Qt::ISODateWithMs)},
              {"instanceLifecycle", instance.isSpot ? u"spot"_s : QString()}})
        + element("instanceState", fields({{"name", stateNameOf(instance)}}))
        + element("stateReason", fields({{"message", instance.stateReason}}))
        + element("placement", fields({{"availabilityZone", instance.zone}}))
        + element("blockDeviceMapping", disks) + tagSet(instance.tags);
    return {instance.id,
        instance.tags,
        {instance.id, stateNameOf(instance), card.vpc, instance.clientToken},
        element("instancesSet", element("item", xml))};
}

Reply describeInstances(Region &region, const Form &form)
{
    const Listing listing {"reservationSet",
        {u"instance-id"_s, u"instance-state-name"_s, u"vpc-id"_s, u"client-token"_s},
        "InstanceId",
        kNoInstance};
    return describe(region, form, listing, region.instances, instanceItem);
}

Reply runInstances(Region &region, const Form &form)
{
    if (form.text("MinCount") != u"1" || form.text("MaxCount") != u"1") {
        return refuse("InvalidParameterValue", u"The lab launches one instance a call."_s);
    }
    CASTELLO_EC2_TRY(id, launch(region, form));
    return instanceItem(region, region.instances[id]).xml;
}

Granted<QList<Instance *>> namedInstances(Region &region, const Form &form)
{
    QList<Instance *> all;
    for (const QString &id : form.list("InstanceId")) {
        CASTELLO_EC2_TRY(instance, find(region, region.instances, id, kNoInstance));
        all.append(instance);
    }
    return all;
}

Reply startInstances(Region &region, const Form &form)
{
    CASTELLO_EC2_TRY(named, namedInstances(region, form));
    for (Instance *instance : named) {
        if (instance->state == Instance::State::Pending
            || instance->state == Instance::State::Running) {
            continue;
        }
        if (instance->state != Instance::State::Stopped) {
            return notInThatState(*instance);
        }
        if (instance->resizedAt
            && region.scheduler.now() < *instance->resizedAt + region.habits.launchPlanLag) {
            return refuse("InvalidParameterValue",
                u"LaunchPlan instance type does not match attribute value %1"_s.arg(
                    instance->type));
        }
        if (const auto lack
            = lackOfRoom(region, instance->zone, instance->type, instance->isSpot)) {
            return std::unexpected(*lack);
        }
        start(region, *instance);
    }
    return QString();
}

Reply stopInstances(Region &region, const Form &form)
{
    CASTELLO_EC2_TRY(named, namedInstances(region, form));
    for (const Instance *instance : named) {
        if (instance->isSpot) {
            return refuse("UnsupportedOperation", u"A one-time spot instance cannot be stopped."_s);
        }
        if (instance->state == Instance::State::Pending
            || instance->state >= Instance::State::ShuttingDown) {
            return notInThatState(*instance);
        }
    }
    for (Instance *instance : named) {
        stop(region, *instance);
    }
    return QString();
}

Reply terminateInstances(Region &region, const Form &form)
{
    CASTELLO_EC2_TRY(named, namedInstances(region, form));
    QSet<QString> sparedZones;
    for (const Instance *instance : named) {
        if (instance->isProtected) {
            sparedZones.insert(instance->zone);
        }
    }
    for (Instance *instance : named) {
        if (!sparedZones.contains(instance->zone)) {
            terminate(region, *instance);
        }
    }
    if (!sparedZones.isEmpty()) {
        return refuse("OperationNotPermitted", u"An instance has 'disableApiTermination' set."_s);
    }
    return QString();
}

Reply modifyInstanceAttribute(Region &region, const Form &form)
{
    CASTELLO_EC2_TRY(
        instance, find(region, region.instances, form.text("InstanceId"), kNoInstance));
    if (form.has("DisableApiTermination.Value")) {
        instance->isProtected = form.text("DisableApiTermination.Value") == u"true";
        return done();
    }
    const QString type = form.text("InstanceType.Value");
    if (region.types.value(type).architecture != region.types.value(instance->type).architecture) {
        return refuse("InvalidParameterValue", u"There is no such instance type for its image."_s);
    }
    if (instance->state != Instance::State::Stopped) {
        return notInThatState(*instance);
    }
    instance->type = type;
    instance->resizedAt = region.scheduler.now();
    return done();
}

Reply describeInstanceAttribute(Region &region, const Form &form)
{
    CASTELLO_EC2_TRY(
        instance, find(region, region.instances, form.text("InstanceId"), kNoInstance));
    if (form.text("Attribute") != u"disableApiTermination") {
        return refuse("InvalidParameterValue", u"The lab knows disableApiTermination only."_s);
    }
    return element(
        "disableApiTermination", element("value", instance->isProtected ? u"true"_s : u"false"_s));
}

Reply getConsoleOutput(Region &region, const Form &form)
{
    CASTELLO_EC2_TRY(
        instance, find(region, region.instances, form.text("InstanceId"), kNoInstance));
    const bool isThere = region.scheduler.now() >= instance->startedAt + region.habits.consoleDelay;
    const QByteArray log = isThere ? "booting " + instance->image.toLatin1() + '\n' : QByteArray();
    return fields({{"instanceId", instance->id}, {"output", QString::fromLatin1(log.toBase64())}});
}

Item volumeItem(const Region &, const Volume &volume)
{
    const bool isAttached = !volume.instance.isEmpty();
    const QString attachment
        = element("item", fields({{"instanceId", volume.instance}, {"device", volume.device}}));
    const QString xml = fields({{"volumeId", volume.id},
        {"size", QString::number(volume.size.count / 1024)},
        {"status", isAttached ? u"in-use"_s : u"available"_s}});
    return {volume.id,
        volume.tags,
        {volume.id, volume.instance},
        xml + element("attachmentSet", isAttached ? attachment : QString()) + tagSet(volume.tags)};
}

Reply describeVolumes(Region &region, const Form &form)
{
    const Listing listing {"volumeSet", {u"volume-id"_s, u"attachment.instance-id"_s}};
    return describe(region, form, listing, region.volumes, volumeItem);
}

} // namespace

QList<Action> instanceActions()
{
    return {{"ec2", "DescribeInstances", describeInstances},
        {"ec2", "RunInstances", runInstances},
        {"ec2", "StartInstances", startInstances},
        {"ec2", "StopInstances", stopInstances},
        {"ec2", "TerminateInstances", terminateInstances},
        {"ec2", "ModifyInstanceAttribute", modifyInstanceAttribute},
        {"ec2", "DescribeInstanceAttribute", describeInstanceAttribute},
        {"ec2", "GetConsoleOutput", getConsoleOutput},
        {"ec2", "DescribeVolumes", describeVolumes}};
}

} // namespace castello::lab::ec2
