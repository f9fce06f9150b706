// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/doctor/fluxneeds.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QByteArray textOf(const FluxUnit &unit)
{
    QJsonObject spec = unit.manifest.object[u"spec"].toObject();
    spec.remove(u"dependsOn");
    spec.remove(u"path");
    QJsonArray all {spec, unit.space, unit.chart ? unit.chart->uses : QString()};
    for (const Manifest &manifest : unit.content.manifests) {
        // Releases and Kustomizations speak for themselves.
        const bool isUnit = groupOf(manifest).endsWith(u".fluxcd.io")
            && (manifest.object[u"kind"] == "HelmRelease"_L1
                || manifest.object[u"kind"] == "Kustomization"_L1);
        all.append(
            isUnit ? manifest.object[u"metadata"][u"namespace"] : QJsonValue(manifest.object));
    }
    return QJsonDocument(all).toJson(QJsonDocument::Compact).toLower();
}

/// What the objects of a definition serve is what its chart serves: a pool, an issuer.
const KnownChart *chartOfGroup(const QString &group, const QList<FluxUnit> &units)
{
    const auto found = std::ranges::find_if(units, [&group](const FluxUnit &unit) {
        return unit.chart && unit.chart->groups.contains(group);
    });
    return found == units.cend() ? nullptr : found->chart;
}

std::optional<QByteArrayList> offersOf(const FluxUnit &unit, const QList<FluxUnit> &units)
{
    QByteArrayList words;
    const auto add = [&words](const KnownChart *chart) {
        for (const QString &word : chart ? chart->words : QStringList()) {
            words.append(word.toUtf8());
        }
        return chart && !chart->isPodNetwork();
    };
    if (unit.isOpaque && !add(unit.chart)) {
        return std::nullopt;
    }
    for (const Manifest &manifest : unit.content.manifests) {
        const QString kind = manifest.object[u"kind"].toString();
        const QString group = groupOf(manifest);
        if (kind == u"Namespace" || kind == u"Secret" || kind == u"ConfigMap"
            || group == u"source.toolkit.fluxcd.io") {
            words.append('"' + manifest.object[u"metadata"][u"name"].toString().toUtf8() + '"');
        } else if (!group.endsWith(u".fluxcd.io") && !add(chartOfGroup(group, units))) {
            return std::nullopt;
        }
    }
    return words;
}

} // namespace

FluxNeeds::FluxNeeds(const QList<FluxUnit> &units)
    : m_units(units)
{
    for (const FluxUnit &unit : units) {
        m_texts.append(textOf(unit));
        m_offers.append(offersOf(unit, units));
    }
    // Who waits for a Kustomization means what that brings, also where it does not wait for it.
    for (qsizetype i = units.size() - 1; i > 0; --i) {
        auto &above = m_offers[units.at(i).parent];
        if (above && m_offers.at(i)) {
            *above += *m_offers.at(i);
        } else {
            above.reset();
        }
    }
}

bool FluxNeeds::names(qsizetype user, qsizetype provider) const
{
    const QByteArray &text = m_texts.at(user);
    return std::ranges::any_of(m_offers.at(provider).value_or(QByteArrayList()),
        [&text](const QByteArray &word) { return text.contains(word); });
}

bool FluxNeeds::mayNeed(qsizetype user, qsizetype provider) const
{
    if (!isUnderstood(provider) || names(user, provider)) {
        return true;
    }
    // A chart that is not known may claim a volume or order a certificate unasked; an Ingress it
    // makes only where its values say so.
    const KnownChart *chart = m_units.at(provider).chart;
    return m_units.at(user).isOpaque && !m_units.at(user).chart && chart && !chart->isIngress();
}

} // namespace castello
