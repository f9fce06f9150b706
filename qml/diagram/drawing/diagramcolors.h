// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/diagram/canvaslook.h"
#include "qml/theme/palette.h"

namespace castello {

/// The colours of the diagram in the light or the dark theme. tst_palette checks their contrast.
struct DiagramColors
{
    explicit DiagramColors(bool isDarkTheme);

    bool isDark;
    const Palette &palette;
    QColor panel; ///< of the Kubernetes frame and of hosts
    QColor card;
    QColor border;

    /// Behind a white icon.
    [[nodiscard]] static QColor tile(CanvasLook::Hue hue);
    /// Of lines and texts.
    [[nodiscard]] QColor ink(CanvasLook::Hue hue) const;
    /// Behind a text in that ink.
    [[nodiscard]] QColor tint(CanvasLook::Hue hue) const;
    /// Translucent, over a row or a frame.
    [[nodiscard]] QColor wash(CanvasLook::Hue hue) const;
    [[nodiscard]] QColor tone(CanvasLook::Tone tone) const;
};

/// `share` of the second colour in the first.
[[nodiscard]] QColor mixed(const QColor &base, const QColor &added, double share);

} // namespace castello
