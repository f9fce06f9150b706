// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/canvas/models/canvasviewmodel.h"

#include "model/edit/gestures.h"
#include "model/providers/providerkind.h"
#include "qml/canvas/models/hittest.h"
#include "qml/diagram/drawing/diagramcolors.h"
#include "qml/diagram/itemtip.h"
#include "qml/diagram/layout/metrics.h"
#include "qml/diagram/scenebuilder.h"
#include "qml/theme/theme.h"
#include "qml/workspace/pendingedits.h"

#include <algorithm>
#include <utility>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr double kZoomStep = 1.25;
constexpr double kConnectorReach = 8; // pixels
constexpr double kConnectorZoom = 0.35; // from farther away, a connector would cover its card

} // namespace

CanvasViewModel::CanvasViewModel(
    DocumentSession *session, Selection *selection, LiveState *live, QObject *parent)
    : QObject(parent)
    , m_session(session)
    , m_selection(selection)
    , m_live(live)
    , m_gestures(new CanvasGestures(this))
    , m_rubberBand(new RubberBand(this))
    , m_keys(new CanvasKeys(this))
{
    m_update.setSingleShot(true);
    connect(&m_update, &QTimer::timeout, this, [this] {
        if (!m_isOutdated) {
            Q_EMIT statesChanged();
        } else if (!isDragging()) { // what a person holds is not pulled out of their hand
            update();
        }
    });
    for (const auto signal : {&DocumentSession::documentChanged, &DocumentSession::layoutChanged}) {
        connect(session, signal, this, &CanvasViewModel::scheduleUpdate);
    }
    connect(live, &LiveState::worldChanged, this, &CanvasViewModel::scheduleUpdate);
    connect(live, &LiveState::planChanged, this, &CanvasViewModel::scheduleUpdate);
    connect(live, &LiveState::troublesChanged, this, &CanvasViewModel::scheduleUpdate);
    connect(live, &LiveState::progressChanged, this, [this](const StepId &step) {
        if (step.isEmpty()) { // the run began or ended
            scheduleUpdate();
        }
    });
    connect(live, &LiveState::itemChanged, this, &CanvasViewModel::takeState);
    connect(selection, &Selection::changed, this, [this] {
        m_items.setSelection(m_selection->paths());
    });
    connect(selection, &Selection::revealRequested, this, &CanvasViewModel::reveal);
    connect(session, &DocumentSession::replaced, this, [this] { m_isNew = m_isUntouched = true; });
    connect(selection, &Selection::made, this, [this] {
        m_isUntouched &= m_selection->paths().isEmpty();
    });
    connect(&m_viewport, &CanvasViewport::sizeChanged, this, [this] {
        if (m_isUntouched && m_viewport.isFitted()) {
            zoomToFit();
        }
    });
    connect(Theme::instance(), &Theme::changed, this, &CanvasViewModel::flowsChanged);
    connect(Theme::instance(), &Theme::changed, this, &CanvasViewModel::statesChanged);
    update();
}

QRectF CanvasViewModel::bounds() const
{
    return scene().bounds();
}

QList<FlowSwitch> CanvasViewModel::flowSwitches() const
{
    using enum CanvasLook::Flow;
    const DiagramColors colors(Theme::instance()->isDark());
    QList<FlowSwitch> switches;
    for (const CanvasLook::Flow flow : {Traffic, GitOps, Storage, Networks}) {
        switches.append({int(flow),
            titleOf(flow),
            m_flows.testFlag(flow),
            colors.ink(hueOf(flow)),
            colors.tint(hueOf(flow))});
    }
    return switches;
}

void CanvasViewModel::toggleFlow(int flow)
{
    m_flows ^= CanvasLook::Flow(flow);
    Q_EMIT flowsChanged();
}

QString CanvasViewModel::itemAt(const QPointF &scene) const
{
    const Scene all = this->scene();
    const CanvasItem *item = itemUnder(all, scene);
    return item == nullptr ? QString() : item->key;
}

QString CanvasViewModel::lineAt(const QPointF &scene) const
{
    return lineUnder(this->scene(), m_flows, scene, reach(5));
}

QString CanvasViewModel::tipAt(const QPointF &scene) const
{
    const CanvasItem *item = m_items.find(itemAt(scene));
    return item == nullptr || item->key == kKubernetesKey ? QString() : itemTip(*item);
}

QList<QPointF> CanvasViewModel::connectorsNear(const QPointF &scene) const
{
    const Scene all = this->scene();
    const CanvasItem *item = connectorUnder(all, scene, reach(kConnectorReach));
    item = item != nullptr ? item : itemUnder(all, scene);
    return item != nullptr && m_viewport.zoom() >= kConnectorZoom ? connectorsOf(*item)
                                                                  : QList<QPointF>();
}

bool CanvasViewModel::isLeftConnector(const QPointF &connector) const
{
    const Scene all = scene();
    const CanvasItem *item = connectorUnder(all, connector, 1);
    return item != nullptr && connector.x() <= item->area.left();
}

void CanvasViewModel::clickAt(const QPointF &scene, Qt::KeyboardModifiers modifiers)
{
    if (const QString line = lineAt(scene); !line.isEmpty()) {
        m_selection->select(line);
    } else {
        click(itemAt(scene), modifiers);
    }
}

