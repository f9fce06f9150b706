// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QMap>

#include <optional>

namespace castello {

/// The user's changes to the size and visibility of the panels, which are kept between starts.
struct PanelLayout
{
    std::optional<bool> hasSidebar {}; ///< nothing = it is open unless the window is narrow
    bool showsOutline = false; ///< in the sidebar, instead of the palette
    bool hasInspector = true;
    QMap<QString, int> sizes {}; ///< in pixels, of the panels whose divider was dragged

    [[nodiscard]] QByteArray save() const;
    /// Also reads the dock layouts of earlier releases, from which it takes the closed side panels.
    /// Anything else gives the defaults.
    [[nodiscard]] static PanelLayout restore(const QByteArray &saved);
};

} // namespace castello
