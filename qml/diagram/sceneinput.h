// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/diagnostic.h"
#include "qml/workspace/canvaslayout.h"
#include "qml/workspace/livestate.h"

namespace castello {

/// What a scene is made of.
struct SceneInput
{
    const Castle &castle;
    const CanvasLayout &layout; ///< wins over the automatic layout
    const LiveState &live;
    const QList<Diagnostic> &diagnostics;
    bool hidesAddresses = false; ///< and the names of hosts, servers and repositories

    /// The text, or `instead` in a diagram for publishing.
    [[nodiscard]] QString unlessHidden(const QString &text, const QString &instead = {}) const
    {
        return hidesAddresses ? instead : text;
    }
};

} // namespace castello
