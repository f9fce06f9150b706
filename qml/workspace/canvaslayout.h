// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/error.h"

#include <QHash>
#include <QMap>
#include <QPointF>
#include <QSizeF>
#include <QString>

namespace castello {

/// A note or a frame that the user drew.
struct CanvasNote
{
    QString text;
    QSizeF frameSize {}; ///< invalid for a note, whose size follows its text
    [[nodiscard]] bool isFrame() const { return frameSize.isValid(); }
    friend bool operator==(const CanvasNote &, const CanvasNote &) = default;
};

/// Notes and frames have paths such as `notes.1`, which no castle has.
[[nodiscard]] bool isNotePath(const QString &path);

/// Where a person put things on the canvas; never part of the castle document. Only items that were
/// moved by hand are in it, the others are placed by the automatic layout.
struct CanvasLayout
{
    static constexpr double kLargestCoordinate = 100'000;

    /// Key of the item → top left corner in scene units. Of hosts only the order of x counts, and
    /// of networks the order of y.
    QHash<QString, QPointF> positions;
    QMap<QString, CanvasNote> notes {}; ///< by path
    /// Positions on the canvas of earlier releases. They are kept, and give the order of hosts and
    /// networks until the user changes that.
    QHash<QString, QPointF> formerPositions {};
    friend bool operator==(const CanvasLayout &, const CanvasLayout &) = default;
};

/// `tazlab.castle.yaml` → `tazlab.castle.layout.json`, beside it.
[[nodiscard]] QString layoutFileFor(const QString &castleFile);

/// An absent file is an empty layout. Errors: InvalidInput (no JSON of ours; the message names the
/// file), PermissionDenied.
[[nodiscard]] Result<CanvasLayout> readLayout(const QString &file);
/// Sorted, one item a line, so that Git shows small differences. An empty layout removes the file.
[[nodiscard]] Result<void> writeLayout(const QString &file, const CanvasLayout &layout);

} // namespace castello
