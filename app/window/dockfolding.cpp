// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/dockfolding.h"

#include "app/widgets/focus.h"

#include <QChildEvent>
#include <QDockWidget>
#include <QLayout>
#include <QMainWindow>
#include <QTabBar>

namespace castello {

DockFolding::DockFolding(QMainWindow *window)
    : QObject(window)
    , m_window(window)
{
    window->installEventFilter(this);
}

bool DockFolding::isFolded() const
{
    return std::ranges::none_of(
        bottomDocks(), [](const QDockWidget *dock) { return dock->height() >= kSmallestPanel; });
}

void DockFolding::setFolded(bool isFolded)
{
    m_window->layout()->activate();
    const QList<QDockWidget *> docks = bottomDocks();
    if (docks.isEmpty() || isFolded == this->isFolded()) {
        return;
    }
    if (isFolded) {
        m_openHeight = docks.first()->height();
    }
    const int usual = std::clamp(m_window->height() * 2 / 5, 190, 300);
    const int wanted = isFolded ? 1 : m_openHeight > 0 ? m_openHeight : usual;
    m_window->resizeDocks({docks.first()}, {wanted}, Qt::Vertical);
    m_window->layout()->activate();
    if (!isFolded && m_openHeight > 0) { // the size that is asked for includes the tabs
        m_window->resizeDocks(
            {docks.first()}, {2 * wanted - docks.first()->height()}, Qt::Vertical);
        m_window->layout()->activate();
    }
    const QWidget *focus = m_window->window()->focusWidget();
    if (isFolded && focus != nullptr && m_window->isAncestorOf(focus) && !isInSight(focus)) {
        m_window->centralWidget()->setFocus();
    }
}

void DockFolding::makeRoomFor(QDockWidget *dock)
{
    m_window->layout()->activate();
    if (m_window->dockWidgetArea(dock) == Qt::BottomDockWidgetArea && !dock->isFloating()) {
        setFolded(false);
    }
    constexpr int kUseful = 260;
    if (dock->width() < kSmallestPanel) {
        m_window->resizeDocks({dock}, {kUseful}, Qt::Horizontal);
    }
    if (dock->height() < kSmallestPanel) {
        m_window->resizeDocks({dock}, {kUseful}, Qt::Vertical);
    }
    m_window->layout()->activate();
}

// The window makes its tab bars when it needs them.
bool DockFolding::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::ChildPolished) {
        if (const auto *tabs
            = qobject_cast<QTabBar *>(static_cast<QChildEvent *>(event)->child())) {
            connect(tabs,
                &QTabBar::tabBarClicked,
                this,
                &DockFolding::followClick,
                Qt::UniqueConnection);
            connect(tabs,
                &QTabBar::currentChanged,
                this,
                &DockFolding::followTab,
                Qt::UniqueConnection);
        }
    }
    return QObject::eventFilter(watched, event);
}

QList<QDockWidget *> DockFolding::bottomDocks() const
{
    QList<QDockWidget *> docks = m_window->findChildren<QDockWidget *>(Qt::FindDirectChildrenOnly);
    docks.removeIf([this](QDockWidget *dock) {
        return dock->isHidden() || dock->isFloating() || dock->x() < 0
            || m_window->dockWidgetArea(dock) != Qt::BottomDockWidgetArea;
    });
    return docks;
}

bool DockFolding::isAtBottom(const QTabBar *tabs) const
{
    return tabs->y() > m_window->centralWidget()->geometry().bottom();
}

void DockFolding::followClick(int tab)
{
    const auto *tabs = qobject_cast<QTabBar *>(sender());
    if (isAtBottom(tabs) && tab == tabs->currentIndex()) {
        setFolded(!isFolded());
    }
}

void DockFolding::followTab()
{
    if (m_window->isVisible() && isAtBottom(qobject_cast<QTabBar *>(sender()))) {
        setFolded(false);
    }
}

} // namespace castello
