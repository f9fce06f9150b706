// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/edit/itempath.h"
#include "qml/diagram/canvaslook.h"

#include <QRectF>

namespace castello {

/// One resource of a host: how much of it there is, and who has it.
struct Capacity
{
    QString label; ///< translated: “cores”
    QString text; ///< translated, for people: “12 of 24”
    QString explanation; ///< translated, whole sentence
    /// Shares of the whole, 0 to 1, that follow each other. All 0 when the whole is not known.
    double others = 0;
    double ours = 0;
    double planned = 0;
    int percent = 0; ///< their sum, which can be above 100
    bool isKnown = false; ///< whether the host told its size
    bool isExceeded = false; ///< more is planned than there is
    friend bool operator==(const Capacity &, const Capacity &) = default;
};

/// A short text in a coloured pill.
struct Badge
{
    QString text;
    CanvasLook::Hue hue = CanvasLook::Hue::Slate;
    friend bool operator==(const Badge &, const Badge &) = default;
};

/// Where the automatic layout puts an item. For a machine, the indexes of its host and its row.
struct Cell
{
    static constexpr int kOutside = 0; ///< the row above the Kubernetes frame
    static constexpr int kWorkloads = -1; ///< the stack of applications and charts
    int column = 0;
    int row = 0;
    friend bool operator==(const Cell &, const Cell &) = default;
};

/// The columns of the services, from left to right.
enum ServiceColumn {
    TrafficColumn,
    CertificateColumn,
    SpareColumn,
    GitOpsColumn,
    StorageColumn,
    CloudColumn
};

/// Something that is drawn. All texts are translated.
struct CanvasItem
{
    QString key; ///< unique in a scene; the path, if the item has one
    QString path; ///< identity (model/edit/itempath.h); empty if the item cannot be selected
    ItemKind kind = ItemKind::Castle;
    CanvasLook::Shape shape = CanvasLook::Shape::Service;
    CanvasLook::Hue hue = CanvasLook::Hue::Slate;
    QString icon; ///< name of a glyph (qml/theme/glyphimage.h)
    QString kindName; ///< what it is: “Worker”; empty when the title says it
    QString title;
    QString detail; ///< below the title
    /// Of a machine, the size of its Longhorn disk. Of a row, the failures that it survives.
    QString footer;
    CanvasLook::Tone footerTone = CanvasLook::Tone::Neutral;
    /// Of a card, its pending edit: “replicas 2 → 3”. Of a row, how many machines have failed. The
    /// layout ignores it, so that nothing moves when it appears.
    QString remark;
    CanvasLook::Tone remarkTone = CanvasLook::Tone::Pending;
    QString symptom; ///< of an item in trouble: “1 of 2 ready”. The layout ignores it, too.
    std::optional<int> diskPercent; ///< of a machine, how full its Longhorn disk is
    QList<Badge> badges;
    QStringList lines; ///< further facts, for tooltips, search and screen readers
    QStringList whereabouts; ///< what the picture says by place and lines alone
    ItemState state = ItemState::Drawn;
    CanvasLook::Problem problem = CanvasLook::Problem::None;
    QString problemText; ///< summaries, one a line
    QString container; ///< key of the host of a machine, or of the network of the endpoint
    std::optional<int> count; ///< of groups that can be stepped
    QList<Capacity> capacity; ///< of hosts
    Cell cell;

    // Set by the layout, in scene units: pixels at 100 %.
    QRectF area;
    /// Of a row, its band across all hosts. Of a network, the room for its label.
    QRectF extent;
    friend bool operator==(const CanvasItem &, const CanvasItem &) = default;

    /// Whether the user can put it anywhere. Hosts and networks can only change their order.
    [[nodiscard]] bool isFree() const;
    /// Whether it is opaque, so that no line or other card may cross it.
    [[nodiscard]] bool isCard() const;
    /// Of a row with a count: the “− 3 +”.
    [[nodiscard]] QRectF counterArea() const;
};

/// Where a line meets a card.
struct LinePort
{
    Qt::Edge side = Qt::BottomEdge;
    std::optional<double> offset {}; ///< from the top or left; nothing = the middle
    friend bool operator==(const LinePort &, const LinePort &) = default;
};

struct SceneLine
{
    qsizetype from = 0; ///< index of an item
    qsizetype to = 0;
    CanvasLook::Flow flow = CanvasLook::Flow::Traffic;
    CanvasLook::Hue hue = CanvasLook::Hue::Slate;
    QString path {}; ///< of its setting (model/edit/links.h); empty if it cannot be removed
    QString label {};
    bool isDashed = false;
    LinePort start {};
    LinePort end {Qt::TopEdge};
    /// Of a line from a machine: which of the parallel lanes it takes. Other lines are arrows.
    std::optional<int> lane {};

    // Set by the layout.
    QList<QPointF> points {};
    QRectF labelArea {}; ///< null if there is no room for the label
    /// Where the line of a lower machine joins and continues this one.
    std::optional<double> junction {};
    friend bool operator==(const SceneLine &, const SceneLine &) = default;
};

/// The diagram of a castle. The items are in reading order.
struct Scene
{
    QList<CanvasItem> items;
    QList<SceneLine> lines;
    friend bool operator==(const Scene &, const Scene &) = default;

    [[nodiscard]] qsizetype indexOf(const QString &key) const; ///< −1 if there is no such item
    [[nodiscard]] const CanvasItem *find(const QString &key) const;
    /// Of all items and lines; null when there are none.
    [[nodiscard]] QRectF bounds() const;
};

inline constexpr QLatin1StringView kUnplacedKey(
    "unplaced"); ///< the column of machines without a host
inline constexpr QLatin1StringView kKubernetesKey("kubernetes");

} // namespace castello
