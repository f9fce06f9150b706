// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/shell/cloud.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace lab {

namespace {

bool setHabitOf(CloudRegion &place, const QString &habit, const QString &value)
{
    using enum ec2::Restriction;
    static const QMap<QString, ec2::Restriction> restrictions {{u"none"_s, None},
        {u"free-plan"_s, FreePlan},
        {u"unverified"_s, Unverified},
        {u"no-balancers"_s, NoBalancers},
        {u"own-ebs-key"_s, OwnEbsKey}};
    ec2::Habits &habits = place.region.habits;
    const int number = value.toInt();
    if (habit == u"quota" && number > 0) {
        habits.vcpuQuota = number;
    } else if (habit == u"requests" && number > 0) {
        place.api.reads = place.api.changes = {double(number), double(number)};
    } else if (habit == u"restriction" && restrictions.contains(value)) {
        habits.restriction = restrictions.value(value);
    } else if (habit == u"sold-out" && value == u"none") {
        habits.soldOut.clear();
    } else if (habit == u"sold-out") {
        for (const QString &zone : place.region.zones()) {
            habits.soldOut.insert({zone, value});
        }
    } else {
        return false;
    }
    return true;
}

} // namespace

CloudRegion::CloudRegion(Scheduler &scheduler, GuestPark &park, quint64 number)
    : region(scheduler, number)
    , guests(region, park)
{ }

Cloud::Cloud(Scheduler &scheduler, GuestPark &park)
    : m_park(park)
    , region(m_regions.emplace_back(scheduler, park, 0).region)
    , api(m_regions.front().api)
    , account(region.account)
{
    region.habits.vcpuQuota = 1024;
}

CloudRegion &Cloud::at(const QString &name)
{
    for (CloudRegion &place : m_regions) {
        if (place.region.name == name && place.region.account == account) {
            return place;
        }
    }
    CloudRegion &place = m_regions.emplace_back(region.scheduler, m_park, m_regions.size());
    place.region.name = name;
    place.region.account = account;
    place.region.habits = region.habits;
    for (const auto &[zone, type] : std::as_const(region.habits.soldOut)) {
        place.region.habits.soldOut.insert({name + zone.back(), type});
    }
    place.api.logins = api.logins;
    place.api.reads = api.reads;
    place.api.changes = api.changes;
    return place;
}

QString Cloud::furnish(const QJsonObject &request)
{
    CloudRegion &place = at(request[u"region"].toString());
    place.guests.publish(request[u"talos"].toString());
    for (const QJsonValue type : request[u"types"].toArray()) {
        if (!place.region.types.contains(type[u"name"].toString())) {
            place.region.types.insert(type[u"name"].toString(),
                {type[u"cores"].toInt(),
                    Mebibytes {type[u"memory"].toInt()},
                    type[u"architecture"].toString()});
        }
    }
    for (const QJsonValue text : request[u"elasticIps"].toArray()) {
        const auto address = IpAddress::parse(text.toString());
        if (!address) {
            return u"An Elastic IP must be an IP address."_s;
        }
        if (!std::ranges::contains(place.region.elasticIps, *address, &ec2::ElasticIp::address)) {
            ec2::ElasticIp elastic {place.region.newThing(u"eipalloc-"_s), *address};
            elastic.madeAt = {}; // the user allocated it earlier
            place.region.elasticIps.insert(elastic.id, elastic);
        }
    }
    if (request.contains(u"policy")) {
        place.api.logins[kKeyId.latin1()].policy = request[u"policy"].toObject();
    }
    return {};
}

QString Cloud::setHabit(const QString &habit, const QString &value)
{
    if (habit == u"account" && value.size() == 12 && value.toULongLong() > 0) {
        account = value;
        return {};
    }
    for (CloudRegion &place : m_regions) {
        if (!setHabitOf(place, habit, value)) {
            return u"The lab's AWS knows: account TWELVE-DIGITS, restriction NAME (free-plan, "
                   "unverified, no-balancers, own-ebs-key or none), quota VCPUS, sold-out TYPE (or "
                   "none), requests PER-SECOND."_s;
        }
    }
    return {};
}

HttpResponse Cloud::serve(const HttpRequest &request, double speed)
{
    ec2::Request asked {{}, request.body};
    for (const auto &[name, value] : request.headers) {
        asked.headers.insert(name.toLower(), value);
    }
    // SERVICE.REGION.amazonaws.com
    CloudRegion &place = at(QString::fromLatin1(asked.headers.value("host")).section(u'.', 1, 1));
    place.region.habits.speed = speed;
    const ec2::Response answer = place.api.handle(asked);
    return {
        answer.status, answer.status == 200 ? "OK" : "Error", {{"Date", answer.date}}, answer.body};
}

std::optional<std::pair<IpAddress, quint16>> Cloud::route(const QString &host, quint16 port) const
{
    for (const CloudRegion &place : m_regions) {
        if (const auto behind = place.guests.route(host, port)) {
            return behind;
        }
    }
    return std::nullopt;
}

bool Cloud::has(const QString &host) const
{
    const auto address = IpAddress::parse(host);
    return std::ranges::any_of(m_regions, [&](const CloudRegion &place) {
        return address
            ? std::ranges::contains(place.region.cards, *address, &ec2::Card::publicAddress)
            : std::ranges::contains(place.region.balancers, host, &ec2::Balancer::dnsName);
    });
}

QJsonArray Cloud::instances() const
{
    QJsonArray listed;
    for (const CloudRegion &place : m_regions) {
        for (const ec2::Instance &instance : place.region.instances) {
            if (instance.state != ec2::Instance::State::Terminated) {
                listed << QJsonObject {{u"vmid"_s, Ec2Guests::vmidOf(instance.id)},
                    {u"name"_s, instance.tags.value(u"Name"_s)},
                    {u"host"_s, instance.zone},
                    {u"running"_s, instance.state == ec2::Instance::State::Running},
                    {u"address"_s, place.region.cards.value(instance.card).address.toString()}};
            }
        }
    }
    return listed;
}

QJsonArray Cloud::things()
{
    QJsonArray ids;
    for (CloudRegion &place : m_regions) {
        for (const ec2::Thing *thing : place.region.everything()) {
            const auto instance = place.region.instances.constFind(thing->id);
            if (instance == place.region.instances.cend()
                || instance->state != ec2::Instance::State::Terminated) {
                ids << thing->id;
            }
        }
    }
    return ids;
}

} // namespace lab

} // namespace castello
