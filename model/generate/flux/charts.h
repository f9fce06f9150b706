// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"
#include "model/versions/catalogue.h"

namespace castello {

/// What a component of a castle is installed from.
struct Chart
{
    QString name; ///< of its release and its source
    QString url; ///< of a Helm repository, or oci:// of the chart itself; of Gateway API, Git's
    QString version;
    QByteArray authority {}; ///< of its server, PEM; empty = a public one
    bool isUsed = false;
    QString nameThere {}; ///< in a Helm repository
    QString versionKey {}; ///< where the castle locks it: `versions.traefik`

    [[nodiscard]] bool isOci() const { return url.startsWith(u"oci://"); }
};

/// All that Castello knows, by name, as this castle has or would have them.
[[nodiscard]] QMap<QString, Chart> chartsOf(const Castle &castle);

/// One of those.
[[nodiscard]] Chart chartOf(const Castle &castle, Product product);

/// One of the castle's `charts`.
[[nodiscard]] Chart chartOf(const Castle &castle, const QString &key);

} // namespace castello
