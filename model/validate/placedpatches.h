// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"

namespace castello {

/// A patch, and where the castle has it.
struct PlacedPatch
{
    TalosPatch patch;
    QStringList list; ///< its path in the castle
    qsizetype index = 0;

    [[nodiscard]] QStringList path() const { return list + QStringList {QString::number(index)}; }
};

[[nodiscard]] QList<PlacedPatch> placed(const QList<TalosPatch> &patches, const QStringList &owner);

/// Those of the cluster, the group and each of its machines.
[[nodiscard]] QList<PlacedPatch> patchesReaching(const Castle &castle, const Group &group);

} // namespace castello
