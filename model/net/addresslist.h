// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/net/addressrange.h"

#include <QList>

namespace castello {

/// Addresses in a given order, written as ranges with commas between them:
/// `192.168.1.151-192.168.1.154, 192.168.1.180-192.168.1.184`.
class AddressList
{
public:
    AddressList() = default;
    AddressList(const AddressRange &range) { append(range); }

    /// Errors: as AddressRange::parse.
    [[nodiscard]] static Result<AddressList> parse(QStringView text);

    [[nodiscard]] const QList<AddressRange> &ranges() const { return m_ranges; }
    /// At most the largest quint64.
    [[nodiscard]] quint64 size() const;
    /// The address at a position counted from 0; nothing beyond the end.
    [[nodiscard]] std::optional<IpAddress> at(quint64 index) const;
    /// The inverse of at.
    [[nodiscard]] std::optional<quint64> indexOf(const IpAddress &address) const;
    [[nodiscard]] bool contains(const IpAddress &address) const
    {
        return indexOf(address).has_value();
    }
    [[nodiscard]] QString toString() const;

    /// Extends the last range if the new one follows it directly.
    void append(const AddressRange &range);

    friend bool operator==(const AddressList &, const AddressList &) = default;

private:
    QList<AddressRange> m_ranges;
};

} // namespace castello
