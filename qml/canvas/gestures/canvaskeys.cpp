// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/canvas/gestures/canvaskeys.h"

#include "model/document/clipboard.h"
#include "model/edit/gestures.h"
#include "qml/canvas/gestures/canvasgestures.h"
#include "qml/canvas/gestures/rubberband.h"
#include "qml/canvas/models/canvasviewmodel.h"
#include "qml/workspace/itemedits.h"

#include <QAccessible>
#include <QClipboard>
#include <QGuiApplication>

#include <cmath>
#include <limits>

namespace castello {

namespace {

/// How far an item is in a direction; to the side counts more, what lies behind is infinitely far.
double distanceTo(const QRectF &from, const QRectF &to, const QPointF &direction)
{
    constexpr double kSideways = 2.5;
    const QPointF way = to.center() - from.center();
    const double ahead = QPointF::dotProduct(way, direction);
    const double aside = std::abs(way.x() * direction.y() - way.y() * direction.x());
    return ahead <= 1 ? std::numeric_limits<double>::infinity() : ahead + kSideways * aside;
}

QPointF directionOf(int key)
{
    switch (key) {
    case Qt::Key_Left:
        return {-1, 0};
    case Qt::Key_Right:
        return {1, 0};
    case Qt::Key_Up:
        return {0, -1};
    case Qt::Key_Down:
        return {0, 1};
    default:
        return {};
    }
}

} // namespace

CanvasKeys::CanvasKeys(CanvasViewModel *canvas)
    : QObject(canvas)
    , m_canvas(canvas)
{ }

bool CanvasKeys::press(int key, Qt::KeyboardModifiers modifiers)
{
    if (m_canvas->gestures()->isActive()) {
        return pressInGesture(key);
    }
    const QPointF direction = directionOf(key);
    if (!direction.isNull() && !modifiers.testAnyFlags(Qt::ControlModifier | Qt::AltModifier)) {
        walk(direction, modifiers.testFlag(Qt::ShiftModifier) ? Walk::Extend : Walk::Select);
        return true;
    }
    if (!direction.isNull() && modifiers.testFlag(Qt::ControlModifier)) {
        modifiers.testFlag(Qt::ShiftModifier) ? m_canvas->resizeCurrent(direction)
                                              : m_canvas->nudgeSelection(direction);
        return true;
    }
    if (modifiers.testAnyFlags(Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier)) {
        return false;
    }
    switch (key) {
    case Qt::Key_Tab:
        return goOn(1);
    case Qt::Key_Backtab:
        return goOn(-1);
    case Qt::Key_Return:
    case Qt::Key_Enter:
        if (m_canvas->isEmpty() && m_canvas->session()->isReadable()) {
            m_canvas->addSmallCluster(); // the button that stands out there
        } else {
            Q_EMIT inspectorWanted();
        }
        return true;
    case Qt::Key_Escape:
        if (!m_canvas->cancelGesture()) {
            m_canvas->selection()->clear();
        }
        return true;
    default:
        return false;
    }
}

/// All keys belong to the gesture until it is done or left.
bool CanvasKeys::pressInGesture(int key)
{
    CanvasGestures *gesture = m_canvas->gestures();
    switch (key) {
    case Qt::Key_Escape:
        gesture->cancel();
        break;
    case Qt::Key_Return:
    case Qt::Key_Enter:
    case Qt::Key_Space:
        gesture->finish();
        break;
    case Qt::Key_Left:
    case Qt::Key_Up:
    case Qt::Key_Backtab:
        gesture->chooseNext(-1);
        break;
    case Qt::Key_Right:
    case Qt::Key_Down:
    case Qt::Key_Tab:
        gesture->chooseNext(1);
        break;
    default:
        break;
    }
    return true;
}

QString CanvasKeys::currentKey() const
{
    const QString selected = m_canvas->selection()->current();
    const QString path = linkKindAt(selected) ? itemOf(selected) : selected;
    for (const CanvasItem &item : m_canvas->items()->items()) {
        if (!path.isEmpty() && item.path == path) {
            return item.key;
        }
    }
    return {};
}

void CanvasKeys::select(const QString &key)
{
    if (const CanvasItem *item = m_canvas->items()->find(key)) {
        m_canvas->selection()->reveal(item->path);
    }
}

void CanvasKeys::walk(const QPointF &direction, Walk how)
{
    m_canvas->update();
    const CanvasItem *current = m_canvas->items()->find(currentKey());
    if (current == nullptr) {
        (void)goOn(1);
        return;
    }
    const CanvasItem *nearest = nullptr;
    double best = std::numeric_limits<double>::infinity();
    for (const CanvasItem &item : m_canvas->items()->items()) {
        const double distance = distanceTo(current->area, item.area, direction);
        if (!item.path.isEmpty() && item.path != current->path && distance < best) {
            best = distance;
            nearest = &item;
        }
    }
    if (nearest == nullptr) {
        return;
    }
    if (how == Walk::Select) {
        select(nearest->key);
        return;
    }
    QStringList paths = m_canvas->selection()->paths();
    const QString path = nearest->path;
    paths.removeOne(path);
    m_canvas->selection()->set(paths + QStringList {path});
    m_canvas->reveal(path);
}

/// In the order of the picture; false at its end, where the focus goes on to the next panel.
bool CanvasKeys::goOn(int step)
{
    m_canvas->update();
    QStringList paths;
    for (const CanvasItem &item : m_canvas->items()->items()) {
        if (!item.path.isEmpty() && !paths.contains(item.path)) {
            paths.append(item.path);
        }
    }
    const qsizetype now = paths.indexOf(m_canvas->selection()->current());
    const qsizetype next = now < 0 ? (step > 0 ? 0 : paths.size() - 1) : now + step;
    if (next < 0 || next >= paths.size()) {
        return false;
    }
    m_canvas->selection()->reveal(paths.at(next));
    return true;
}

void CanvasKeys::removeSelected()
{
    if (!m_canvas->selection()->paths().isEmpty()) {
        removeSelection(m_canvas->session(), m_canvas->selection());
    }
}

void CanvasKeys::addItems(const Result<Additions> &added)
{
    if (m_canvas->session()->attempt(added)) {
        m_canvas->showAddition(added->paths.last());
        m_canvas->selection()->set(added->paths);
    }
}

void CanvasKeys::duplicateSelected()
{
    addItems(duplicateItems(m_canvas->session()->castle(), m_canvas->selection()->paths()));
}

bool CanvasKeys::copySelected()
{
    const auto yaml = copyItems(m_canvas->session()->castle(), m_canvas->selection()->paths());
    if (!yaml) {
        Q_EMIT m_canvas->session()->refused(yaml.error().message);
        return false;
    }
    QGuiApplication::clipboard()->setText(QString::fromUtf8(*yaml));
    return true;
}

void CanvasKeys::cutSelected()
{
    QStringList paths = m_canvas->selection()->paths();
    paths.removeIf([](const QString &path) { return !isCopyable(path); });
    if (copySelected()) {
        m_canvas->selection()->set(paths); // what is not on the clipboard stays
        removeSelected();
    }
}

void CanvasKeys::paste()
{
    addItems(
        pasteItems(m_canvas->session()->castle(), QGuiApplication::clipboard()->text().toUtf8()));
}

void CanvasKeys::selectNextLine()
{
    m_canvas->catchUp();
    const Scene scene = m_canvas->scene();
    const QString key = currentKey();
    QMap<QString, QString> lines; // what is said of each, by path
    for (const SceneLine &line : scene.lines) {
        const CanvasItem &from = scene.items.at(line.from);
        const CanvasItem &to = scene.items.at(line.to);
        if (!line.path.isEmpty()
            && (from.key == key || to.key == key || line.path.startsWith(key + u'.'))) {
            lines.insert(line.path,
                tr("Line from %1 to %2").arg(line.lane ? keyOf(line.path) : from.title, to.title));
        }
    }
    if (lines.isEmpty()) {
        return;
    }
    auto next = lines.upperBound(linkKindAt(m_canvas->selection()->current())
            ? m_canvas->selection()->current()
            : QString());
    next = next == lines.end() ? lines.begin() : next;
    m_canvas->selection()->select(next.key());
    if (QObject *focus = QGuiApplication::focusObject()) {
        QAccessibleAnnouncementEvent announcement(focus, next.value());
        QAccessible::updateAccessibility(&announcement);
    }
}

void CanvasKeys::selectAll()
{
    m_canvas->update();
    QStringList paths;
    for (const CanvasItem &item : m_canvas->items()->items()) {
        if (!item.path.isEmpty() && !paths.contains(item.path)) {
            paths.append(item.path);
        }
    }
    m_canvas->selection()->set(paths);
}

void CanvasKeys::stepCurrent(int step)
{
    const QString path = m_canvas->selection()->current();
    const Castle &castle = m_canvas->session()->castle();
    const auto kind = itemKindAt(path);
    const bool isOfGroup = kind == ItemKind::Group || kind == ItemKind::Machine;
    const Group *group = isOfGroup ? castle.findGroup(keyOf(path)) : nullptr;
    if (group == nullptr) {
        return;
    }
    m_canvas->session()->attempt(setGroupCount(castle, groupPath(group->key), group->count + step));
}

void CanvasKeys::renameCurrent()
{
    const QString path = m_canvas->selection()->current();
    if (editableName(*m_canvas->session(), path)) {
        Q_EMIT renameWanted(path);
    } else {
        Q_EMIT inspectorWanted();
    }
}

void CanvasKeys::connectCurrent()
{
    m_canvas->update();
    const CanvasItem *item = m_canvas->items()->find(currentKey());
    if (item != nullptr && m_canvas->gestures()->beginConnecting(item->key, item->area.center())) {
        m_canvas->gestures()->chooseNext(1);
    }
}

void CanvasKeys::placeCurrent()
{
    m_canvas->update();
    if (m_canvas->gestures()->beginPlacing(currentKey())) {
        m_canvas->gestures()->chooseNext(1);
    }
}

} // namespace castello
