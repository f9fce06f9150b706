// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"

#include <QJsonObject>

namespace castello {

/// As ObservedGitOps::missing, by the inventories of the Kustomizations in flux-system. Of one that
/// is not ready only it itself can be missing: it says what else is.
[[nodiscard]] QStringList missingObjects(
    const Castle &castle, const QList<QJsonObject> &kustomizations);

} // namespace castello
