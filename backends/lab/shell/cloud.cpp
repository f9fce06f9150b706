// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/shell/cloud.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace lab {

Cloud::Cloud(Scheduler &scheduler, GuestPark &park)
    : region(scheduler)
    , guests(region, park)
{
    region.habits.vcpuQuota = 1024;
}

QString Cloud::furnish(const QJsonObject &request)
{
    const QString name = request[u"region"].toString();
    if (name != region.name && !region.vpcs.isEmpty()) {
        return u"The lab plays one region at a time, and something lives in %1."_s.arg(region.name);
    }
    region.name = name;
    guests.publish(request[u"talos"].toString());
    for (const QJsonValue type : request[u"types"].toArray()) {
        if (!region.types.contains(type[u"name"].toString())) {
            region.types.insert(type[u"name"].toString(),
                {type[u"cores"].toInt(),
                    Mebibytes {type[u"memory"].toInt()},
                    type[u"architecture"].toString()});
        }
    }
    return {};
}

QString Cloud::setHabit(const QString &habit, const QString &value)
{
    const int number = value.toInt();
    if (habit == u"quota" && number > 0) {
        region.habits.vcpuQuota = number;
    } else if (habit == u"requests" && number > 0) {
        api.reads = api.changes = {double(number), double(number)};
    } else if (habit == u"sold-out" && value == u"none") {
        region.habits.soldOut.clear();
    } else if (habit == u"sold-out") {
        for (const QString &zone : region.zones()) {
            region.habits.soldOut.insert({zone, value});
        }
    } else {
        return u"The lab's AWS knows: quota VCPUS, sold-out TYPE (or none), requests PER-SECOND."_s;
    }
    return {};
}

HttpResponse Cloud::serve(const HttpRequest &request)
{
    ec2::Request asked {{}, request.body};
    for (const auto &[name, value] : request.headers) {
        asked.headers.insert(name.toLower(), value);
    }
    const ec2::Response answer = api.handle(asked);
    return {
        answer.status, answer.status == 200 ? "OK" : "Error", {{"Date", answer.date}}, answer.body};
}

bool Cloud::has(const QString &host) const
{
    const auto address = IpAddress::parse(host);
    return address ? std::ranges::contains(region.cards, *address, &ec2::Card::publicAddress)
                   : std::ranges::contains(region.balancers, host, &ec2::Balancer::dnsName);
}

QJsonArray Cloud::instances() const
{
    QJsonArray listed;
    for (const ec2::Instance &instance : region.instances) {
        if (instance.state != ec2::Instance::State::Terminated) {
            listed << QJsonObject {{u"vmid"_s, Ec2Guests::vmidOf(instance.id)},
                {u"name"_s, instance.tags.value(u"Name"_s)},
                {u"host"_s, instance.zone},
                {u"running"_s, instance.state == ec2::Instance::State::Running},
                {u"address"_s, region.cards.value(instance.card).address.toString()}};
        }
    }
    return listed;
}

QJsonArray Cloud::things()
{
    QJsonArray ids;
    for (const ec2::Thing *thing : region.everything()) {
        const auto instance = region.instances.constFind(thing->id);
        if (instance == region.instances.cend()
            || instance->state != ec2::Instance::State::Terminated) {
            ids << thing->id;
        }
    }
    return ids;
}

} // namespace lab

} // namespace castello
