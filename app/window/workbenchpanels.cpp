// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/canvas/canvasview.h"
#include "app/panels/history/historypanel.h"
#include "app/panels/inspector/inspectorpanel.h"
#include "app/panels/living/drillpanel.h"
#include "app/panels/living/eventspanel.h"
#include "app/panels/living/healthpanel.h"
#include "app/panels/living/logspanel.h"
#include "app/panels/living/rootcauseview.h"
#include "app/panels/living/usagepanel.h"
#include "app/panels/outline/outlinepanel.h"
#include "app/panels/palette/palettepanel.h"
#include "app/panels/palette/sidebarrail.h"
#include "app/panels/plan/planpanel.h"
#include "app/panels/preview/previewpanel.h"
#include "app/panels/problems/problemspanel.h"
#include "app/panels/runview/runpanel.h"
#include "app/panels/setup/setuppage.h"
#include "app/panels/shippedschema.h"
#include "app/widgets/lazypanel.h"
#include "app/widgets/paneltabs.h"
#include "app/widgets/parts.h"
#include "app/widgets/style/icons.h"
#include "app/window/commands/subjectcommands.h"
#include "app/window/workbench.h"

#include <QAction>
#include <QPushButton>
#include <QStackedWidget>
#include <QThreadPool>
#include <QWidget>

namespace castello {

using namespace Qt::StringLiterals;

LazyPanel *Workbench::addPanel(const QString &id,
    const QString &title,
    const std::function<QWidget *()> &make,
    PanelTabs *tabs)
{
    auto *panel = new LazyPanel(id, title, make);
    panel->setHeld(true);
    if (tabs != nullptr) {
        tabs->add(panel, title);
    }
    return m_panels[id] = panel;
}

QList<QAction *> Workbench::commands(const QStringList &ids) const
{
    QList<QAction *> actions;
    for (const QString &id : ids) {
        actions.append(m_actions->action(id));
    }
    return actions;
}

void Workbench::addDesignPanels()
{
    // The inspector needs the schema; it is parsed while the canvas starts.
    QThreadPool::globalInstance()->start([] { std::ignore = shippedSchema(); });
    const auto subjectCommands = [this] { return commands(subjectCommandIds(*m_workspace)); };
    LazyPanel *host = addPanel(u"inspector"_s, tr("Inspector"), [this, subjectCommands] {
        // With its parent at once: a new parent would apply the style sheet to every field again.
        auto *inspector = new InspectorPanel(m_workspace, m_panels[u"inspector"_s]);
        inspector->setCommands(subjectCommands);
        connect(inspector, &InspectorPanel::siteFilesWanted, this, [this] {
            commands({u"file.siteFiles"_s}).first()->trigger();
        });
        connect(inspector, &InspectorPanel::codeWanted, this, [this] { setMode(Mode::Code); });
        return inspector;
    });
    const auto inspector = [this, host] {
        reveal(u"inspector"_s);
        return static_cast<InspectorPanel *>(host->content());
    };
    const auto makePalette = [this] {
        auto *palette = new PalettePanel(m_workspace, m_panels[u"palette"_s]);
        connect(palette, &PalettePanel::tileDragged, m_canvas, &CanvasView::dragFromPalette);
        connect(palette, &PalettePanel::tileDropped, m_canvas, &CanvasView::dropFromPalette);
        connect(
            palette, &PalettePanel::tileDragCancelled, m_canvas, &CanvasView::cancelPaletteDrag);
        connect(palette, &PalettePanel::tileChosen, m_canvas, &CanvasView::addFromPalette);
        return palette;
    };
    const auto makeOutline = [this, inspector] {
        auto *outline = new OutlinePanel(m_workspace);
        connect(
            outline, &OutlinePanel::editRequested, this, [inspector] { inspector()->editName(); });
        return outline;
    };
    m_sidebar->setTitle(addPanel(u"palette"_s, tr("Palette"), makePalette, m_sidebar), tr("Add"));
    addPanel(u"outline"_s, tr("Outline"), makeOutline, m_sidebar);
    m_canvas->setLivingCommands(subjectCommands);
    connect(
        m_canvas, &CanvasView::inspectorWanted, this, [inspector] { inspector()->editFirst(); });
}

void Workbench::editSetting(const QString &path)
{
    reveal(u"inspector"_s);
    static_cast<InspectorPanel *>(m_panels[u"inspector"_s]->content())->editFieldAt(path);
}

void Workbench::addRail()
{
    m_rail = new LazyPanel(u"rail"_s, tr("Sidebar"), [this] {
        auto *rail = new SidebarRail(m_setup, m_actions->action(u"castle.setup"_s));
        connect(rail, &SidebarRail::paletteWanted, this, [this](int group) {
            reveal(u"palette"_s);
            static_cast<PalettePanel *>(m_panels[u"palette"_s]->content())->showGroup(group);
        });
        connect(rail, &SidebarRail::outlineWanted, this, [this] { goTo(u"outline"_s); });
        rail->ensurePolished();
        m_rail->setFixedWidth(std::max(m_rail->width(), rail->sizeHint().width())); // long labels
        return rail;
    });
    m_rail->setHeld(true);
    m_rail->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Ignored);
    m_rail->setFixedWidth(fontMetrics().height() * 5);

