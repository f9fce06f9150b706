// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/versions/talosrelease.h"

#include <QMap>
#include <QStringList>

namespace castello {

enum class Product {
    Talos,
    Kubernetes,
    Flux,
    Longhorn,
    Cilium,
    MetalLb,
    Traefik,
    CertManager,
    MetricsServer,
    Monitoring,
    GatewayApi,
    SnapshotController,
    Hugo,
    Nginx,
};

struct Release
{
    QString version;
    KubernetesRange kubernetes;
};

/// A known fault of some releases.
struct Advisory
{
    QString from; ///< empty = in all before `fixed`
    QString fixed;
    QString with; ///< the circumstance in which it shows
    bool isFatal = false;
    QString source;
    QMap<QString, QString> reasons; ///< by language
};

/// What `resources/versions.yaml` says of one product.
struct ProductVersions
{
    QString key; ///< there, and in a castle's `versions`
    QString title;
    QString usual;
    QString assumed; ///< of a castle that names none; empty = it must
    QList<Release> releases; ///< one for each minor version, upwards
    QMap<QString, QString> features;
    QList<Advisory> advisories;

    /// The one of the same minor version.
    [[nodiscard]] std::optional<Release> findRelease(QStringView version) const;
    [[nodiscard]] bool hasFeature(QStringView version, const QString &feature) const;
    /// The releases to install one after the other, up or down, so that no minor version is
    /// skipped; `to` is the last.
    [[nodiscard]] QStringList path(QStringView from, const QString &to) const;
    [[nodiscard]] QList<Advisory> advisoriesOf(
        QStringView version, const QStringList &circumstances) const;
    /// Translated: `Talos v1.13.8: after an upgrade … (siderolabs/extensions#1182)`.
    [[nodiscard]] QString describe(const QString &version, const Advisory &advisory) const;
    /// The nearest release without that fault.
    [[nodiscard]] QString cureOf(const Advisory &advisory) const;
};

[[nodiscard]] const ProductVersions &catalogue(Product product);

/// What to offer for a key of a castle's `versions` beside that Talos: the usual one, then
/// downwards.
[[nodiscard]] QStringList suggestedVersions(QStringView key, QStringView talos);

/// With or without `v`; what follows a `-` or `+` does not count.
[[nodiscard]] bool isOlderVersion(QStringView version, QStringView other);

} // namespace castello
