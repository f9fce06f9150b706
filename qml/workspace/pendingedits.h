// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/workspace/livestate.h"

namespace castello {

/// An edit of one item that the cluster does not have yet.
struct PendingEdit
{
    ItemState state = ItemState::Changing; ///< Planned, Changing or Leaving
    QString name;
    QString change {}; ///< “replicas 2 → 3”, if it is a single short value
    friend bool operator==(const PendingEdit &, const PendingEdit &) = default;
};

/// By path of the item; the empty path stands for settings of the whole cluster. It needs no plan.
/// Empty while nothing is deployed, and during a run.
[[nodiscard]] QMap<QString, PendingEdit> pendingEdits(const Castle &castle, const LiveState &live);

/// “+ worker-5   ~ blog”; only the first few are named. Translated.
[[nodiscard]] QString summaryOf(const QMap<QString, PendingEdit> &edits);

} // namespace castello
