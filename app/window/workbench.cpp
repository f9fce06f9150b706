// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/workbench.h"

#include "app/panels/canvas/canvasview.h"
#include "app/panels/preview/previewpanel.h"
#include "app/panels/setup/setuppage.h"
#include "app/run/setupstatus.h"
#include "app/startup.h"
#include "app/widgets/focus.h"
#include "app/widgets/lazypanel.h"
#include "app/widgets/paneltabs.h"
#include "app/widgets/parts.h"
#include "app/widgets/style/icons.h"

#include <QKeyEvent>
#include <QPushButton>
#include <QResizeEvent>
#include <QSplitter>
#include <QStackedWidget>
#include <QTimer>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr int kNarrowWindow = 1400; ///< below this width, the sidebar starts closed

} // namespace

Workbench::Workbench(Workspace *workspace, ActionRegistry *actions, QWidget *parent)
    : QWidget(parent)
    , m_workspace(workspace)
    , m_actions(actions)
    , m_setup(new SetupStatus(&workspace->session, &workspace->run, this))
    , m_canvas(new CanvasView(workspace, this))
    , m_pages(new QStackedWidget(this))
    , m_sidebar(new PanelTabs(u"sidebar"_s, tr("Sidebar")))
    , m_monitors(new PanelTabs(u"monitors"_s, tr("Monitoring")))
    , m_activity(new PanelTabs(u"activity"_s, tr("Activity")))
    , m_maximise(newButton(u"maximiseMonitors"_s, tr("Maximise"), u"quiet"_s))
    , m_columns(new QSplitter(Qt::Horizontal, this))
    , m_rows(new QSplitter(Qt::Vertical, this))
{
    setObjectName(u"workbench"_s);
    setAccessibleName(tr("Main work area"));
    addDesignPanels();
    addRail();
    addPages();
    addOperatePanels();
    addActivityPanels();
    assemble();
    arrange();
    connect(m_canvas, &CanvasView::drawn, this, &Workbench::settle, Qt::QueuedConnection);

    connect(&workspace->selection, &Selection::revealRequested, this, [this] {
        if (m_mode == Mode::Setup) { // which hides the canvas
            const bool hadActivity = m_hasActivity; // such as the list of problems
            setMode(Mode::Design);
            m_hasActivity = hadActivity;
            arrange();
        }
    });
    connect(&workspace->access, &SiteAccess::placeChanged, this, [this] {
        if (m_mode == Mode::Setup && m_workspace->access.target().isLab()) {
            setMode(Mode::Design);
        }
    });
}

void Workbench::assemble()
{
    m_maximise->setCheckable(true);
    m_monitors->addButton(m_maximise);
    connect(m_maximise, &QPushButton::toggled, this, &Workbench::arrange);
    QPushButton *close = newButton(u"closeActivity"_s, QString(), u"quiet"_s);
    close->setIcon(icon(u"close"_s, IconTint::Muted));
    close->setAccessibleName(tr("Close the activity panel"));
    close->setToolTip(close->accessibleName());
    m_activity->addButton(close);
    connect(close, &QPushButton::clicked, this, &Workbench::toggleActivity);

    const QList<QWidget *> rows {m_pages, m_monitors, m_activity};
    const QList<QWidget *> columns {
        m_sidebar, m_rows, m_panels[u"inspector"_s], m_panels[u"health"_s]};
    for (int rank = 0;
        const auto &[splitter, parts] : {std::pair(m_columns, columns), std::pair(m_rows, rows)}) {
        splitter->setHandleWidth(1);
        splitter->setChildrenCollapsible(false);
        for (QWidget *part : parts) {
            splitter->addWidget(part);
            part->setMinimumSize(150, 100);
            setTabRank(part, part == m_pages ? 2 : ++rank);
        }
        connect(splitter,
            &QSplitter::splitterMoved,
            this,
            [this, parts, isRow = splitter == m_columns] {
                for (const QWidget *part : parts) {
                    if (part->isVisible() && !part->objectName().isEmpty()) {
                        m_layout.sizes[part->objectName()] = isRow ? part->width() : part->height();
                    }
                }
            });
    }
    for (const PanelTabs *tabs : {m_sidebar, m_monitors, m_activity}) {
        connect(tabs, &PanelTabs::currentChanged, this, &Workbench::arranged);
    }
    setTabRank(m_rail, 1);
    setLayout(newRow({m_rail, {m_columns, 1}}, 0));
}

