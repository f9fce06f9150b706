// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/ec2/action.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace castello::lab::ec2 {

using namespace Qt::StringLiterals;

namespace {

QString asJsonText(const QJsonObject &object)
{
    return QString::fromUtf8(QJsonDocument(object).toJson(QJsonDocument::Compact));
}

Reply getCallerIdentity(Region &region, const Form &)
{
    return fields(
        {{"Account", region.account}, {"Arn", u"arn:aws:iam::%1:user/lab"_s.arg(region.account)}});
}

Reply getServiceQuota(Region &region, const Form &form)
{
    if (form.json["ServiceCode"_L1] != "ec2"_L1 || form.json["QuotaCode"_L1] != "L-1216C47A"_L1
        || !region.habits.hasOwnQuotaValue) {
        return refuse("NoSuchResourceException", u"The quota does not exist."_s);
    }
    return asJsonText({{u"Quota"_s, QJsonObject {{u"Value"_s, region.habits.vcpuQuota}}}});
}

bool passesTagFilters(const Tags &tags, const QJsonArray &filters)
{
    return !tags.isEmpty()
        && std::all_of(filters.begin(), filters.end(), [&tags](const QJsonValue &filter) {
               const QString key = filter["Key"_L1].toString();
               const QJsonArray values = filter["Values"_L1].toArray();
               return tags.contains(key) && (values.isEmpty() || values.contains(tags[key]));
           });
}

Reply getResources(Region &region, const Form &form)
{
    const QMap<QString, Thing *> all = region.everything();
    QJsonArray found;
    QString next;
    for (auto at = all.lowerBound(form.json["PaginationToken"_L1].toString()); at != all.end();
        ++at) {
        const Thing &thing = *at.value();
        if (!region.knows(thing)
            || !passesTagFilters(thing.tags, form.json["TagFilters"_L1].toArray())) {
            continue;
        }
        if (found.size() == region.habits.longestPage) {
            next = at.key();
            break;
        }
        QJsonArray tags;
        for (const auto &[key, value] : thing.tags.asKeyValueRange()) {
            tags.append(QJsonObject {{u"Key"_s, key}, {u"Value"_s, value}});
        }
        found.append(QJsonObject {{u"ResourceARN"_s, at.key()}, {u"Tags"_s, tags}});
    }
    return asJsonText({{u"ResourceTagMappingList"_s, found}, {u"PaginationToken"_s, next}});
}

Reply createTags(Region &region, const Form &form)
{
    static const QMap<QString, const char *> notFound {{u"vpc"_s, kNoVpc},
        {u"subnet"_s, kNoSubnet},
        {u"igw"_s, kNoGateway},
        {u"rtb"_s, kNoRouteTable},
        {u"sg"_s, kNoGroup},
        {u"i"_s, kNoInstance},
        {u"vol"_s, "InvalidVolume.NotFound"},
        {u"eni"_s, "InvalidNetworkInterfaceID.NotFound"}};
    const QList<Thing *> all = region.everything().values();
    QList<Thing *> named;
    for (const QString &id : form.list("ResourceId")) {
        const auto found = std::ranges::find(all, id, &Thing::id);
        if (found == all.end() || !region.knows(**found)) {
            return refuse(notFound.value(id.section(u'-', 0, 0), "InvalidID"),
                u"The ID '%1' does not exist"_s.arg(id));
        }
        named.append(*found);
    }
    for (Thing *thing : std::as_const(named)) {
        thing->tags.insert(form.pairs("Tag"));
    }
    return done();
}

Reply describeZones(Region &region, const Form &form)
{
    QList<Item> items;
    for (const QString &zone : region.zones()) {
        items.append({zone,
            {},
            {u"availability-zone"_s, u"available"_s},
            fields({{"zoneName", zone}, {"zoneId", u"lab-az%1"_s.arg(items.size() + 1)}})});
    }
    return listItems(region, form, {"availabilityZoneInfo", {u"zone-type"_s, u"state"_s}}, items);
}

Reply describeTypes(Region &region, const Form &form)
{
    QList<Item> items;
    for (const auto &[name, type] : region.types.asKeyValueRange()) {
        const QString xml = fields({{"instanceType", name}})
            + element("vCpuInfo", fields({{"defaultVCpus", QString::number(type.vcpuCount)}}))
            + element("memoryInfo", fields({{"sizeInMiB", QString::number(type.memory.count)}}))
            + element("processorInfo",
                element("supportedArchitectures", element("item", type.architecture)))
            + element("supportedBootModes",
                fields(
                    {{"item", u"legacy-bios"_s}, {"item", type.hasUefi ? u"uefi"_s : QString()}}));
        items.append({name, {}, {}, xml});
    }
    return listItems(
        region, form, {"instanceTypeSet", {}, "InstanceType", "InvalidInstanceType"}, items);
}

Reply describeOfferings(Region &region, const Form &form)
{
    QList<Item> items;
    for (const QString &zone : region.zones()) {
        for (const QString &type : region.types.keys()) {
            if (!region.habits.notOffered.contains({zone, type})) {
                items.append({zone + type,
                    {},
                    {type},
                    fields({{"instanceType", type}, {"location", zone}})});
            }
        }
    }
    return listItems(region, form, {"instanceTypeOfferingSet", {u"instance-type"_s}}, items);
}

Reply describeImages(Region &region, const Form &form)
{
    const QStringList owners = form.list("Owner");
    QList<Item> items;
    for (const auto &[id, image] : region.images.asKeyValueRange()) {
        const QString disk = fields({{"deviceName", u"/dev/xvda"_s}})
            + element("ebs", fields({{"volumeSize", QString::number(image.size.count / 1024)}}));
        const QString xml = fields({{"imageId", id},
                                {"name", image.name},
                                {"imageOwnerId", image.owner},
                                {"architecture", image.architecture},
                                {"rootDeviceName", u"/dev/xvda"_s}})
            + element("blockDeviceMapping", element("item", disk));
        const bool isHidden = image.isDeprecated && form.text("IncludeDeprecated") != u"true";
        if (!isHidden && (owners.isEmpty() || owners.contains(image.owner))) {
            items.append({id, {}, {image.name, u"available"_s}, xml});
        }
    }
    return listItems(region, form, {"imagesSet", {u"name"_s, u"state"_s}}, items);
}

Item addressItem(const Region &region, const ElasticIp &elastic)
{
    const auto holder = std::ranges::find(region.cards, elastic.address, &Card::publicAddress);
    return {elastic.id,
        elastic.tags,
        {elastic.address.toString()},
        fields({{"publicIp", elastic.address.toString()},
            {"allocationId", elastic.id},
            {"networkInterfaceId", holder == region.cards.end() ? QString() : holder->id}})};
}

Reply describeAddresses(Region &region, const Form &form)
{
    return describe(
        region, form, {"addressesSet", {u"public-ip"_s}}, region.elasticIps, addressItem);
}

} // namespace

QList<Action> accountActions()
{
    return {{"sts", "GetCallerIdentity", getCallerIdentity},
        {"servicequotas", "GetServiceQuota", getServiceQuota},
        {"tagging", "GetResources", getResources},
        {"ec2", "CreateTags", createTags},
        {"ec2", "DescribeAddresses", describeAddresses},
        {"ec2", "DescribeAvailabilityZones", describeZones},
        {"ec2", "DescribeInstanceTypes", describeTypes},
        {"ec2", "DescribeInstanceTypeOfferings", describeOfferings},
        {"ec2", "DescribeImages", describeImages}};
}

} // namespace castello::lab::ec2
