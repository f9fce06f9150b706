// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"
#include "model/generate/generatedfile.h"
#include "model/generate/talos/talossettings.h"
#include "model/secrets/secretsbundle.h"

#include <span>

namespace castello {

struct GeneratorInput
{
    Castle castle;
    SecretsBundle secrets; ///< placeholders in a preview
    CertificateAndKey talosAdmin; ///< the same
    QStringList extraSans {}; ///< as TalosOptions::extraSans
    RegistryLogins logins {}; ///< placeholders in a preview
    QByteArray fluxManifest {}; ///< as FluxOptions::components; none in a preview
};

/// What fills one folder of `castello generate`, and of the preview.
struct Generator
{
    QLatin1StringView folder; ///< its own, with `/` at the end
    /// Pure. The preview hands it castles with errors too: it leaves out what it cannot make, or
    /// fails.
    Result<QList<GeneratedFile>> (*generate)(const GeneratorInput &);
};

inline constexpr QLatin1StringView kInfrastructureFolder {"infrastructure/"};
inline constexpr QLatin1StringView kWorkloadsFolder {"workloads/"};
inline constexpr QLatin1StringView kSitesFolder {"sites/"};

/// The one list of them.
[[nodiscard]] std::span<const Generator> generators();

} // namespace castello
