// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/ec2/region.h"

#include <algorithm>

namespace castello::lab::ec2 {

using namespace Qt::StringLiterals;

Region::Region(Scheduler &time, quint64 number)
    : scheduler(time)
    , m_lastId(number * 0x40000)
    , m_publicAddresses(number * 0x1000)
{
    const auto addSize = [this](const QString &size, int vcpuCount, int gibibytes) {
        const auto memory = Mebibytes::fromGibibytes(gibibytes);
        types.insert(u"t3."_s + size, {vcpuCount, memory, u"x86_64"_s});
        types.insert(u"t3a."_s + size, {vcpuCount, memory, u"x86_64"_s});
        types.insert(u"t4g."_s + size, {vcpuCount, memory, u"arm64"_s});
    };
    addSize(u"small"_s, 2, 2);
    addSize(u"medium"_s, 2, 4);
    addSize(u"large"_s, 2, 8);
    addSize(u"xlarge"_s, 4, 16);
    addSize(u"2xlarge"_s, 8, 32);
    types.insert(u"t2.medium"_s, {2, Mebibytes::fromGibibytes(4), u"x86_64"_s, false});
    types.insert(u"m4.large"_s, {2, Mebibytes::fromGibibytes(8), u"x86_64"_s, false});
}

QStringList Region::zones() const
{
    return {name + u'a', name + u'b', name + u'c'};
}

Thing Region::newThing(const QString &prefix, Tags tags)
{
    return {
        prefix + u"%1"_s.arg(++m_lastId, 17, 16, QChar(u'0')), std::move(tags), scheduler.now()};
}

IpAddress Region::newPublicAddress()
{
    // 198.18.0.0/15 is for tests (RFC 2544), and large enough never to give one twice.
    return IpAddress::parse(u"198.18.0.0")->advanced(++m_publicAddresses);
}

bool Region::isFree(const Subnet &subnet, const IpAddress &address) const
{
    return address >= subnet.cidr.network().advanced(4) && address < subnet.cidr.lastAddress()
        && std::ranges::none_of(
            cards,
            [&](const Card &card) { return card.subnet == subnet.id && card.address == address; });
}

std::optional<IpAddress> Region::freeAddress(const Subnet &subnet) const
{
    for (const IpAddress &address : habits.favouriteAddresses) {
        if (isFree(subnet, address)) {
            return address;
        }
    }
    for (IpAddress at = subnet.cidr.network(); at < subnet.cidr.lastAddress();
        at = at.advanced(1)) {
        if (isFree(subnet, at)) {
            return at;
        }
    }
    return std::nullopt;
}

bool Region::knows(const Thing &thing) const
{
    return scheduler.now() >= thing.madeAt + habits.inconsistency;
}

QMap<QString, Thing *> Region::everything()
{
    QMap<QString, Thing *> all;
    const auto add = [&](auto &things, const QString &kind = {}) {
        const QString head = u"arn:aws:ec2:%1:%2:%3/"_s.arg(name, account, kind);
        for (Thing &thing : things) {
            all.insert(kind.isEmpty() ? thing.id : head + thing.id, &thing);
        }
    };
    add(vpcs, u"vpc"_s);
    add(subnets, u"subnet"_s);
    add(gateways, u"internet-gateway"_s);
    add(routeTables, u"route-table"_s);
    add(groups, u"security-group"_s);
    add(cards, u"network-interface"_s);
    add(volumes, u"volume"_s);
    add(instances, u"instance"_s);
    add(balancers);
    add(targetGroups);
    add(listeners);
    return all;
}

} // namespace castello::lab::ec2
