// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/generate/flux/fluxobjects.h"

namespace castello {

/// A Kustomization of the castle, and what its folder holds.
struct FluxPart : FluxKustomization
{
    QString file; ///< in the repository, with the objects; empty = its folder is for people
    QList<YamlValue> objects;
    Chart chart; ///< what it installs; without a name where it installs nothing

    /// Else it stands among the apps.
    [[nodiscard]] bool isInfrastructure() const { return name.startsWith(u"infra-"); }
};

/// Flux can open encrypted files only where the cluster was given a key of its own.
[[nodiscard]] bool decrypts(const Castle &castle);

/// The parts that Flux brings about, each after those that it needs; the root is not among them.
/// Errors: as fluxComponents.
[[nodiscard]] Result<QList<FluxPart>> fluxParts(const Castle &castle);

} // namespace castello
