// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/window/actionregistry.h"
#include "app/window/panellayout.h"
#include "app/workspace.h"
#include "backends/opening/setup/setupchecks.h"

#include <QMap>
#include <QWidget>

#include <functional>

class QAction;
class QPushButton;
class QSplitter;
class QStackedWidget;

namespace castello {

class CanvasView;
class LazyPanel;
class PanelTabs;
class SetupStatus;

/// Everything between the top bar and the status bar. The mode decides which panels surround the
/// canvas, or replace it. workbenchpanels.cpp creates and connects the panels.
class Workbench : public QWidget
{
    Q_OBJECT
public:
    enum class Mode { Design, Code, Operate, Setup };
    Q_ENUM(Mode)

    /// Both must outlive it.
    Workbench(Workspace *workspace, ActionRegistry *actions, QWidget *parent = nullptr);

    [[nodiscard]] CanvasView *canvas() const { return m_canvas; }
    [[nodiscard]] SetupStatus *setupStatus() const { return m_setup; }
    /// The part in the middle, over which messages float.
    [[nodiscard]] QWidget *center() const;
    /// The panel below the canvas, or null while there is none.
    [[nodiscard]] QWidget *bottomPanel() const;
    [[nodiscard]] Mode mode() const { return m_mode; }
    void setMode(Mode mode);

    /// The IDs of the panels, which are their object names, in the order of their shortcuts.
    [[nodiscard]] static QStringList panelIds();
    [[nodiscard]] QString titleOf(const QString &id) const;
    [[nodiscard]] bool isShown(const QString &id) const;
    /// Shows a panel or the `canvas`, in a mode that has it.
    void reveal(const QString &id);
    /// The same, and the keyboard goes there.
    void goTo(const QString &id);
    void conceal(const QString &id);
    /// Focuses the inspector's field for this dotted path of the castle file.
    void editSetting(const QString &path);
    /// Opens or closes the panel with Problems, Plan, Run and History.
    void toggleActivity();
    /// The parts that are shown, for F6.
    [[nodiscard]] QList<QWidget *> areas() const;

    [[nodiscard]] PanelLayout panelLayout() const;
    void setPanelLayout(const PanelLayout &layout);
    /// Whether the visible panels exist. They are created after the canvas's first frame.
    [[nodiscard]] bool isSettled() const { return m_isSettled; }

Q_SIGNALS:
    void arranged(); ///< the mode or the visible panels may have changed
    void settled(); ///< once
    void fixWanted(castello::SetupFix fix, const QString &argument);

protected:
    void resizeEvent(QResizeEvent *event) override;
    /// Escape, where nobody else wants it, leads back to the canvas.
    void keyPressEvent(QKeyEvent *event) override;

private:
    LazyPanel *addPanel(const QString &id,
        const QString &title,
        const std::function<QWidget *()> &make,
        PanelTabs *tabs = nullptr);
    void addDesignPanels();
    void addRail();
    void addPages();
    void addOperatePanels();
    void addActivityPanels();
    [[nodiscard]] QList<QAction *> commands(const QStringList &ids) const;

    void assemble();
    void settle();
    void arrange();
    void shareSpace();
    [[nodiscard]] bool hasSidebar() const;

    Workspace *m_workspace;
    ActionRegistry *m_actions;
    SetupStatus *m_setup;
    CanvasView *m_canvas;
    QStackedWidget *m_pages;
    PanelTabs *m_sidebar;
    LazyPanel *m_rail = nullptr; ///< takes the place of the closed sidebar
    PanelTabs *m_monitors; ///< below the canvas in Operate
    PanelTabs *m_activity;
    QPushButton *m_maximise;
    QSplitter *m_columns;
    QSplitter *m_rows;
    QMap<QString, LazyPanel *> m_panels;
    PanelLayout m_layout;
    Mode m_mode = Mode::Design;
    bool m_hasActivity = false;
    bool m_hasMonitors = true;
    bool m_isSettled = false;
};

} // namespace castello
