// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/versions/offers.h"

#include "model/versions/locks.h"

#include <QRegularExpression>

namespace castello {

namespace {

bool takes(const Release &release, QStringView kubernetes)
{
    return release.kubernetes.contains(minorVersion(kubernetes).value_or(0));
}

bool isFinalRelease(const QString &version)
{
    static const QRegularExpression form(QStringLiteral(R"(\Av\d{1,3}\.\d{1,3}\.\d{1,3}\z)"));
    return form.match(version).hasMatch();
}

QList<Release> releasesOf(Product product, const QStringList &published)
{
    const ProductVersions &known = catalogue(product);
    QStringList circumstances;
    std::ranges::transform(known.advisories, std::back_inserter(circumstances), &Advisory::with);
    QList<Release> releases = known.releases;
    for (const QString &version : product == Product::Talos ? published : QStringList()) {
        for (Release &release : releases) {
            if (isFinalRelease(version)
                && version.section(u'.', 0, 1) == release.version.section(u'.', 0, 1)
                && isOlderVersion(release.version, version)
                && known.advisoriesOf(version, circumstances).isEmpty()) {
                release.version = version;
            }
        }
    }
    return releases;
}

/// The locked one when there is no newer.
template <class Fits>
QString newestThat(const QList<Release> &releases, QString locked, Fits fits)
{
    QString newest = std::move(locked);
    for (const Release &release : releases) {
        if (isOlderVersion(newest, release.version) && fits(release)) {
            newest = release.version;
        }
    }
    return newest;
}

} // namespace

QList<VersionOffer> versionOffers(const Castle &castle, const QStringList &published)
{
    QList<VersionOffer> offers;
    const auto offer = [&](Product which, const QString &locked, auto fits) {
        const QString newest = newestThat(releasesOf(which, published), locked, fits);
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

QString newerThanCatalogue(const QStringList &published)
{
    const ProductVersions &known = catalogue(Product::Talos);
    QString newest = known.releases.last().version;
    for (const QString &version : published) {
        if (isFinalRelease(version) && isOlderVersion(newest, version)) {
            newest = version;
        }
    }
    return known.findRelease(newest) ? QString() : newest;
}

} // namespace castello
