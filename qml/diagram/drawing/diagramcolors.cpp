// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/diagram/drawing/diagramcolors.h"

#include <array>

namespace castello {

namespace {

struct HueColors
{
    QRgb tile;
    QRgb onLight;
    QRgb onDark;
};

const HueColors &colorsOf(CanvasLook::Hue hue)
{
    static constexpr std::array<HueColors, 8> kHues {{
        {0x475569, 0x566071, 0xa5afbd}, // Slate
        {0x2563eb, 0x1d56d8, 0x8ab2ff}, // Blue
        {0x0284c7, 0x0369a1, 0x4cc3fa}, // Sky
        {0x7c3aed, 0x6d28d9, 0xbfa8ff}, // Violet
        {0x0d9488, 0x0f716a, 0x2dd4bf}, // Teal
        {0xdb2777, 0xbe185d, 0xf994c8}, // Pink
        {0xea580c, 0xb43c0b, 0xfb9f53}, // Orange
        {0xb7791f, 0x8a5a0d, 0xfbbf24}, // Amber
    }};
    return kHues.at(std::size_t(hue));
}

} // namespace

DiagramColors::DiagramColors(bool isDarkTheme)
    : isDark(isDarkTheme)
    , palette(isDark ? Palette::dark() : Palette::light())
    , panel(isDark ? 0x171c27 : 0xffffff)
    , card(isDark ? 0x262e40 : 0xffffff)
    , border(isDark ? 0x3a4458 : 0xd3d9e4)
{ }

QColor DiagramColors::tile(CanvasLook::Hue hue)
{
    return colorsOf(hue).tile;
}

QColor DiagramColors::ink(CanvasLook::Hue hue) const
{
    return isDark ? colorsOf(hue).onDark : colorsOf(hue).onLight;
}

QColor DiagramColors::tint(CanvasLook::Hue hue) const
{
    return mixed(panel, tile(hue), isDark ? 0.3 : 0.14);
}

QColor DiagramColors::wash(CanvasLook::Hue hue) const
{
    QColor color = isDark ? ink(hue) : tile(hue);
    color.setAlpha(16);
    return color;
}

QColor DiagramColors::tone(CanvasLook::Tone tone) const
{
    switch (tone) {
    case CanvasLook::Tone::Accent:
        return palette.accent;
    case CanvasLook::Tone::Ok:
        return palette.ok;
    case CanvasLook::Tone::Warning:
        return palette.warning;
    case CanvasLook::Tone::Error:
        return palette.error;
    case CanvasLook::Tone::Pending:
        return palette.pending;
    case CanvasLook::Tone::Neutral:
        break;
    }
    return palette.borderStrong;
}

QColor mixed(const QColor &base, const QColor &added, double share)
{
    const auto channel = [share](int from, int to) { return qRound(from + (to - from) * share); };
    return {channel(base.red(), added.red()),
        channel(base.green(), added.green()),
        channel(base.blue(), added.blue())};
}

} // namespace castello