void CanvasViewModel::beginGestureAt(const QPointF &scene, Qt::KeyboardModifiers modifiers)
{
    const Scene all = this->scene();
    const auto frame = std::ranges::find_if(all.items, [&](const CanvasItem &item) {
        return item.shape == CanvasLook::Shape::Frame
            && (item.area.bottomRight() - scene).manhattanLength() < reach(20);
    });
    if (frame != all.items.cend()) { // also where a card covers its corner
        m_drag.emplace(all, m_session->layout(), QStringList {frame->key}, ItemDrag::Kind::Resize);
        Q_EMIT dragged();
        return;
    }
    const CanvasItem *connector = m_viewport.zoom() >= kConnectorZoom
        ? connectorUnder(all, scene, reach(kConnectorReach))
        : nullptr;
    const CanvasItem *item = connector != nullptr ? connector : itemUnder(all, scene);
    if (item != nullptr && (connector != nullptr || modifiers.testFlag(Qt::ShiftModifier))
        && m_gestures->beginConnecting(item->key, scene)) {
        return;
    }
    if (item == nullptr || item->shape == CanvasLook::Shape::Area
        || (item->shape == CanvasLook::Shape::Host && scene.y() > item->area.top() + kHostHeader)) {
        m_rubberBand->begin(scene, modifiers);
    } else if (!beginDrag(item->key)) {
        m_gestures->beginPlacing(item->key);
    }
}

void CanvasViewModel::click(const QString &key, Qt::KeyboardModifiers modifiers)
{
    const CanvasItem *item = m_items.find(key);
    const QString path = item == nullptr ? QString() : item->path;
    const bool adds = modifiers.testAnyFlags(Qt::ControlModifier | Qt::ShiftModifier);
    if (!adds) {
        m_selection->select(path);
    } else if (!path.isEmpty()) {
        m_selection->toggle(path);
    }
}

bool CanvasViewModel::cancelGesture()
{
    const bool isOn = isDragging() || m_gestures->isActive() || m_rubberBand->isActive();
    if (isDragging()) {
        cancelDrag();
    }
    m_gestures->cancel();
    m_rubberBand->cancel();
    return isOn;
}

void CanvasViewModel::addSmallCluster()
{
    m_session->attempt(castello::addSmallCluster(m_session->castle()));
}

void CanvasViewModel::stepGroup(const QString &key, int step)
{
    const CanvasItem *item = m_items.find(key);
    if (item == nullptr || !item->count) {
        return;
    }
    const Group *group = m_session->castle().findGroup(keyOf(item->path));
    m_session->attempt(
        setGroupCount(m_session->castle(), item->path, group != nullptr ? group->count + step : 0));
}

void CanvasViewModel::zoomIn()
{
    m_viewport.zoomTo(m_viewport.zoom() * kZoomStep);
}

void CanvasViewModel::zoomOut()
{
    m_viewport.zoomTo(m_viewport.zoom() / kZoomStep);
}

void CanvasViewModel::zoomToFit()
{
    m_viewport.fit(bounds());
}

void CanvasViewModel::resetZoom()
{
    m_viewport.zoomTo(1);
}

void CanvasViewModel::reveal(const QString &path)
{
    catchUp();
    for (const CanvasItem &item : m_items.items()) {
        if (item.path == path && !path.isEmpty()) {
            m_viewport.reveal(item.area);
            return;
        }
    }
}

void CanvasViewModel::showAddition(const QString &path)
{
    catchUp();
    if (m_viewport.isFitted() && !m_viewport.visibleArea().contains(bounds())) {
        zoomToFit();
    }
    m_selection->reveal(path);
}

void CanvasViewModel::scheduleUpdate()
{
    m_isOutdated = true;
    m_update.start(0);
}

/// A run tells this hundreds of times: only the card changes.
void CanvasViewModel::takeState(const QString &machine, ItemState state)
{
    const CanvasItem *item = m_items.find(machine);
    if (item == nullptr) {
        scheduleUpdate();
        return;
    }
    m_items.setState(machine, state);
    if (!m_update.isActive()) {
        m_update.start(0);
    }
}

void CanvasViewModel::setDrillText(const QString &text)
{
    if (std::exchange(m_drillText, text) != text) {
        Q_EMIT drillTextChanged();
    }
}

void CanvasViewModel::catchUp()
{
    if (m_isOutdated && !isDragging()) {
        update();
    }
}

// The view moves only for another castle, and for the first item of an empty one.
void CanvasViewModel::update()
{
    const bool isFirstPicture = std::exchange(m_isNew, false) || isEmpty();
    m_update.stop();
    m_isOutdated = false;
    if (std::exchange(m_drag, std::nullopt)) {
        Q_EMIT dragged();
    }
    const Castle &castle = m_session->castle();
    m_pendingSummary = summaryOf(pendingEdits(castle, *m_live));
    const Scene before = scene();
    show(buildScene(
        {castle, m_session->layout(), *m_live, m_session->diagnostics() + m_live->findings()}));
    if (isFirstPicture) {
        zoomToFit();
    }
    // Undo and edits of the text can remove a selected item.
    QStringList selected = m_selection->paths();
    const auto isRemoved = [this, &before](const QString &path) {
        return before.find(path) != nullptr && m_items.find(path) == nullptr;
    };
    if (selected.removeIf(isRemoved) > 0) {
        m_selection->set(selected);
    }
    Q_EMIT sceneChanged();
    Q_EMIT statesChanged();
}

void CanvasViewModel::show(const Scene &scene)
{
    m_lines = scene.lines;
    m_items.setItems(scene.items);
    Q_EMIT geometryChanged();
}

QString CanvasViewModel::providerTitle()
{
    return usualKind().title;
}

} // namespace castello
