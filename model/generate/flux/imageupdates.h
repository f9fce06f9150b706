// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"
#include "model/yaml/yamlvalue.h"

/// Applications that follow a branch (App::follow): Flux finds the newest image in its registry and
/// commits its version into the workloads repository, from where it reaches the cluster as any
/// other change. Source: Flux's image-reflector and image-automation controllers 1.2.

namespace castello {

/// Whether Flux writes into the workloads repository, for which its key needs the right.
[[nodiscard]] bool followsImages(const Castle &castle);

/// An image without its version: `ghcr.io/tazlab/blog`.
[[nodiscard]] QString imageName(const QString &image);

/// The registry of an image; `docker.io` if it names none.
[[nodiscard]] QString registryOf(const QString &image);

/// nginx without root privileges, in this version.
[[nodiscard]] QString webServerImage(const QString &version);

/// What runs at first: the image of the castle, or a web server that is empty where that names no
/// version, because there may be none yet.
[[nodiscard]] QString firstImage(const App &app);

/// Marks the line of a manifest in which Flux is to write the version.
[[nodiscard]] QByteArray withImageMarker(
    QByteArray manifest, const QString &name, const QString &image);

/// What tells Flux so. None where no application follows a branch.
[[nodiscard]] QList<YamlValue> imageUpdateObjects(const Castle &castle);

} // namespace castello
