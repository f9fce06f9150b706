// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/edit/freeplaces.h"

#include "model/castle/addressuse.h"
#include "model/castle/foreignaddresses.h"

#include <algorithm>
#include <ranges>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Where routers seldom hand out addresses, when the castle does not say where they do.
constexpr int kUsualStart = 150;
constexpr quint64 kUsualNetworkSize = 256;
constexpr int kLeastSpare = 2; ///< addresses of a new range, beyond those that machines need

AddressRange rangeFrom(const IpAddress &first, quint64 count)
{
    const QString text = u"%1-%2"_s.arg(first.toString(), first.advanced(count - 1).toString());
    return AddressRange::parse(text).value_or(AddressRange());
}

AddressRange wholeOf(const Cidr &cidr)
{
    return AddressRange::parse(
        u"%1-%2"_s.arg(cidr.network().toString(), cidr.lastAddress().toString()))
        .value_or(AddressRange());
}

/// What the castle itself takes, and its networks.
QList<AddressRange> usedIn(const Castle &castle, const QString &network)
{
    QList<AddressRange> used;
    for (const AddressUse &use : addressUses(castle)) {
        if (use.network == network) {
            used.append(use.range);
        }
    }
    return used;
}

/// Addresses that machines must leave to others.
QList<IpAddress> foreignIn(const Castle &castle, const QString &key)
{
    const Network network = castle.networks.value(key);
    QList<IpAddress> addresses;
    if (network.ipv6Gateway) {
        addresses.append(*network.ipv6Gateway);
    }
    for (const ForeignAddress &foreign : foreignAddresses(castle)) {
        addresses.append(foreign.address);
    }
    QList<IpAddress> places;
    for (const IpAddress &address : std::as_const(addresses)) {
        if (const auto place = placeInNetwork(network, address)) {
            places.append(*place);
        }
    }
    return places;
}

QList<AddressRange> takenIn(const Castle &castle, const QString &network)
{
    QList<AddressRange> taken = usedIn(castle, network);
    for (const IpAddress &foreign : foreignIn(castle, network)) {
        taken.append(singleAddress(foreign));
    }
    std::ranges::sort(taken, {}, [](const AddressRange &range) { return range.first(); });
    return taken;
}

/// Free addresses in a row.
struct Gap
{
    IpAddress first;
    quint64 size = 0;
};

void addGap(const IpAddress &first, const IpAddress &last, QList<Gap> &gaps)
{
    const auto range = AddressRange::parse(u"%1-%2"_s.arg(first.toString(), last.toString()));
    gaps.append({first, range ? range->size() : 0});
}

/// What is free in the network, upwards.
QList<Gap> gapsIn(const Cidr &cidr, const QList<AddressRange> &taken)
{
    QList<Gap> gaps;
    IpAddress next = cidr.network();
    for (const AddressRange &range : taken) {
        if (next < range.first()) {
            addGap(next, range.first(), gaps);
            --gaps.last().size; // up to the range, not into it
        }
        if (range.last() == cidr.lastAddress()) {
            return gaps;
        }
        next = std::max(next, range.last().advanced(1));
    }
    addGap(next, cidr.lastAddress(), gaps);
    return gaps;
}

/// From where on addresses are ours rather than the router's.
IpAddress preferredStart(const Network &network)
{
    if (network.dhcpRange && network.cidr.contains(network.dhcpRange->last())) {
        return network.dhcpRange->last().advanced(1);
    }
    const bool isUsual = wholeOf(network.cidr).size() >= kUsualNetworkSize;
    return network.cidr.network().advanced(isUsual ? kUsualStart : 0);
}

/// The gaps in the order in which they should be used: a gap around the start is cut there.
QList<Gap> preferredGaps(const Network &network, const QList<Gap> &gaps)
{
    const IpAddress start = preferredStart(network);
    QList<Gap> above;
    QList<Gap> below;
    for (const Gap &gap : gaps) {
        const AddressRange range = rangeFrom(gap.first, gap.size);
        if (gap.first < start && range.contains(start)) {
            const quint64 cut = rangeFrom(gap.first, gap.size).size()
                - AddressRange::parse(u"%1-%2"_s.arg(start.toString(), range.last().toString()))
                      .value_or(AddressRange())
                      .size();
            below.append({gap.first, cut});
            above.append({start, gap.size - cut});
        } else {
            (gap.first < start ? below : above).append(gap);
        }
    }
    return above + below;
}

/// The first gap that is large enough, else the largest one.
std::optional<Gap> bestGap(const QList<Gap> &gaps, int wanted, int needed)
{
    const auto enough = std::ranges::find_if(
        gaps, [wanted](const Gap &gap) { return gap.size >= quint64(wanted); });
    const auto it = enough != gaps.end() ? enough : std::ranges::max_element(gaps, {}, &Gap::size);
    const bool isFound = it != gaps.end() && it->size >= quint64(std::max(needed, 1));
    return isFound ? std::optional(*it) : std::nullopt;
}

QList<Gap> gapsOf(const Castle &castle, const QString &key)
{
    const auto network = castle.networks.constFind(key);
    if (network == castle.networks.cend()) {
        return {};
    }
    return preferredGaps(*network, gapsIn(network->cidr, takenIn(castle, key)));
}

} // namespace

