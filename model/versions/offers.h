// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"

namespace castello {

/// A newer release of something that a castle uses.
struct VersionOffer
{
    QString key; ///< in the castle's `versions`
    QString title;
    QString locked;
    QString offered;
    friend bool operator==(const VersionOffer &, const VersionOffer &) = default;
};

/// For each product the newest release of the catalogue that one deploy can reach. Talos and
/// Kubernetes go together if both offers are taken, and Talos's also by itself.
/// `published`: releases of Talos that an Image Factory lists; they renew the catalogue's patch
/// releases, but for those with a known fault.
[[nodiscard]] QList<VersionOffer> versionOffers(
    const Castle &castle, const QStringList &published = {});

/// The newest of those releases, if its minor version is one that this Castello does not know; else
/// empty.
[[nodiscard]] QString newerThanCatalogue(const QStringList &published);

} // namespace castello
