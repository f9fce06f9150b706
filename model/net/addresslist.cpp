// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/net/addresslist.h"

#include <QStringList>

#include <algorithm>
#include <limits>

namespace castello {

namespace {

quint64 saturatedSum(quint64 one, quint64 other)
{
    return one + std::min(other, std::numeric_limits<quint64>::max() - one);
}

} // namespace

Result<AddressList> AddressList::parse(QStringView text)
{
    AddressList list;
    for (const QStringView part : text.split(u',')) {
        const auto range = AddressRange::parse(part.size() == text.size() ? part : part.trimmed());
        if (!range) {
            return std::unexpected(range.error());
        }
        list.append(*range);
    }
    return list;
}

quint64 AddressList::size() const
{
    quint64 count = 0;
    for (const AddressRange &range : m_ranges) {
        count = saturatedSum(count, range.size());
    }
    return count;
}

std::optional<IpAddress> AddressList::at(quint64 index) const
{
    for (const AddressRange &range : m_ranges) {
        if (const auto address = range.at(index)) {
            return address;
        }
        index -= range.size();
    }
    return std::nullopt;
}

std::optional<quint64> AddressList::indexOf(const IpAddress &address) const
{
    quint64 before = 0;
    for (const AddressRange &range : m_ranges) {
        if (range.contains(address)) {
            return saturatedSum(before, AddressRange(range.first(), address).size() - 1);
        }
        before = saturatedSum(before, range.size());
    }
    return std::nullopt;
}

QString AddressList::toString() const
{
    QStringList texts;
    std::ranges::transform(m_ranges, std::back_inserter(texts), &AddressRange::toString);
    return texts.join(u", ");
}

void AddressList::append(const AddressRange &range)
{
    if (!m_ranges.isEmpty() && m_ranges.last().last() < range.first()
        && m_ranges.last().last().advanced(1) == range.first()) {
        m_ranges.last() = {m_ranges.last().first(), range.last()};
    } else {
        m_ranges.append(range);
    }
}

} // namespace castello