QString freeName(const QString &base, const QStringList &taken)
{
    QString name = base;
    for (int number = 2; taken.contains(name); ++number) {
        name = base + QString::number(number);
    }
    return name;
}

std::optional<IpAddress> freeAddress(const Castle &castle, const QString &network)
{
    const auto gap = bestGap(gapsOf(castle, network), 1, 1);
    return gap ? std::optional(gap->first) : std::nullopt;
}

std::optional<AddressRange> freeRange(
    const Castle &castle, const QString &network, int wanted, int needed)
{
    if (castle.cluster.endpoint == Endpoint()) {
        Castle withEndpoint = castle;
        withEndpoint.cluster.endpoint.vip = freeAddress(castle, network);
        if (withEndpoint.cluster.endpoint.vip) {
            return freeRange(withEndpoint, network, wanted, needed);
        }
    }
    const auto gap = bestGap(gapsOf(castle, network), wanted, needed);
    return gap ? std::optional(rangeFrom(gap->first, std::min(gap->size, quint64(wanted))))
               : std::nullopt;
}

std::optional<AddressRange> lastFreeRange(
    const Castle &castle, const QString &network, int wanted, int needed)
{
    QList<Gap> gaps = gapsOf(castle, network);
    std::ranges::sort(gaps, std::greater(), &Gap::first);
    const auto gap = bestGap(gaps, wanted, needed);
    if (!gap) {
        return {};
    }
    const quint64 count = std::min(gap->size, quint64(wanted));
    return rangeFrom(gap->first.advanced(gap->size - count), count);
}

bool hasAddressesFor(const Castle &castle, const Group &group, const QString &network, int count)
{
    const auto isGivenToMachine = [&](const IpAddress &foreign) {
        const auto ordinal = ordinalAt(group, network, foreign);
        return ordinal && *ordinal <= count;
    };
    return group.addresses.value(network).size() >= quint64(count)
        && std::ranges::none_of(foreignIn(castle, network), isGivenToMachine);
}

std::optional<AddressList> fittedAddresses(
    const Castle &castle, const Group &group, const QString &network, int pinned)
{
    if (!castle.networks.contains(network)) {
        return std::nullopt;
    }
    // In this copy, the group takes only the addresses that have been chosen so far.
    Castle chosen = castle;
    AddressList &own = std::ranges::find(chosen.groups, group.key, &Group::key)->addresses[network];
    own = {};
    const Cidr cidr = castle.networks.value(network).cidr;
    const QList<AddressRange> taken = takenIn(chosen, network);
    const auto isFree = [&](const std::optional<IpAddress> &address) {
        return address && cidr.contains(*address) && !own.contains(*address)
            && std::ranges::none_of(
                taken, [&](const AddressRange &it) { return it.contains(*address); });
    };
    const AddressList old = group.addresses.value(network);
    const QList<IpAddress> servers = foreignIn(castle, network);
    const int count = std::max(group.count, 1);
    QList<std::optional<IpAddress>> addresses; // by ordinal - 1, with the spare ones
    for (int i = 0; i < count || (i < kMaximumGroupCount && isFree(old.at(quint64(i)))); ++i) {
        const auto address = old.at(quint64(i));
        const bool isLeftToServer
            = address && group.overrides.value(i + 1).absent && servers.contains(*address);
        addresses.append(i < pinned || isLeftToServer || isFree(address) ? address : std::nullopt);
        if (addresses.last()) {
            own.append(singleAddress(*address));
        }
    }
    AddressList fitted;
    for (qsizetype i = 0; i < addresses.size(); ++i) {
        if (!addresses.at(i) && i > 0 && isFree(addresses.at(i - 1)->advanced(1))) {
            addresses[i] = addresses.at(i - 1)->advanced(1);
            own.append(singleAddress(*addresses.at(i)));
        } else if (!addresses.at(i)) {
            const auto rest = addresses.sliced(i);
            const int missing = int(std::ranges::count(rest, std::optional<IpAddress>()));
            const int spare = missing == rest.size() ? std::max(count / 2, kLeastSpare) : 0;
            const auto range = freeRange(chosen, network, missing + spare, 1);
            if (!range) {
                return std::nullopt;
            }
            const qsizetype given = spare > 0 ? qsizetype(range->size()) : 1;
            addresses.resize(std::max(addresses.size(), i + given));
            for (qsizetype k = 0; k < given; ++k) {
                addresses[i + k] = range->at(quint64(k));
            }
            own.append(rangeFrom(range->first(), quint64(given)));
        }
        fitted.append(singleAddress(*addresses.at(i)));
    }
    return fitted;
}

Cidr freeNetwork(const Castle &castle)
{
    for (int third = 1; third < 255; ++third) {
        const Cidr cidr = Cidr::parse(u"192.168.%1.0/24"_s.arg(third)).value_or(Cidr());
        const auto meetsIt
            = [&cidr](const Network &network) { return network.cidr.overlaps(cidr); };
        if (!cidr.overlaps(castle.cluster.podSubnet) && !cidr.overlaps(castle.cluster.serviceSubnet)
            && std::ranges::none_of(castle.networks, meetsIt)) {
            return cidr;
        }
    }
    return Cidr::parse(u"172.16.0.0/24").value_or(Cidr());
}

} // namespace castello
