// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/lazypanels.h"

#include "app/widgets/focus.h"

#include <QDockWidget>
#include <QEvent>

#include <utility>

namespace castello {

namespace {

void fillDock(QDockWidget *dock, QWidget *panel)
{
    panel->setMinimumSize(1, 1); // so that its divider goes to nought
    dock->setWidget(panel);
    panel->show(); // in a dock that is on the screen it would stay hidden
}

} // namespace

LazyPanels::LazyPanels(QWidget *frame)
    : QObject(frame)
    , m_frame(frame)
{
    m_turn.setInterval(0);
    connect(&m_turn, &QTimer::timeout, this, &LazyPanels::makeNext);
}

void LazyPanels::add(QDockWidget *dock, Maker maker, When when)
{
    m_missing.append({dock, std::move(maker), when});
    dock->installEventFilter(this);
    if (when == When::InSight) {
        fillDock(dock, new QWidget); // an empty dock cannot be opened
    }
}

bool LazyPanels::isSettled() const
{
    return !std::ranges::contains(m_missing, When::AfterPicture, &Missing::when);
}

void LazyPanels::followPicture()
{
    if (!isDone()) {
        m_frame->installEventFilter(this);
        m_frame->update();
    }
}

void LazyPanels::makeAll()
{
    while (!isDone()) {
        make(0);
    }
}

bool LazyPanels::eventFilter(QObject *watched, QEvent *event)
{
    const QEvent::Type type = event->type();
    const bool isPicture = watched == m_frame && type == QEvent::Paint;
    if (isPicture) {
        m_frame->removeEventFilter(this);
        m_hasPicture = true;
    }
    const bool mayShow = type == QEvent::Resize || type == QEvent::Move || type == QEvent::Show;
    if (m_hasPicture && !isDone() && (isPicture || mayShow)) {
        m_turn.start();
    }
    return QObject::eventFilter(watched, event);
}

void LazyPanels::makeNext()
{
    const auto next = std::ranges::find_if(m_missing,
        [](const Missing &it) { return it.when == When::AfterPicture || isInSight(it.dock); });
    if (next == m_missing.end()) {
        m_turn.stop();
    } else {
        make(next - m_missing.begin());
    }
}

void LazyPanels::make(qsizetype which)
{
    const Missing next = m_missing.takeAt(which);
    const std::unique_ptr<QWidget> standIn(next.dock->widget());
    fillDock(next.dock, next.make(next.dock));
    if (next.when == When::AfterPicture && isSettled()) {
        Q_EMIT settled();
    }
}

} // namespace castello
