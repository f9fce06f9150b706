// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/api/catalog.h"

#include "backends/providers/aws/api/calls_p.h"

namespace castello::aws {

using namespace Qt::StringLiterals;

namespace {

Zone readZone(const XmlElement &zone)
{
    return {zone.text("zoneName"), zone.text("zoneId")};
}

InstanceType readInstanceType(const XmlElement &type)
{
    return {type.text("instanceType"),
        type.number("vCpuInfo/defaultVCpus"),
        {type.number("memoryInfo/sizeInMiB")},
        type.texts("processorInfo/supportedArchitectures"),
        type.texts("supportedBootModes")};
}

Offering readOffering(const XmlElement &offering)
{
    return {offering.text("instanceType"), offering.text("location")};
}

Image readImage(const XmlElement &element)
{
    Image image {{element.text("imageId")},
        element.text("name"),
        element.text("imageOwnerId"),
        element.text("architecture"),
        element.text("rootDeviceName"),
        {}};
    for (const XmlElement &device : element.list("blockDeviceMapping")) {
        if (device.text("deviceName") == image.rootDevice) {
            image.rootSize = Mebibytes::fromGibibytes(device.number("ebs/volumeSize"));
        }
    }
    return image;
}

Selection availableWith(const QString &filter, const QString &value)
{
    return Selection().where(filter, {value}).where(u"state"_s, {u"available"_s});
}

} // namespace

Async<QList<Zone>> zones(Client client, std::stop_token stop)
{
    const Form form = ec2("DescribeAvailabilityZones")
                          .addSelection(availableWith(u"zone-type"_s, u"availability-zone"_s));
    return eachAs(readZone, readPages(client, form, {"availabilityZoneInfo", "zoneName"}, stop));
}

Async<QList<InstanceType>> instanceTypes(Client client, QStringList names, std::stop_token stop)
{
    const Form form = ec2("DescribeInstanceTypes").addList("InstanceType", names);
    return eachAs(
        readInstanceType, readPages(client, form, {"instanceTypeSet", "instanceType"}, stop));
}

Async<QList<Offering>> offerings(Client client, QStringList types, std::stop_token stop)
{
    const Form form = ec2("DescribeInstanceTypeOfferings")
                          .add("LocationType", "availability-zone")
                          .addSelection(Selection().where(u"instance-type"_s, types));
    return eachAs(
        readOffering, readPages(client, form, {"instanceTypeOfferingSet", "location"}, stop));
}

Async<std::optional<Image>> findImage(
    Client client, QString owner, QString name, std::stop_token stop)
{
    const Form form = ec2("DescribeImages")
                          .add("Owner.1", owner)
                          .add("IncludeDeprecated", "true")
                          .addSelection(availableWith(u"name"_s, name));
    const ListPlace place {"imagesSet", "imageId"};
    CASTELLO_CO_TRY(found, readPages(client, form, place, stop));
    for (const XmlElement &element : found) {
        if (Image image = readImage(element); image.owner == owner && image.name == name) {
            co_return std::move(image);
        }
    }
    co_return std::nullopt;
}

} // namespace castello::aws
