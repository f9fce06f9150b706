// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"
#include "model/generate/flux/fluxparts.h"
#include "model/generate/generatedfile.h"

namespace castello {

struct FluxOptions
{
    /// The pinned release's objects (fluxmanifest.h), which the tree holds as gotk-components.yaml.
    /// That is listed also where this is empty: else Flux would prune itself, and `flux bootstrap`
    /// install nothing. Source: flux2 2.9, ReconcileComponents.
    QByteArray components;
    bool configuresRenovate = true; ///< not where people have a configuration of their own
    /// The SOPS file of each application with secrets. Only a deploy has them.
    QMap<QString, QByteArray> appSecrets {};
    QMap<QString, QByteArray> chartLogins {}; ///< the same for charts with a login
    QMap<QString, QByteArray> imageLogins {}; ///< the same for private images, by path
};

/// Whether the castle's workloads come from Git.
[[nodiscard]] bool hasFlux(const Castle &castle);

/// Where in the workloads repository Flux starts from: `clusters/NAME`. Precondition: hasFlux.
[[nodiscard]] QString clusterFolder(const Castle &castle);

/// Where in the workloads repository Flux keeps what makes itself: `clusters/NAME/flux-system`.
/// Precondition: hasFlux.
[[nodiscard]] QString fluxSystemFolder(const Castle &castle);

/// gotk-components.yaml in there.
[[nodiscard]] QString fluxManifestPath(const Castle &castle);

/// What Flux is told first: its source and the Kustomization that leads to all others.
/// Precondition: hasFlux.
[[nodiscard]] QList<YamlValue> fluxSyncObjects(const Castle &castle);

/// The workloads repository as plain folders, laid out as `flux bootstrap` does: `clusters/NAME`
/// (what Flux starts from), `infrastructure/{controllers,configs}` (one folder and one
/// Kustomization each, so that one failing component does not hold up the others), `apps` (empty,
/// for a person to fill). Never holds a secret in plaintext. Empty when the castle has no workloads
/// repository or locks no Flux version. Precondition: the castle validates without errors. Errors:
/// InvalidInput (a remote that Flux refuses; a component without a locked version).
[[nodiscard]] Result<QList<GeneratedFile>> generateFlux(
    const Castle &castle, const FluxOptions &options = {});

} // namespace castello
