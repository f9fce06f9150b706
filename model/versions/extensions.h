// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

namespace castello {

/// An official Talos system extension, and what needs it.
struct KnownExtension
{
    QString name; ///< `siderolabs/i915`
    QStringList modules;
    QStringList services; ///< as an ExtensionServiceConfig names them
    QStringList charts;
    bool needsConfig = false; ///< its service waits for an ExtensionServiceConfig
};

/// The content of resources/extensions.yaml, by name.
[[nodiscard]] const QList<KnownExtension> &knownExtensions();
[[nodiscard]] QStringList knownExtensionNames();

/// The Image Factory's name for an extension, given its image or the name that a machine reports.
[[nodiscard]] QString officialExtensionName(const QString &reported);

} // namespace castello
