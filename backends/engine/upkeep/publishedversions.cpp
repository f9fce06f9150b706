// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/upkeep/publishedversions.h"

#include "backends/engine/core/filewriter.h"
#include "backends/engine/core/site.h"
#include "model/base/text.h"
#include "model/versions/offers.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {
constexpr auto kPublishedFile = "/talos-versions.txt"_L1;
}

QStringList publishedVersions(const QString &stateFolder)
{
    const QByteArray text = readIfThere(stateFolder + kPublishedFile).value_or(QByteArray());
    return QString::fromUtf8(text).split(u'\n', Qt::SkipEmptyParts);
}

Async<QStringList> renewPublishedVersions(SitePointer site, std::stop_token stop)
{
    CASTELLO_CO_TRY(versions, site->factory->versions(stop));
    co_return writeWhole(site->stateFolder + kPublishedFile, versions.join(u'\n').toUtf8())
        .transform([&versions] { return versions; });
}

QStringList offerLines(const Site &site, const QStringList &published)
{
    QStringList lines;
    for (const VersionOffer &offer : versionOffers(site.castle, published)) {
        lines << Text::tr("%1 %2 is available (versions.%3 is %4).")
                     .arg(offer.title, offer.offered, offer.key, offer.locked);
    }
    if (lines.isEmpty()) {
        lines << Text::tr("No newer versions were found.");
    }
    if (const QString newest = newerThanCatalogue(published); !newest.isEmpty()) {
        lines << Text::tr("Talos %1 is available, but requires a newer version of Castello.")
                     .arg(newest);
    }
    return lines;
}

} // namespace castello