    QPushButton *close = newButton(u"closeSidebar"_s, QString(), u"quiet"_s);
    close->setIcon(icon(u"chevron-left"_s, IconTint::Muted));
    close->setAccessibleName(tr("Close the sidebar"));
    close->setToolTip(close->accessibleName());
    m_sidebar->addButton(close);
    connect(close, &QPushButton::clicked, this, [this] { conceal(u"palette"_s); });
}

void Workbench::addPages()
{
    m_pages->addWidget(m_canvas);
    m_pages->addWidget(addPanel(u"preview"_s, tr("Generated files"), [this] {
        auto *files = new PreviewPanel(m_workspace);
        connect(files, &PreviewPanel::problemsRequested, this, [this] { goTo(u"problems"_s); });
        connect(files,
            &PreviewPanel::saveAllWanted,
            m_actions->action(u"file.generate"_s),
            &QAction::trigger);
        connect(files, &PreviewPanel::designWanted, this, [this](const QString &item) {
            setMode(Mode::Design);
            m_workspace->selection.reveal(item);
        });
        return files;
    }));
    m_pages->addWidget(addPanel(u"setup"_s, tr("Set-up checklist"), [this] {
        auto *page = new SetupPage(m_setup, m_actions->action(u"run.deploy"_s));
        connect(page, &SetupPage::backWanted, this, [this] { setMode(Mode::Design); });
        connect(page, &SetupPage::fixWanted, this, &Workbench::fixWanted);
        return page;
    }));
}

void Workbench::addOperatePanels()
{
    addPanel(u"health"_s, tr("Health"), [this] {
        auto *health = new HealthPanel(m_workspace);
        health->setCommands([this] { return commands(subjectCommandIds(*m_workspace)); });
        health->causes()->setRemedies([this](const HealthItem &item) {
            QAction *end = m_actions->action(u"drill.end"_s);
            const bool isDrilled = end->isEnabled() && item.kind <= HealthKind::Disk;
            return (isDrilled ? QList<QAction *> {end} : QList<QAction *>())
                + commands(remedyCommandIds(*m_workspace, item));
        });
        health->addBackupCard(
            m_actions->action(u"cluster.backup"_s), m_actions->action(u"cluster.restore"_s));
        return health;
    });
    addPanel(u"logs"_s, tr("Logs"), [this] { return new LogsPanel(m_workspace); }, m_monitors);
    addPanel(u"usage"_s, tr("Usage"), [this] { return new UsagePanel(m_workspace); }, m_monitors);
    addPanel(
        u"events"_s, tr("Events"), [this] { return new EventsPanel(m_workspace); }, m_monitors);
    const auto makeDrills = [this] {
        QAction *end = m_actions->action(u"drill.end"_s);
        auto *drills = new DrillPanel(m_workspace, end);
        connect(drills, &DrillPanel::endObstacleChanged, end, [end](const QString &reason) {
            setObstacle(end, reason);
        });
        connect(drills,
            &DrillPanel::runningTextChanged,
            m_canvas->viewModel(),
            &CanvasViewModel::setDrillText);
        connect(drills, &DrillPanel::eventsWanted, this, [this] { goTo(u"events"_s); });
        return drills;
    };
    addPanel(u"drills"_s, tr("Failure drills"), makeDrills, m_monitors);
    connect(m_canvas->viewModel(), &CanvasViewModel::healthWanted, this, [this] {
        reveal(u"health"_s);
    });
    connect(
        m_canvas->viewModel(), &CanvasViewModel::drillWanted, this, [this] { goTo(u"drills"_s); });
}

void Workbench::addActivityPanels()
{
    const auto makeProblems = [this] {
        auto *problems = new ProblemsPanel(m_workspace);
        problems->showShortcutOf(m_actions->action(u"castle.nextProblem"_s));
        connect(problems,
            &ProblemsPanel::connectWanted,
            m_actions->action(u"castle.connect"_s),
            &QAction::trigger);
        connect(problems,
            &ProblemsPanel::imagesWanted,
            m_actions->action(u"castle.images"_s),
            &QAction::trigger);
        connect(problems, &ProblemsPanel::fieldWanted, this, [this](const QString &path) {
            if (m_mode == Mode::Design) {
                editSetting(path);
            }
        });
        return problems;
    };
    LazyPanel *problems = addPanel(u"problems"_s, tr("Problems"), makeProblems, m_activity);
    addPanel(
        u"plan"_s, tr("Plan", "panel"), [this] { return new PlanPanel(m_workspace); }, m_activity);
    LazyPanel *run = addPanel(
        u"run"_s, tr("Run", "panel"), [this] { return new RunPanel(m_workspace); }, m_activity);
    addPanel(
        u"history"_s, tr("History"), [this] { return new HistoryPanel(m_workspace); }, m_activity);
    // It must exist before a run begins.
    connect(&m_workspace->run, &RunController::activityChanged, run, &LazyPanel::content);
    m_actions->add(
        u"castle.nextProblem"_s,
        tr("&Next problem"),
        tr("Shows the next problem, and its item on the canvas"),
        this,
        [problems] { static_cast<ProblemsPanel *>(problems->content())->showNextProblem(); },
        Qt::SHIFT | Qt::Key_F7);
}

} // namespace castello
