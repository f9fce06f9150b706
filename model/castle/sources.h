// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QMap>
#include <QString>

namespace castello {

/// Where a castle takes things from in the place of the internet. Container images:
/// ClusterSettings::registryMirrors.
struct Sources
{
    bool isOffline
        = false; ///< machines ask no discovery service, and no registry behind its mirror
    QString imageFactory; ///< URL; empty = the public one
    QString fluxReleases; ///< URL below which `VERSION/install.yaml` lies; empty = GitHub
    QMap<QString, QString> charts; ///< name → Helm repository, or oci:// of the chart
    QMap<QString, QString> authorities; ///< `HOST[:PORT]` → PEM, or its base64 alone
    QMap<QString, QString> credentials; ///< `HOST[:PORT]` of a registry → key store's entry

    /// PEM; empty = the system's authorities.
    [[nodiscard]] QByteArray authorityAt(const QString &url) const;

    friend bool operator==(const Sources &, const Sources &) = default;
};

/// Entries with the login of a registry begin so: a castle can put no other secret into its
/// machines.
inline constexpr QLatin1StringView kRegistryEntryPrefix {"registry"};

/// `HOST[:PORT]`, as registries are named.
[[nodiscard]] QString serverOf(const QString &url);

/// Of PEM, also on one line, or of its base64 alone. Empty when it has not the form of
/// certificates.
[[nodiscard]] QByteArray certificatesAsPem(const QString &text);

} // namespace castello
