// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/error.h"

#include <QByteArray>
#include <QString>

/// Flux's own objects, one release in one file, as it lies in the workloads repository.

namespace castello {

/// The name that `flux bootstrap` gives the file.
inline constexpr QLatin1StringView kFluxManifestName {"gotk-components.yaml"};

/// The file for the `install.yaml` of a release: says its version at the top, as `flux bootstrap`
/// does. Errors: InvalidInput when it is something else, for example a proxy's page.
[[nodiscard]] Result<QByteArray> fluxManifestFile(
    const QString &version, const QByteArray &installManifest);

/// Such a file with its controllers named below its version, as `flux bootstrap` does. Renovate
/// makes the next version with these, and else without those that follow images.
[[nodiscard]] QByteArray withControllersNamed(QByteArray file);

/// The version that such a file names, with `v`; empty when it names none.
[[nodiscard]] QString versionOfFluxManifest(const QByteArray &file);

} // namespace castello
