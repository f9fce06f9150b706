// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/canvas/gestures/canvasgestures.h"

#include "qml/canvas/models/canvasviewmodel.h"
#include "qml/canvas/models/paletteentries.h"
#include "qml/diagram/layout/freeplace.h"
#include "qml/diagram/layout/metrics.h"
#include "qml/workspace/itemedits.h"

#include <algorithm>
#include <cmath>

namespace castello {

namespace {

QPointF onGrid(const QPointF &point)
{
    return {std::round(point.x() / kGrid) * kGrid, std::round(point.y() / kGrid) * kGrid};
}

/// Whether it matters what the new item is dropped on.
bool takesTarget(PaletteKind kind)
{
    using enum PaletteKind;
    return kind != Host && kind != Network && kind != Cloud && kind != Note && kind != Frame;
}

bool isOfGroup(const CanvasItem *item)
{
    return item != nullptr && (item->kind == ItemKind::Group || item->kind == ItemKind::Machine)
        && !item->path.isEmpty();
}

} // namespace

CanvasGestures::CanvasGestures(CanvasViewModel *canvas)
    : QObject(canvas)
    , m_canvas(canvas)
{
    // What was true of the castle before it changed need not be true now.
    connect(canvas->session(), &DocumentSession::documentChanged, this, &CanvasGestures::cancel);
}

QString CanvasGestures::message() const
{
    return m_result ? m_result->change.name : m_result.error().message;
}

QRectF CanvasGestures::targetArea() const
{
    const CanvasItem *item = m_canvas->items()->find(m_target);
    return isActive() && isAccepted() && item != nullptr && !item->path.isEmpty()
            && (!m_dropped || takesTarget(*m_dropped))
        ? item->area
        : QRectF();
}

void CanvasGestures::beginDropping(PaletteKind kind)
{
    const PaletteEntry entry = paletteEntry(kind);
    m_ghost = entry.ghost;
    m_title = entry.label;
    m_icon = entry.icon;
    m_dropped = kind;
    begin({}, [this, kind](const QString &target) {
        return addFromPalette(m_canvas->session()->castle(),
            kind,
            takesTarget(kind) && !isNotePath(target) ? target : QString());
    });
}

bool CanvasGestures::beginPlacing(const QString &key)
{
    const CanvasItem *item = m_canvas->items()->find(key);
    if (!isOfGroup(item)) {
        return false;
    }
    m_ghost = item->area.size();
    m_title = item->title;
    m_icon = item->icon;
    const QString path = item->path;
    begin(path, [this, path](const QString &target) -> Result<Addition> {
        const auto host = hostAt(target);
        if (!host) {
            return failure(ErrorCode::InvalidInput, tr("Drop the item on a host"));
        }
        auto change = placeOnHost(m_canvas->session()->castle(), path, *host);
        return change ? Result<Addition>(Addition {*change, path})
                      : std::unexpected(change.error());
    });
    return true;
}

bool CanvasGestures::beginConnecting(const QString &key, const QPointF &start)
{
    const CanvasItem *item = m_canvas->items()->find(key);
    if (item == nullptr || !isLinkable(item->path)) {
        return false;
    }
    m_ghost = {};
    m_title = item->title;
    m_icon = item->icon;
    m_lineStart = start;
    const QString path = item->path;
    begin(path, [this, path](const QString &target) {
        return linkBetween(m_canvas->session()->castle(), path, target)
            .transform(
                [](const Link &link) { return Addition {{describeLink(link), {}}, link.owner}; });
    });
    return true;
}

void CanvasGestures::begin(const QString &item, const Attempt &attempt)
{
    m_canvas->update();
    m_item = item;
    m_attempt = attempt;
    m_target.clear();
    m_at = m_lineStart.value_or(m_canvas->viewport()->visibleArea().center());
    m_result = m_attempt({});
    dim();
    Q_EMIT changed();
}

/// Asked for items in view only, so that it costs the same in a large castle.
void CanvasGestures::dim()
{
    m_dimmed.clear();
    const QRectF visible = m_canvas->viewport()->visibleArea();
    const CanvasItem *source = m_canvas->items()->find(m_item);
    for (const CanvasItem &item : m_canvas->items()->items()) {
        const bool isOuter = item.container.isEmpty() && item.shape != CanvasLook::Shape::Area
            && item.shape != CanvasLook::Shape::Frame;
        const bool isSource
            = source != nullptr && (item.key == source->key || item.key == source->container);
        if (isOuter && !isSource && item.area.intersects(visible) && !m_attempt(item.path)) {
            m_dimmed.append(item.area);
        }
    }
}

/// The item itself or what it is in, whichever takes it; the item when neither does.
QString CanvasGestures::takerAt(const QString &key) const
{
    const CanvasItem *item = m_canvas->items()->find(key);
    if (item == nullptr || m_attempt(item->path)) {
        return key;
    }
    return item->container.isEmpty() ? key : item->container;
}

void CanvasGestures::aim(const QString &key)
{
    m_target = takerAt(key);
    const CanvasItem *item = m_canvas->items()->find(m_target);
    m_result = m_attempt(item == nullptr ? QString() : item->path);
}

void CanvasGestures::moveTo(const QPointF &scene)
{
    if (!isActive()) {
        return;
    }
    m_at = scene;
    aim(m_canvas->itemAt(scene));
    Q_EMIT changed();
}

void CanvasGestures::chooseNext(int step)
{
    QStringList takers;
    for (const CanvasItem &item : m_canvas->items()->items()) {
        if (isActive() && !item.path.isEmpty() && item.path != m_item
            && item.shape != CanvasLook::Shape::Machine && m_attempt(item.path)) {
            takers.append(item.key);
        }
    }
    if (takers.isEmpty()) {
        return;
    }
    const qsizetype now = takers.indexOf(m_target);
    const qsizetype next = now < 0 ? 0 : (now + step + takers.size()) % takers.size();
    const CanvasItem *item = m_canvas->items()->find(takers.at(next));
    m_canvas->viewport()->reveal(item->area);
    m_at = item->area.center();
    aim(item->key);
    Q_EMIT changed();
}

void CanvasGestures::finish()
{
    if (!isActive()) {
        return;
    }
    const Result<Addition> result = m_result;
    const auto dropped = m_dropped;
    const bool wasLine = isLine();
    cancel();
    if (!result) {
        return;
    }
    DocumentSession *session = m_canvas->session();
    if (dropped) {
        apply(*dropped, *result, m_at);
    } else if (!wasLine) {
        if (session->change(result->change)) {
            m_canvas->selection()->reveal(result->path);
        }
    } else if (const CanvasItem *target = m_canvas->items()->find(m_target)) {
        const Link link = linkBetween(session->castle(), m_item, target->path).value();
        m_canvas->selection()->select(link.owner);
        if (link.kind == LinkKind::Network) {
            session->attempt(addLink(session->castle(), link));
        } else {
            Q_EMIT linkDrawn(link);
        }
    }
}

void CanvasGestures::add(PaletteKind kind)
{
    const Castle &castle = m_canvas->session()->castle();
    auto added = addFromPalette(castle, kind, m_canvas->selection()->current());
    if (!added) {
        added = addFromPalette(castle, kind);
    }
    if (added) {
        apply(kind, *added, {});
    }
}

/// A host or a network goes between the others. A card stays where it was dropped if that place is
/// free and in its part of the diagram; else it takes its automatic place.
DocumentSession::Places CanvasGestures::placesOf(const Addition &addition, const QPointF &at) const
{
    const Scene scene = m_canvas->scene();
    const ItemKind kind = itemKindAt(addition.path).value_or(ItemKind::Castle);
    DocumentSession::Places places;
    if (kind == ItemKind::Host || kind == ItemKind::Network) {
        const auto shape
            = kind == ItemKind::Host ? CanvasLook::Shape::Host : CanvasLook::Shape::Network;
        for (const auto &[key, place] :
            orderWith(scene, shape, addition.path, at).asKeyValueRange()) {
            places.insert(key, place);
        }
        return places;
    }
    const CanvasItem *frame = scene.find(kKubernetesKey);
    if (frame == nullptr || kind == ItemKind::Group) {
        return places;
    }
    QList<Occupant> cards;
    for (const CanvasItem &item : scene.items) {
        if (item.isFree() && item.isCard()) {
            cards.append({item.area});
        }
    }
    const QSizeF size = paletteEntry(PaletteKind::App).ghost;
    const QRectF area(onGrid(at - QPointF(size.width(), size.height()) / 2), size);
    const bool isOutside
        = kind == ItemKind::Repository || kind == ItemKind::Backups || kind == ItemKind::Provider;
    if ((isOutside ? at.y() < frame->area.top() : frame->area.contains(at))
        && isClear({area}, cards)) {
        places.insert(addition.path, area.topLeft());
    }
    return places;
}

void CanvasGestures::apply(
    PaletteKind kind, const Addition &addition, const std::optional<QPointF> &at)
{
    DocumentSession *session = m_canvas->session();
    if (kind == PaletteKind::Note || kind == PaletteKind::Frame) {
        const PaletteEntry entry = paletteEntry(kind);
        const QPointF middle = at.value_or(m_canvas->viewport()->visibleArea().center());
        m_canvas->showAddition(addNote(session,
            addition.change.name,
            {entry.label, kind == PaletteKind::Frame ? entry.ghost : QSizeF()},
            onGrid(middle - QPointF(entry.ghost.width(), entry.ghost.height()) / 2)));
    } else if (session->change(
                   addition.change, at ? placesOf(addition, *at) : DocumentSession::Places())) {
        m_canvas->showAddition(addition.path);
    }
}

void CanvasGestures::cancel()
{
    if (isActive()) {
        m_attempt = {};
        m_dropped.reset();
        m_lineStart.reset();
        m_ghost = {};
        m_dimmed.clear();
        Q_EMIT changed();
    }
}

} // namespace castello
