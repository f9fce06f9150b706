// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/panels/canvas/canvasview.h"
#include "app/window/commands/canvascommands.h"
#include "app/window/workbench.h"
#include "app/workspace.h"
#include "tests/support/files.h"
#include "tests/support/panels.h"
#include "tests/support/places.h"

#include <QAbstractButton>
#include <QApplication>
#include <QTest>

namespace castello::test {

/// The canvas with its palette and commands, and the mouse and keys to draw on it.
struct DrawingStage
{
    void openWindow();
    void closeWindow();
    [[nodiscard]] QAbstractButton *tile(const QString &id) const;
    [[nodiscard]] CanvasViewModel *canvas() const { return m_bench->canvas()->viewModel(); }
    [[nodiscard]] const Castle &castle() const { return m_workspace->session.castle(); }
    [[nodiscard]] QWidget *quick() const;
    [[nodiscard]] QPoint inView(const QPointF &scene) const
    {
        return canvas()->viewport()->toView(scene).toPoint();
    }
    [[nodiscard]] QRectF area(const QString &key) const
    {
        return canvas()->items()->find(key)->area;
    }
    void openHomeLab()
    {
        open(contentOf(sourcePath(QStringLiteral("resources/samples/homelab.castle.yaml"))));
    }
    /// Where an item of the scene is on the canvas; `offset` from its middle, in scene units.
    [[nodiscard]] QPoint at(const QString &key, const QPointF &offset = {}) const;
    void dragTile(const QString &id, const QPoint &to);
    void dropTile(const QString &id, const QPoint &to);
    void drag(const QPoint &from, const QPoint &to, Qt::KeyboardModifiers modifiers = {});
    void press(int key, Qt::KeyboardModifiers modifiers = {});
    void open(const QByteArray &text);

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<ActionRegistry> m_actions;
    std::unique_ptr<Workbench> m_bench;
};

inline void DrawingStage::openWindow()
{
    m_workspace = std::make_unique<Workspace>();
    m_actions = std::make_unique<ActionRegistry>();
    for (const QString &id :
        QStringLiteral("castle.setup castle.connect castle.images file.generate cluster.backup "
                       "drill.end cluster.restore")
            .split(u' ')) {
        m_actions->add(id, id); // commands of the main window that panels have buttons for
    }
    m_bench = std::make_unique<Workbench>(m_workspace.get(), m_actions.get());
    new CanvasCommands(m_workspace.get(), m_bench->canvas(), m_actions.get());
    m_bench->resize(1400, 860);
    m_bench->show();
    m_bench->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_bench.get()));
    QVERIFY(waitForPanels(m_bench.get()));
}

inline void DrawingStage::closeWindow()
{
    m_bench.reset();
    m_actions.reset();
    m_workspace.reset();
}

inline QAbstractButton *DrawingStage::tile(const QString &id) const
{
    return m_bench->findChild<QAbstractButton *>(QStringLiteral("paletteTile.") + id);
}

inline QWidget *DrawingStage::quick() const
{
    return m_bench->findChild<QWidget *>(QStringLiteral("canvasQuick"));
}

inline QPoint DrawingStage::at(const QString &key, const QPointF &offset) const
{
    canvas()->update();
    const CanvasItem *item = canvas()->items()->find(key);
    return item == nullptr ? QPoint(-1, -1)
                           : canvas()->viewport()->toView(item->area.center() + offset).toPoint();
}

inline void DrawingStage::dragTile(const QString &id, const QPoint &to)
{
    QAbstractButton *from = tile(id);
    const QPoint global = quick()->mapToGlobal(to);
    QTest::mousePress(from, Qt::LeftButton, {}, from->rect().center());
    QTest::mouseMove(from, from->rect().center() + QPoint(30, 0));
    QTest::mouseMove(from, from->mapFromGlobal(global));
}

inline void DrawingStage::dropTile(const QString &id, const QPoint &to)
{
    dragTile(id, to);
    QAbstractButton *from = tile(id);
    const QPoint global = quick()->mapToGlobal(to);
    QTest::mouseRelease(from, Qt::LeftButton, {}, from->mapFromGlobal(global));
    canvas()->update();
}

inline void DrawingStage::drag(
    const QPoint &from, const QPoint &to, Qt::KeyboardModifiers modifiers)
{
    QTest::mousePress(quick(), Qt::LeftButton, modifiers, from);
    // QTest::mouseMove knows no modifiers.
    for (const QPoint &point : {from + QPoint(15, 0), to}) {
        QMouseEvent move(QEvent::MouseMove,
            QPointF(point),
            quick()->mapToGlobal(QPointF(point)),
            Qt::NoButton,
            Qt::LeftButton,
            modifiers);
        QApplication::sendEvent(quick(), &move);
    }
    QTest::mouseRelease(quick(), Qt::LeftButton, modifiers, to);
    canvas()->update();
}

inline void DrawingStage::press(int key, Qt::KeyboardModifiers modifiers)
{
    QTest::keyClick(QApplication::focusWidget(), Qt::Key(key), modifiers);
    canvas()->update();
}

inline void DrawingStage::open(const QByteArray &text)
{
    m_workspace->session.start(text);
    canvas()->update();
    canvas()->zoomToFit();
}

} // namespace castello::test
