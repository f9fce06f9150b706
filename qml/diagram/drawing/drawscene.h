// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/diagram/drawing/surface.h"

#include <QSet>

namespace castello {

/// Below this zoom, details are left out and names keep their size as long as they fit.
inline constexpr double kDetailZoom = 0.6;

struct DrawOptions
{
    bool isDark = false;
    CanvasLook::Flows flows = CanvasLook::kAllFlows;
    double zoom = 1;
    std::optional<QRectF> visible {}; ///< what is outside need not be drawn
    bool isEditable = false; ///< counters have buttons, and frames a handle
    QSet<QString> selected {}; ///< paths
    QString current {}; ///< the path that has the keyboard
    double spinnerAngle = 0;
};

/// Draws no background.
void drawScene(Surface &surface, const Scene &scene, const DrawOptions &options);

} // namespace castello
