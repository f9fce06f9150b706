// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/hcl/hclfunctions.h"
#include "model/net/cidr.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr int kAddressBits = 128; ///< IPv4 has the last 32 of them

int bitsOf(const IpAddress &address)
{
    return address.family() == IpAddress::Family::Ipv4 ? 32 : kAddressBits;
}

/// Terraform takes a prefix with host bits, too.
Cidr prefixOf(const HclValue &value)
{
    const QString text = hclText(value);
    const auto address = IpAddress::parse(text.section(u'/', 0, 0));
    bool isNumber = false;
    const int length = text.section(u'/', 1).toInt(&isNumber);
    requireOfHcl(address && isNumber && length >= 0 && length <= bitsOf(*address));
    return Cidr::around(*address, length);
}

/// The network's address with `number` in the `width` bits behind its prefix; a negative one counts
/// from the end.
IpAddress withNumber(const Cidr &network, qint64 number, int width)
{
    requireOfHcl(width >= 62 || (number < (qint64(1) << width) && -number <= (qint64(1) << width)));
    std::array<quint8, 16> bytes = network.network().bytes();
    const int end = kAddressBits - bitsOf(network.network()) + network.prefixLength() + width;
    for (int bit = 0; bit < width; ++bit) {
        const auto place = std::size_t(end - 1 - bit);
        if (((number >> std::min(bit, 63)) & 1) != 0) {
            bytes.at(place / 8) |= quint8(0x80U >> (place % 8));
        }
    }
    QStringList parts;
    const bool isIpv4 = network.network().family() == IpAddress::Family::Ipv4;
    for (std::size_t i = isIpv4 ? 12 : 0; i < bytes.size(); i += isIpv4 ? 1 : 2) {
        parts.append(isIpv4 ? QString::number(bytes.at(i))
                            : QString::number(bytes.at(i) * 256 + bytes.at(i + 1), 16));
    }
    return IpAddress::parse(parts.join(isIpv4 ? u'.' : u':')).value_or(IpAddress());
}

HclValue hostOfPrefix(const HclArguments &a)
{
    const Cidr network = prefixOf(a[0]);
    const int width = bitsOf(network.network()) - network.prefixLength();
    return HclValue(withNumber(network, hclInteger(a[1]), width).toString());
}

HclValue subnetOfPrefix(const HclArguments &a)
{
    const Cidr network = prefixOf(a[0]);
    const qint64 width = hclInteger(a[1]);
    requireOfHcl(width >= 0 && network.prefixLength() + width <= bitsOf(network.network())
        && hclInteger(a[2]) >= 0);
    return HclValue(Cidr::around(
        withNumber(network, hclInteger(a[2]), int(width)), network.prefixLength() + int(width))
            .toString());
}

HclValue maskOfPrefix(const HclArguments &a)
{
    const Cidr network = prefixOf(a[0]);
    requireOfHcl(network.network().family() == IpAddress::Family::Ipv4);
    return HclValue(withNumber(Cidr(), -1, network.prefixLength()).toString());
}

QList<double> numbersOf(const QList<HclValue> &values)
{
    requireOfHcl(!values.isEmpty());
    QList<double> numbers;
    std::ranges::transform(values, std::back_inserter(numbers), hclNumber);
    return numbers;
}

HclValue parsedInteger(const HclArguments &a)
{
    const qint64 base = hclInteger(a[1]);
    requireOfHcl(base >= 2 && base <= 36);
    bool isNumber = false;
    const qint64 number = hclText(a[0]).toLongLong(&isNumber, int(base));
    requireOfHcl(isNumber);
    return HclValue(double(number));
}

using A = const HclArguments &;

constexpr auto kNumberFunctions = std::to_array<HclFunction>({
    {u"abs", [](A a) { return HclValue(std::abs(hclNumber(a[0]))); }},
    {u"ceil", [](A a) { return HclValue(std::ceil(hclNumber(a[0]))); }},
    {u"cidrhost", hostOfPrefix},
    {u"cidrnetmask", maskOfPrefix},
    {u"cidrsubnet", subnetOfPrefix},
    {u"floor", [](A a) { return HclValue(std::floor(hclNumber(a[0]))); }},
    {u"max", [](A a) { return HclValue(std::ranges::max(numbersOf(a.all()))); }},
    {u"min", [](A a) { return HclValue(std::ranges::min(numbersOf(a.all()))); }},
    {u"parseint", parsedInteger},
    {u"pow", [](A a) { return HclValue(std::pow(hclNumber(a[0]), hclNumber(a[1]))); }},
    {u"sum",
        [](A a) {
            return HclValue(std::ranges::fold_left(numbersOf(hclItems(a[0])), 0.0, std::plus()));
        }},
    {u"tonumber", [](A a) { return a[0].isNull() ? a[0] : HclValue(hclNumber(a[0])); }},
});

} // namespace

std::span<const HclFunction> hclNumberFunctions()
{
    return kNumberFunctions;
}

} // namespace castello