void Workbench::settle()
{
    if (std::exchange(m_isSettled, true)) {
        return;
    }
    for (LazyPanel *panel : std::as_const(m_panels)) {
        panel->setHeld(false);
    }
    m_rail->setHeld(false);
    QWidget *summary = newSetupSummary(m_setup, m_actions->action(u"castle.setup"_s));
    m_sidebar->layout()->addWidget(summary);
    summary->show();
    Q_EMIT settled();
    QTimer::singleShot(std::chrono::seconds(1), this, &releaseFreeMemory); // after they are drawn
}

QWidget *Workbench::center() const
{
    return m_pages->isHidden() ? static_cast<QWidget *>(m_monitors) : m_pages;
}

QWidget *Workbench::bottomPanel() const
{
    return !m_activity->isHidden() ? m_activity : !m_monitors->isHidden() ? m_monitors : nullptr;
}

void Workbench::setMode(Mode mode)
{
    if (std::exchange(m_mode, mode) == mode) {
        return;
    }
    finishTyping();
    settle();
    m_hasActivity &= m_workspace->live.isRunning();
    m_hasMonitors = true;
    arrange();
    focusInto(center());
}

void Workbench::arrange()
{
    const QSize before = m_canvas->size();
    const bool wasFitted = m_canvas->viewModel()->viewport()->isFitted();
    const bool hasMonitors = m_mode == Mode::Operate && m_hasMonitors && !m_hasActivity;
    m_pages->setCurrentIndex(m_mode == Mode::Code ? 1 : m_mode == Mode::Setup ? 2 : 0);
    m_maximise->setText(m_maximise->isChecked() ? tr("Show the canvas") : tr("Maximise"));
    m_pages->setHidden(hasMonitors && m_maximise->isChecked());
    const QList<std::pair<QWidget *, bool>> parts {
        {m_rail, m_mode == Mode::Design && !hasSidebar()},
        {m_sidebar, m_mode == Mode::Design && hasSidebar()},
        {m_panels[u"inspector"_s], m_mode == Mode::Design && m_layout.hasInspector},
        {m_panels[u"health"_s], m_mode == Mode::Operate},
        {m_monitors, hasMonitors},
        {m_activity, m_hasActivity},
    };
    for (const auto &[part, isWanted] : parts) {
        if (!isWanted && part->isAncestorOf(window()->focusWidget())) {
            focusInto(m_pages);
        }
        part->setVisible(isWanted);
    }
    layout()->activate();
    shareSpace();
    if (wasFitted && m_canvas->size() != before) {
        m_canvas->viewModel()->zoomToFit();
    }
    Q_EMIT arranged();
}

bool Workbench::hasSidebar() const
{
    return m_layout.hasSidebar.value_or(window()->width() >= kNarrowWindow);
}

void Workbench::shareSpace()
{
    const auto sizeOf = [this](const QWidget *part, int usual) {
        return part->isHidden() ? 0 : m_layout.sizes.value(part->objectName(), usual);
    };
    // Each visible panel has a divider of one pixel.
    const auto rest = [](int whole, const QList<int> &others) {
        return std::max(1,
            whole - std::reduce(others.begin(), others.end())
                - int(others.size() - others.count(0)));
    };
    const int sidebar = sizeOf(m_sidebar, width() < 1600 ? 196 : 216);
    const int inspector = sizeOf(m_panels[u"inspector"_s], std::clamp(width() * 2 / 9, 320, 414));
    const int health = sizeOf(m_panels[u"health"_s], std::clamp(width() / 3, 380, 630));
    m_columns->setSizes(
        {sidebar, rest(m_columns->width(), {sidebar, inspector, health}), inspector, health});
    const int monitors = sizeOf(m_monitors, std::max(220, height() / 4));
    const int activity = sizeOf(m_activity, std::max(240, height() / 3));
    m_rows->setSizes({rest(height(), {monitors, activity}), monitors, activity});
}

