// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/diagram/scene.h"

#include <cmath>

/// Sizes in scene units. No size depends on an installed font, so every computer makes the same
/// layout.
namespace castello {

inline constexpr double kGrid = 20; ///< what is put somewhere lands on this
inline constexpr double kCardHeight = 54;
inline constexpr double kSmallestCard = 160; ///< width
inline constexpr double kTextInset = 52; ///< from the left of a card to its texts
inline constexpr double kMarkRoom = 26; ///< at the right of a title
inline constexpr double kCardGap = 28; ///< at least, so that lines can pass between cards
inline constexpr double kStackGap = 8; ///< between applications, whose ports are at their sides
inline constexpr double kFirstPort = 17; ///< from the top of an application with several ports
inline constexpr double kPortPitch = 20;
inline constexpr double kHostHeader = 62;
inline constexpr double kMeterWidth = 136; ///< of the CPU and RAM bars of a host
inline constexpr double kLabelHeight = 16;
inline constexpr double kPillHeight = 22;
inline constexpr double kNetworkLabelGap = 8; ///< between the name of a network and its range
inline constexpr double kNoteInset = 12;
inline constexpr double kNoteLine = 18;

struct Lettering
{
    double size = 12;
    bool isBold = false;
};

inline constexpr Lettering kNameText {14, true};
inline constexpr Lettering kDetailText {12, false};
inline constexpr Lettering kLabelText {12, true};
inline constexpr Lettering kNoteText {13, false};

/// An estimate that holds for wide sans-serif fonts.
[[nodiscard]] double textWidth(QStringView text, Lettering lettering);
[[nodiscard]] QString elidedText(const QString &text, Lettering lettering, double width);
/// Breaks at spaces and newlines, and inside words that are longer than a line.
[[nodiscard]] QStringList wrappedText(const QString &text, Lettering lettering, double width);

[[nodiscard]] double pillWidth(const QString &text);
/// Of a line's label. It has room to grow when the diagram is zoomed out.
[[nodiscard]] double lineLabelWidth(const QString &text);
/// Holds the whole title and the badges. A very long detail is elided.
[[nodiscard]] double cardWidth(const CanvasItem &item);

[[nodiscard]] inline double snappedToGrid(double coordinate)
{
    return std::round(coordinate / kGrid) * kGrid;
}

} // namespace castello
