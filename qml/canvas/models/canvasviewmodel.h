// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/canvas/gestures/canvasgestures.h"
#include "qml/canvas/gestures/canvaskeys.h"
#include "qml/canvas/gestures/itemdrag.h"
#include "qml/canvas/gestures/rubberband.h"
#include "qml/canvas/models/canvasitemsmodel.h"
#include "qml/canvas/models/canvasviewport.h"
#include "qml/canvas/models/examples.h"
#include "qml/canvas/models/flowswitch.h"
#include "qml/canvas/painting/legend.h"
#include "qml/workspace/documentsession.h"
#include "qml/workspace/livestate.h"
#include "qml/workspace/selection.h"

#include <QTimer>

namespace castello {

/// The canvas behind the picture: turns the session, the live state and the selection into items
/// and lines, and what a person does with them into steps of undo.
class CanvasViewModel : public QObject
{
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("The window makes it")
    Q_PROPERTY(castello::CanvasItemsModel *items READ items CONSTANT)
    Q_PROPERTY(castello::CanvasViewport *viewport READ viewport CONSTANT)
    Q_PROPERTY(castello::CanvasGestures *gestures READ gestures CONSTANT)
    Q_PROPERTY(castello::RubberBand *rubberBand READ rubberBand CONSTANT)
    Q_PROPERTY(castello::CanvasKeys *keys READ keys CONSTANT)
    Q_PROPERTY(QRectF bounds READ bounds NOTIFY geometryChanged)
    Q_PROPERTY(bool isEmpty READ isEmpty NOTIFY sceneChanged)
    Q_PROPERTY(bool isReadable READ isReadable NOTIFY sceneChanged)
    Q_PROPERTY(QString providerTitle READ providerTitle CONSTANT)
    Q_PROPERTY(QList<castello::LegendEntry> legend READ legend NOTIFY statesChanged)
    Q_PROPERTY(int attentionCount READ attentionCount NOTIFY statesChanged)
    Q_PROPERTY(bool hasVerticalGuide READ hasVerticalGuide NOTIFY dragged)
    Q_PROPERTY(bool hasHorizontalGuide READ hasHorizontalGuide NOTIFY dragged)
    Q_PROPERTY(double verticalGuide READ verticalGuide NOTIFY dragged)
    Q_PROPERTY(double horizontalGuide READ horizontalGuide NOTIFY dragged)
    Q_PROPERTY(bool isDragging READ isDragging NOTIFY dragged)
    Q_PROPERTY(QRectF dragGhost READ dragGhost NOTIFY dragged)
    Q_PROPERTY(QString pendingSummary READ pendingSummary NOTIFY sceneChanged)
    Q_PROPERTY(QString drillText MEMBER m_drillText NOTIFY drillTextChanged)
    Q_PROPERTY(QList<castello::FlowSwitch> flowSwitches READ flowSwitches NOTIFY flowsChanged)
    Q_PROPERTY(QList<castello::Example> examples READ exampleList CONSTANT)
public:
    /// All three must outlive it.
    CanvasViewModel(
        DocumentSession *session, Selection *selection, LiveState *live, QObject *parent = nullptr);

    [[nodiscard]] CanvasItemsModel *items() { return &m_items; }
    [[nodiscard]] CanvasViewport *viewport() { return &m_viewport; }
    [[nodiscard]] CanvasGestures *gestures() const { return m_gestures; }
    [[nodiscard]] RubberBand *rubberBand() const { return m_rubberBand; }
    [[nodiscard]] CanvasKeys *keys() const { return m_keys; }
    [[nodiscard]] DocumentSession *session() const { return m_session; }
    [[nodiscard]] Selection *selection() const { return m_selection; }
    /// Of all items.
    [[nodiscard]] QRectF bounds() const;
    [[nodiscard]] bool isEmpty() const { return m_items.items().isEmpty(); }
    /// Whether the text reads as a castle; when not, the items are those of the last one that did,
    /// or none if it was opened like that.
    [[nodiscard]] bool isReadable() const { return m_session->isReadable(); }
    [[nodiscard]] Scene scene() const { return {m_items.items(), m_lines}; }
    [[nodiscard]] QString cloud() const { return m_live->cloud(); }
    [[nodiscard]] CanvasLook::Flows flows() const { return m_flows; }
    [[nodiscard]] QList<FlowSwitch> flowSwitches() const;
    [[nodiscard]] static QList<Example> exampleList() { return examples(); }
    [[nodiscard]] QString pendingSummary() const { return m_pendingSummary; }
    [[nodiscard]] static QString providerTitle();
    [[nodiscard]] QList<LegendEntry> legend() const { return legendOf(m_items.items()); }

    [[nodiscard]] int attentionCount() const { return m_live->attentionCount(); }
    [[nodiscard]] bool isDragging() const { return m_drag.has_value(); }
    [[nodiscard]] bool hasVerticalGuide() const { return m_drag && m_drag->verticalGuide(); }
    [[nodiscard]] bool hasHorizontalGuide() const { return m_drag && m_drag->horizontalGuide(); }
    [[nodiscard]] double verticalGuide() const
    {
        return m_drag ? m_drag->verticalGuide().value_or(0) : 0;
    }
    [[nodiscard]] double horizontalGuide() const
    {
        return m_drag ? m_drag->horizontalGuide().value_or(0) : 0;
    }
    [[nodiscard]] QRectF dragGhost() const { return m_drag ? m_drag->ghost() : QRectF(); }

