// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/canvas/canvasview.h"

#include "app/panels/canvas/canvasface.h"
#include "app/panels/canvas/itemfinder.h"
#include "app/panels/canvas/linkdialog.h"
#include "app/panels/canvas/nameeditor.h"
#include "qml/theme/theme.h"

#include <QContextMenuEvent>
#include <QGridLayout>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QMenu>
#include <QNativeGestureEvent>
#include <QQmlComponent>
#include <QQmlEngine>
#include <QQuickItem>
#include <QQuickWidget>
#include <QQuickWindow>

namespace castello {

using namespace Qt::StringLiterals;

CanvasView::CanvasView(Workspace *workspace, QWidget *parent)
    : QWidget(parent)
    , m_viewModel(&workspace->session, &workspace->selection, &workspace->live)
    , m_quick(new QQuickWidget(this))
    , m_finder(new ItemFinder(&m_viewModel, this))
{
    giveFace(m_quick);
    m_quick->setObjectName(u"canvasQuick"_s);
    m_quick->setAccessibleName(tr("Canvas"));
    m_quick->setResizeMode(QQuickWidget::SizeRootObjectToView);
    m_quick->setFocusPolicy(Qt::StrongFocus);
    m_quick->installEventFilter(this);
    setFocusProxy(m_quick);
    auto *layout = new QGridLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_quick, 0, 0);
    auto *corner = new QHBoxLayout; // over the drawing
    const int margin = Theme::instance()->wideGap();
    corner->setContentsMargins(margin, margin, margin, margin);
    corner->addWidget(m_finder, 0, Qt::AlignTop | Qt::AlignRight);
    layout->addLayout(corner, 0, 0);
    const QUrl source(u"qrc:/qt/qml/Castello/Canvas/Canvas.qml"_s);
    auto *component = new QQmlComponent(m_quick->engine(), source, m_quick);
    QObject *root = component->createWithInitialProperties(
        {{u"canvas"_s, QVariant::fromValue(&m_viewModel)}});
    if (root == nullptr) {
        qFatal("%s", qPrintable(component->errorString())); // our mistake, and no window without it
    }
    m_quick->setContent(source, component, root);
    connect(m_quick->quickWindow(),
        &QQuickWindow::afterRendering,
        this,
        &CanvasView::drawn,
        Qt::SingleShotConnection);
    // After a popup, the widget gets the focus back before its window does, and Qt Quick ignores
    // it.
    connect(qGuiApp, &QGuiApplication::focusWindowChanged, this, [this] {
        if (m_quick->hasFocus() && m_quick->quickWindow()->activeFocusItem() == nullptr) {
            QFocusEvent again(QEvent::FocusIn, Qt::PopupFocusReason);
            QCoreApplication::sendEvent(m_quick, &again);
        }
    });
    connect(m_viewModel.keys(), &CanvasKeys::inspectorWanted, this, &CanvasView::inspectorWanted);
    connect(m_viewModel.keys(),
        &CanvasKeys::renameWanted,
        new NameEditor(&m_viewModel, this),
        &NameEditor::open);
    connect(m_viewModel.gestures(), &CanvasGestures::linkDrawn, this, [this](const Link &link) {
        (new LinkDialog(m_viewModel.session(), link, this))->open();
    });
}

CanvasView::~CanvasView()
{
    delete findChild<NameEditor *>(); // it renames when it loses the keyboard
    delete m_quick; // before what its bindings look at
}

QPointF CanvasView::sceneAt(const QPoint &global)
{
    return m_viewModel.viewport()->toScene(QPointF(m_quick->mapFromGlobal(global)));
}

void CanvasView::dragFromPalette(PaletteKind kind, const QPoint &global)
{
    CanvasGestures *gesture = m_viewModel.gestures();
    if (!m_quick->rect().contains(m_quick->mapFromGlobal(global))) {
        gesture->cancel();
        return;
    }
    if (!gesture->isActive()) {
        gesture->beginDropping(kind);
    }
    gesture->moveTo(sceneAt(global));
}

void CanvasView::dropFromPalette(PaletteKind kind, const QPoint &global)
{
    dragFromPalette(kind, global);
    m_viewModel.gestures()->finish();
}

void CanvasView::cancelPaletteDrag()
{
    m_viewModel.gestures()->cancel();
}

void CanvasView::addFromPalette(PaletteKind kind)
{
    m_viewModel.gestures()->add(kind);
}

void CanvasView::find()
{
    m_finder->open();
}

void CanvasView::focusDiagram()
{
    setFocus(Qt::ShortcutFocusReason);
    if (QQuickItem *diagram = m_quick->rootObject(); diagram != nullptr && m_quick->hasFocus()) {
        diagram->forceActiveFocus();
    }
}

/// Widgets take Tab for themselves before the picture hears of it.
bool CanvasView::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_quick && event->type() == QEvent::NativeGesture) { // QML does not get these
        const auto *gesture = static_cast<QNativeGestureEvent *>(event);
        if (gesture->gestureType() == Qt::ZoomNativeGesture) {
            m_viewModel.viewport()->zoomAbout(
                m_quick->mapFromGlobal(gesture->globalPosition()), 1 + gesture->value());
            return true;
        }
    }
    if (watched == m_quick && event->type() == QEvent::KeyPress) {
        const auto *press = static_cast<QKeyEvent *>(event);
        const bool isTab = press->key() == Qt::Key_Tab || press->key() == Qt::Key_Backtab;
        if (!isTab || !m_viewModel.keys()->press(press->key(), press->modifiers())) {
            return false;
        }
        m_quick->rootObject()->forceActiveFocus(); // else Enter would press the last button
        return true;
    }
    if (watched == m_quick && (event->type() == QEvent::Show || event->type() == QEvent::Resize)) {
        m_viewModel.catchUp(); // it draws now, and a castle that was opened just now belongs in
    }
    return QWidget::eventFilter(watched, event);
}

void CanvasView::contextMenuEvent(QContextMenuEvent *event)
{
    if (m_viewModel.cancelGesture()) {
        return; // who is in the middle of something wants out of it
    }
    const bool isByMouse = event->reason() == QContextMenuEvent::Mouse;
    const QPointF at = sceneAt(event->globalPos());
    const CanvasItem *item = m_viewModel.items()->find(m_viewModel.itemAt(at));
    const QString line = m_viewModel.lineAt(at);
    const QString path = line.isEmpty() && item ? item->path : line;
    if (isByMouse && !m_viewModel.selection()->contains(path)) {
        m_viewModel.selection()->select(path);
    } else {
        m_viewModel.selection()->set(
            m_viewModel.selection()->paths()); // a row of Health may have come between
    }
    auto *menu = new QMenu(this);
    menu->setObjectName(u"canvasMenu"_s);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setToolTipsVisible(true);
    menu->addActions(m_livingCommands());
    menu->addSeparator();
    // Commands for machines say nothing useful about another kind of item.
    const auto kind = itemKindAt(m_viewModel.selection()->current());
    const bool isOther = !m_viewModel.selection()->current().isEmpty() && kind != ItemKind::Group
        && kind != ItemKind::Machine;
    QList<QAction *> offered = actions();
    offered.removeIf([isOther](const QAction *action) {
        return isOther && action->property("needsMachines").toBool();
    });
    menu->addActions(offered);
    menu->popup(event->globalPos());
}

} // namespace castello
