// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"

namespace castello {

/// What a component of a castle is installed from.
struct Chart
{
    QString name;
    QString url; ///< of a Helm repository, or oci:// of the chart itself
    QString version;
    QByteArray authority {}; ///< of its server, PEM; empty = a public one
    bool isUsed = false;

    [[nodiscard]] bool isOci() const { return url.startsWith(u"oci://"); }
};

/// All that Castello knows, by name, as this castle has or would have them.
[[nodiscard]] QMap<QString, Chart> chartsOf(const Castle &castle);

} // namespace castello