    /// Key of the topmost item at a point of the scene; empty over the background.
    Q_INVOKABLE [[nodiscard]] QString itemAt(const QPointF &scene) const;
    /// What to tell of the item there; empty over the background.
    Q_INVOKABLE [[nodiscard]] QString tipAt(const QPointF &scene) const;
    /// Where a line can start at the item under the pointer.
    Q_INVOKABLE [[nodiscard]] QList<QPointF> connectorsNear(const QPointF &scene) const;
    Q_INVOKABLE [[nodiscard]] bool isLeftConnector(const QPointF &connector) const;
    /// The path of the line at a point; empty if there is none.
    [[nodiscard]] QString lineAt(const QPointF &scene) const;

public Q_SLOTS:
    /// Selects the item, or nothing for the empty key; with Ctrl or Shift adds it or takes it away.
    void click(const QString &key, Qt::KeyboardModifiers modifiers);
    /// The same for the line or the item at a point.
    void clickAt(const QPointF &scene, Qt::KeyboardModifiers modifiers);
    /// Begins what a drag from this point means: a line, a move, a placement or a selection.
    void beginGestureAt(const QPointF &scene, Qt::KeyboardModifiers modifiers);
    /// Begins to move the item, with all others that are selected and free. False if it cannot
    /// move: machines and groups are placed on hosts instead.
    bool beginDrag(const QString &key);
    /// `distance` from where the drag began, in scene units.
    void dragBy(const QPointF &distance);
    void endDrag(); ///< one step of undo
    void cancelDrag();
    /// Whatever a person is at with the pointer or the keys leaves no trace; false when it is
    /// nothing.
    bool cancelGesture();

    void addSmallCluster();
    void toggleFlow(int flow);
    /// Names the running failure drill above the diagram; empty = none runs.
    void setDrillText(const QString &text);
    /// Counts a group up or down.
    void stepGroup(const QString &key, int step);

    void zoomIn();
    void zoomOut();
    void zoomToFit();
    void resetZoom(); ///< 100 %
    /// Forgets where a person put things: one step of undo.
    void layoutAutomatically();
    /// Puts the selected free items on one line: the outermost one's. One step of undo.
    void alignSelection(Qt::Edge edge);
    /// Moves the selected free items to the next lines of the grid, or a host or a network past its
    /// neighbour. One step of undo.
    void nudgeSelection(const QPointF &direction);
    /// Makes the current frame larger or smaller. One step of undo.
    void resizeCurrent(const QPointF &direction);
    /// Gives the selected free items equal gaps. One step of undo.
    void distributeSelection(Qt::Orientation orientation);
    /// Brings an item into view.
    void reveal(const QString &path);
    /// The same for a new item. A fitted view is fitted again if the diagram has outgrown it.
    void showAddition(const QString &path);
    /// Builds the scene now.
    void update();
    /// The same, if something has changed since.
    void catchUp();

Q_SIGNALS:
    void sceneChanged();
    /// Machines are in other states now; with every new scene too.
    void statesChanged();
    /// Items or lines are elsewhere now.
    void geometryChanged();
    void flowsChanged();
    void dragged();
    /// The empty canvas was asked for an example.
    void exampleWanted(const QString &name);
    /// The empty canvas was asked for the hosts of a real provider.
    void providerWanted();
    /// The canvas of a text that cannot be read was asked where it is wrong.
    void discardWanted(); ///< of a pending edit
    void problemsWanted();
    /// Something that is not well was clicked, or their count.
    void healthWanted();
    void drillTextChanged();
    void drillWanted();

private:
    void scheduleUpdate();
    void takeState(const QString &machine, ItemState state);
    void show(const Scene &scene);
    void preview(const CanvasLayout &layout);
    /// How far from a line or a connector the pointer still hits it, in scene units.
    [[nodiscard]] double reach(double pixels) const { return pixels / m_viewport.zoom(); }
    [[nodiscard]] QList<const CanvasItem *> selectedFreeItems() const;

    DocumentSession *m_session;
    Selection *m_selection;
    LiveState *m_live;
    CanvasItemsModel m_items;
    CanvasViewport m_viewport;
    std::optional<ItemDrag> m_drag;
    CanvasGestures *m_gestures;
    RubberBand *m_rubberBand;
    CanvasKeys *m_keys;
    QList<SceneLine> m_lines;
    CanvasLook::Flows m_flows = CanvasLook::kAllFlows;
    QString m_pendingSummary;
    QString m_drillText;
    QTimer m_update;
    bool m_isOutdated = false; ///< the scene, not only the states of machines
    bool m_isNew = true; ///< another castle: its next scene gets the first view
    bool m_isUntouched = true; ///< until then the first view follows the size of the window
};

} // namespace castello
