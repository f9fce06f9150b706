// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/versions/catalogue.h"

#include "model/yaml/yamljson.h"
#include "model/yaml/yamlreader.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonObject>
#include <QLocale>
#include <QVersionNumber>

#include <algorithm>
#include <array>
#include <limits>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr int kMostMinorsApart = 100; ///< more is a typing error

QVersionNumber numberOf(QStringView version)
{
    return QVersionNumber::fromString(version.startsWith(u'v') ? version.sliced(1) : version);
}

ProductVersions readProduct(const QJsonObject &all, const QString &key)
{
    const QJsonValue entry = all[key];
    ProductVersions product {key,
        entry[u"title"].toString(),
        entry[u"usual"].toString(),
        entry[u"assumed"].toString(),
        {},
        {},
        {}};
    for (const QString &version : entry[u"releases"].toObject().keys()) {
        const QJsonValue range = entry[u"releases"][version];
        product.releases.append(
            {version, {range[0].toInt(), range[1].toInt(std::numeric_limits<int>::max())}});
    }
    std::ranges::sort(product.releases, isOlderVersion, &Release::version);
    for (const QString &feature : entry[u"features"].toObject().keys()) {
        product.features.insert(feature, entry[u"features"][feature].toString());
    }
    for (const QJsonValue fault : entry[u"advisories"].toArray()) {
        product.advisories.append({fault[u"from"].toString(),
            fault[u"fixed"].toString(),
            fault[u"with"].toString(),
            fault[u"fatal"].toBool(),
            fault[u"source"].toString(),
            {{u"en"_s, fault[u"en"].toString()}, {u"it"_s, fault[u"it"].toString()}}});
    }
    return product;
}

/// In the order of Product.
const QList<ProductVersions> &products()
{
    static const QList<ProductVersions> list = [] {
        QFile file(u":/versions.yaml"_s);
        const QByteArray text = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
        const QJsonObject all = toJson(readYaml(text).value()).toObject();
        QList<ProductVersions> read;
        const QString keys = u"talos kubernetes flux longhorn cilium metallb traefik certManager "
                             "metricsServer monitoring gatewayApi snapshotController hugo nginx"_s;
        for (const QString &key : keys.split(u' ')) {
            read.append(readProduct(all, key));
        }
        return read;
    }();
    return list;
}

} // namespace

const ProductVersions &catalogue(Product product)
{
    return products().at(qsizetype(product));
}

bool isOlderVersion(QStringView version, QStringView other)
{
    return numberOf(version) < numberOf(other);
}

std::optional<Release> ProductVersions::findRelease(QStringView version) const
{
    const QVersionNumber number = numberOf(version);
    const QVersionNumber minor(number.majorVersion(), number.minorVersion());
    const auto found = std::ranges::find_if(releases,
        [&minor](const Release &release) { return minor.isPrefixOf(numberOf(release.version)); });
    return found == releases.cend() ? std::nullopt : std::optional(*found);
}

bool ProductVersions::hasFeature(QStringView version, const QString &feature) const
{
    return features.contains(feature) && !isOlderVersion(version, features.value(feature));
}

QStringList ProductVersions::path(QStringView from, const QString &to) const
{
    const QVersionNumber begin = numberOf(from);
    const QVersionNumber end = numberOf(to);
    const int distance = end.minorVersion() - begin.minorVersion();
    if (begin.isNull() || begin.majorVersion() != end.majorVersion()
        || std::abs(distance) > kMostMinorsApart) {
        return {to};
    }
    QStringList steps;
    for (int i = 1; i < std::abs(distance); ++i) {
        const QString first = u"%1.%2.0"_s.arg(to.section(u'.', 0, 0))
                                  .arg(begin.minorVersion() + (distance > 0 ? i : -i));
        steps.append(findRelease(first).value_or(Release {first, {}}).version);
    }
    return steps << to;
}

QList<Advisory> ProductVersions::advisoriesOf(
    QStringView version, const QStringList &circumstances) const
{
    QList<Advisory> found = advisories;
    found.removeIf([&](const Advisory &advisory) {
        return !circumstances.contains(advisory.with) || numberOf(version).isNull()
            || isOlderVersion(version, advisory.from) || !isOlderVersion(version, advisory.fixed);
    });
    return found;
}

QString ProductVersions::describe(const QString &version, const Advisory &advisory) const
{
    const QString reason = advisory.reasons.value(
        QLocale().name().section(u'_', 0, 0), advisory.reasons.value(u"en"_s));
    return u"%1 %2: %3 (%4)"_s.arg(title, version, reason, advisory.source);
}

QString ProductVersions::cureOf(const Advisory &advisory) const
{
    return findRelease(advisory.fixed).value_or(Release {advisory.fixed, {}}).version;
}

QStringList suggestedVersions(QStringView key, QStringView talos)
{
    const auto product = std::ranges::find_if(
        products(), [key](const ProductVersions &it) { return it.key == key; });
    if (product == products().cend()) {
        return {};
    }
    QStringList versions {product->usual};
    for (const Release &release : product->releases) {
        versions.insert(1, release.version);
    }
    versions.removeDuplicates();
    if (const auto host = catalogue(Product::Talos).findRelease(talos);
        host && key == u"kubernetes") {
        versions.removeIf([&host](const QString &version) {
            return !host->kubernetes.contains(numberOf(version).minorVersion());
        });
    }
    return versions;
}

} // namespace castello