void Workbench::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    if (m_mode == Mode::Design && m_sidebar->isHidden() == hasSidebar()) {
        arrange();
    }
    shareSpace();
    if (m_isSettled && m_canvas->viewModel()->viewport()->isFitted()) {
        m_canvas->viewModel()->zoomToFit();
    }
}

QStringList Workbench::panelIds()
{
    return u"palette outline inspector problems plan run history preview text health events logs usage drills"_s
        .split(u' ');
}

QString Workbench::titleOf(const QString &id) const
{
    return id == u"canvas" ? tr("Canvas")
        : id == u"text"    ? tr("Castle file")
                           : m_panels[id]->accessibleName();
}

bool Workbench::isShown(const QString &id) const
{
    return m_panels[id == u"text" ? u"preview"_s : id]->isVisibleTo(this);
}

void Workbench::reveal(const QString &id)
{
    const Mode withCanvas = m_mode == Mode::Operate ? m_mode : Mode::Design;
    if (id == u"canvas") {
        m_maximise->setChecked(false);
        setMode(withCanvas);
        return;
    }
    settle();
    LazyPanel *panel = m_panels.value(id == u"text" ? u"preview"_s : id);
    QWidget *content = panel->content();
    if (m_activity->isAncestorOf(panel)) {
        setMode(id == u"run" ? withCanvas : m_mode);
        m_hasActivity = true;
    } else if (m_monitors->isAncestorOf(panel) || id == u"health") {
        setMode(Mode::Operate);
        m_hasActivity &= id == u"health";
        m_hasMonitors = true;
    } else if (auto *files = qobject_cast<PreviewPanel *>(content)) {
        setMode(Mode::Code);
        if (id == u"text") {
            files->editCastle();
        }
    } else {
        setMode(Mode::Design);
        if (id == u"inspector") {
            m_layout.hasInspector = true;
        } else {
            m_layout.hasSidebar = true;
        }
    }
    if (auto *tabs = qobject_cast<PanelTabs *>(panel->parentWidget())) {
        tabs->setCurrent(panel);
    }
    arrange();
}

void Workbench::goTo(const QString &id)
{
    reveal(id);
    if (id == u"canvas") {
        m_canvas->focusDiagram();
    } else {
        focusInto(id == u"text" ? m_pages->findChild<QWidget *>(id) : m_panels.value(id));
    }
}

void Workbench::conceal(const QString &id)
{
    const QWidget *panel = m_panels.value(id);
    if (m_sidebar->isAncestorOf(panel)) {
        m_layout.hasSidebar = false;
    } else if (id == u"inspector") {
        m_layout.hasInspector = false;
    } else if (m_activity->isAncestorOf(panel)) {
        m_hasActivity = false;
    } else if (m_monitors->isAncestorOf(panel)) {
        m_hasMonitors = false;
    } else {
        setMode(Mode::Design);
    }
    arrange();
}

void Workbench::toggleActivity()
{
    m_hasActivity = !m_hasActivity;
    arrange();
}

QList<QWidget *> Workbench::areas() const
{
    QList<QWidget *> areas {m_pages,
        m_rail,
        m_sidebar->current(),
        m_panels[u"inspector"_s],
        m_panels[u"health"_s],
        m_monitors->current(),
        m_activity->current()};
    areas.removeIf([](const QWidget *area) { return !area->isVisible(); });
    return areas;
}

PanelLayout Workbench::panelLayout() const
{
    PanelLayout layout = m_layout;
    layout.showsOutline = m_sidebar->current() == m_panels[u"outline"_s];
    return layout;
}

void Workbench::setPanelLayout(const PanelLayout &layout)
{
    m_layout = layout;
    m_hasMonitors = true;
    m_sidebar->setCurrent(m_panels[layout.showsOutline ? u"outline"_s : u"palette"_s]);
    arrange();
}

void Workbench::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape && event->modifiers() == Qt::NoModifier) {
        goTo(u"canvas"_s);
    } else {
        QWidget::keyPressEvent(event);
    }
}

} // namespace castello
