// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/doctor/fluxunits.h"

#include <optional>

namespace castello {

/// Who uses what another brings, judged by the words in their manifests and values. In doubt it
/// does.
class FluxNeeds
{
public:
    explicit FluxNeeds(const QList<FluxUnit> &units);

    /// Its own words say so.
    [[nodiscard]] bool names(qsizetype user, qsizetype provider) const;
    /// That, or it cannot be ruled out.
    [[nodiscard]] bool mayNeed(qsizetype user, qsizetype provider) const;
    /// Whether all that it brings is known here.
    [[nodiscard]] bool isUnderstood(qsizetype provider) const
    {
        return m_offers.at(provider).has_value();
    }

private:
    const QList<FluxUnit> &m_units;
    QList<QByteArray> m_texts; ///< in small letters
    QList<std::optional<QByteArrayList>> m_offers; ///< words; nothing = not understood
};

} // namespace castello
