// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/versions/offers.h"

#include "model/versions/locks.h"

namespace castello {

namespace {

bool takes(const Release &release, QStringView kubernetes)
{
    return release.kubernetes.contains(minorVersion(kubernetes).value_or(0));
}

/// The locked one when there is no newer.
template <class Fits>
QString newestThat(Product product, QString locked, Fits fits)
{
    QString newest = std::move(locked);
    for (const Release &release : catalogue(product).releases) {
        if (isOlderVersion(newest, release.version) && fits(release)) {
            newest = release.version;
        }
    }
    return newest;
}

} // namespace

QList<VersionOffer> versionOffers(const Castle &castle)
{
    QList<VersionOffer> offers;
    const auto offer = [&](Product which, const QString &locked, auto fits) {
        const QString newest = newestThat(which, locked, fits);
        if (!locked.isEmpty() && newest != locked) {
            offers.append({catalogue(which).key, catalogue(which).title, locked, newest});
        }
        return newest;
    };
    const QString &kubernetes = castle.versions.kubernetes;
    const QString talos = offer(Product::Talos, castle.versions.talos, [&](const Release &it) {
        return takes(it, kubernetes);
    });
    const auto host = catalogue(Product::Talos).findRelease(talos);
    offer(Product::Kubernetes, kubernetes, [&](const Release &it) {
        return host && takes(*host, it.version);
    });
    offer(Product::Flux, castle.versions.flux, [&](const Release &it) {
        return takes(it, kubernetes);
    });
    for (const Product which : kComponentProducts) {
        const QString locked = isUsed(castle, which) ? versionOf(castle, which) : QString();
        const bool isStepwise = which == Product::Longhorn || which == Product::Cilium;
        offer(which, locked, [&](const Release &it) {
            return takes(it, kubernetes)
                && (!isStepwise || catalogue(which).path(locked, it.version).size() == 1);
        });
    }
    return offers;
}

} // namespace castello
