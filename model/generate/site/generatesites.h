// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"
#include "model/generate/generatedfile.h"

namespace castello {

/// What the repositories of applications that follow a branch need so that each push makes an image
/// which Flux finds: a workflow for GitHub Actions, and a Containerfile and an nginx
/// configuration for a Hugo site. A folder each, named like the application. None where no
/// application follows a branch.
[[nodiscard]] QList<GeneratedFile> generateSites(const Castle &castle);

} // namespace castello
