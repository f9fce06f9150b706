// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/statusline.h"

#include "app/panels/living/drillpanel.h"
#include "app/widgets/elidedlabel.h"
#include "app/widgets/focus.h"
#include "app/widgets/parts.h"
#include "app/widgets/style/icons.h"
#include "app/window/actionregistry.h"
#include "model/base/text.h"
#include "model/health/rootcauses.h"

#include <QAccessible>
#include <QAction>
#include <QLabel>
#include <QPushButton>
#include <QTextDocument>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QLabel *makeLabel(const QString &name, QWidget *parent)
{
    auto *label = new ElidedLabel(parent);
    label->setObjectName(name);
    label->setProperty("role", u"muted"_s);
    label->setTextFormat(Qt::PlainText);
    return label;
}

} // namespace

StatusLine::StatusLine(Workspace *workspace, const ActionRegistry &actions, QWidget *parent)
    : QStatusBar(parent)
    , m_workspace(workspace)

    , m_world(makeLabel(u"worldState"_s, this))
    , m_elsewhere(makeLabel(u"deployedElsewhere"_s, this))
    , m_plan(makeLabel(u"planState"_s, this))
    , m_health(new QPushButton(this))
    , m_backUp(newButton(u"statusBackUp"_s, actions.action(u"cluster.backup"_s), u"link"_s))
    , m_drills(newButton(u"statusDrills"_s, actions.action(u"go.drills"_s), u"link"_s))
    , m_problems(new QPushButton(this))
{
    setObjectName(u"statusLine"_s);
    setSizeGripEnabled(false);
    setContentsMargins(8, 0, 8, 0);
    m_health->setObjectName(u"healthState"_s);
    m_health->setProperty("role", u"quiet"_s);
    m_problems->setObjectName(u"problemCount"_s);
    m_problems->setProperty("role", u"quiet"_s);
    m_problems->setToolTip(tr("Shows the problems"));
    addWidget(m_health);
    addWidget(m_world, 1);
    m_backUp->setText(Text::tr("Back up now"));
    addPermanentWidget(m_backUp);
    m_drills->setText(tr("Try a failure"));
    addPermanentWidget(m_drills);
    addPermanentWidget(m_elsewhere);
    addPermanentWidget(m_plan);
    addPermanentWidget(m_problems);
    connect(m_health, &QPushButton::clicked, this, &StatusLine::healthClicked);
    connect(&workspace->monitor, &CastleMonitor::changed, this, &StatusLine::showHealth);
    connect(&workspace->monitor, &CastleMonitor::changed, this, &StatusLine::showWorld);
    connect(&workspace->monitor, &CastleMonitor::attentionChanged, this, [this] {
        QAccessibleAnnouncementEvent news(this, m_workspace->monitor.summary());
        QAccessible::updateAccessibility(&news);
    });
    connect(m_problems, &QPushButton::clicked, this, &StatusLine::problemsClicked);
    connect(&workspace->live, &LiveState::worldChanged, this, &StatusLine::showWorld);
    connect(&workspace->live, &LiveState::troublesChanged, this, &StatusLine::showWorld);
    connect(&workspace->run, &RunController::activityChanged, this, &StatusLine::showWorld);
    const WorldPoller *poller = &workspace->monitor.poller();
    connect(poller, &WorldPoller::readingBegan, this, &StatusLine::showWorld);
    connect(poller, &WorldPoller::looked, this, &StatusLine::showWorld);
    connect(&workspace->access, &SiteAccess::placeChanged, this, &StatusLine::showWorld);
    connect(&workspace->live, &LiveState::planChanged, this, &StatusLine::showPlan);
    connect(&workspace->live, &LiveState::planChanged, this, &StatusLine::showProblems);
    connect(
        &workspace->session, &DocumentSession::documentChanged, this, &StatusLine::showProblems);
    showWorld();
    showPlan();
    showHealth();
    showProblems();
}

void StatusLine::offer(QAction *command)
{
    QPushButton *button = newButton(u"activityButton"_s, command, u"quiet"_s);
    button->setIcon(icon(u"chevron-up"_s, IconTint::Muted));
    addPermanentWidget(button);
}

void StatusLine::showWorld()
{
    const auto &view = m_workspace->live.world();
    const QString place = m_workspace->access.place() == Place::Lab ? tr("Lab")
        : !m_workspace->access.cloud().isEmpty()
        ? m_workspace->access.cloud()
        : targetName(m_workspace->access.castle(), Place::Providers);
    QString state = tr("machines not queried yet");
    int total = 0;
    int ready = 0;
    if (view) {
        total = int(view->ownership.ours.size());
        ready = int(std::ranges::count_if(
            view->world.machines, [](const ObservedMachine &machine) { return machine.isReady; }));
        if (m_workspace->live.attentionCount() > 0) { // a VM on a lost host is nobody's
            const QList<HealthItem> &items = m_workspace->monitor.health()->items();
            const auto isMachine
                = [](const HealthItem &it) { return it.kind == HealthKind::Machine; };
            total = int(std::ranges::count_if(items, isMachine));
            ready = int(std::ranges::count_if(items, [&](const HealthItem &it) {
                return isMachine(it) && it.state <= HealthState::Suspended
                    && it.state != HealthState::Progressing;
            }));
        }
        state = total == 0   ? tr("nothing deployed")
            : ready == total ? tr("%n machine(s) ready", nullptr, total)
                             : tr("%1 of %n machine(s) ready", nullptr, total).arg(ready);
    }
    using Activity = RunController::Activity;
    switch (m_workspace->run.activity()) {
    case Activity::Idle:
        state = m_workspace->monitor.poller().isReading() ? tr("refreshing…") : state;
        break;
    case Activity::Planning:
        state = tr("planning…");
        break;
    case Activity::Running:
        state = m_workspace->run.isPaused() ? tr("run paused") : tr("run in progress…");
        break;
    case Activity::Cancelling:
        state = tr("stopping…");
        break;
    case Activity::Verifying:
        state = tr("verifying…");
        break;
    case Activity::Resetting:
        state = tr("resetting…");
        break;
    }
    const HealthModel &health = *m_workspace->monitor.health();
    const QStringList machines {tr("%1: %2", "place: how it stands").arg(place, state)};
    m_world->setText((machines + healthPhrases(health.items(), health.now())).join(u"  ·  "));
    setShown(m_backUp,
        m_workspace->session.castle().components.backups && !m_workspace->run.isBusy()
            && !backupSummaryOf(health.items()).unprotected.isEmpty(),
        m_problems);
    setShown(m_drills,
        drillObstacle(*m_workspace).isEmpty() && !m_workspace->run.isBusy() && health.rowCount() > 0
            && health.attentionCount() == 0,
        m_problems);
    showElsewhere(view ? view->elsewhere : QList<OtherDeployment>());
}

void StatusLine::showElsewhere(const QList<OtherDeployment> &others)
{
    QStringList phrases;
    QStringList sentences;
    for (const OtherDeployment &other : others) {
        const auto &known = other.deployment;
        phrases << (known
                ? tr("Deployed on %1: %2")
                      .arg(other.provider,
                          monthlyCostText(known->dollarsPerMonth, known->hasUnknownPrices))
                : tr("A cluster may run on %1").arg(other.provider));
        sentences << other.toText();
    }
    m_elsewhere->setText(phrases.join(u"  ·  "));
    m_elsewhere->setToolTip(sentences.join(u'\n'));
    m_elsewhere->setAccessibleDescription(sentences.join(u' '));
    m_elsewhere->setVisible(!others.isEmpty());
}

void StatusLine::showPlan()
{
    const LiveState &live = m_workspace->live;
    m_plan->setVisible(live.plan() && live.isPlanCurrent());
    m_plan->setText(tr("Plan is current"));
}

void StatusLine::showHealth()
{
    CastleMonitor &monitor = m_workspace->monitor;
    const bool hasFailed = monitor.phase() == CastleMonitor::Phase::Failed;
    const int count = int(m_workspace->live.unplanned(monitor.health()->troubles()).size());
    const bool isPlanned = count == 0 && monitor.health()->attentionCount() > 0;
    const HealthState state = hasFailed ? HealthState::Unknown
        : isPlanned                     ? HealthState::Progressing
                                        : monitor.health()->worstState();
    m_health->setText(hasFailed ? tr("Health is unknown")
            : isPlanned         ? tr("Changing as planned")
            : count > 0         ? tr("%n need(s) attention", nullptr, count)
                                : toText(state));
    m_health->setIcon(healthIcon(state));
    m_health->setToolTip(monitor.summary());
    m_health->setAccessibleDescription(monitor.summary());
    const bool isKnown = hasFailed || monitor.phase() == CastleMonitor::Phase::Watching;
    setShown(m_health, isKnown && !monitor.isDestroying(), m_problems);
}

void StatusLine::showProblems()
{
    const QList<Diagnostic> problems = m_workspace->problems();
    const int count = int(problems.size());
    const bool isWrong = hasErrors(problems);
    // A plain “0 problems” would contradict a failure that the health shows in the same line.
    m_problems->setText(count == 0 ? tr("0 design problems") : tr("%n problem(s)", nullptr, count));
    m_problems->setIcon(count == 0 ? QIcon()
                                   : icon(isWrong ? u"error"_s : u"warning"_s,
                                         isWrong ? IconTint::Error : IconTint::Warning));
}

} // namespace castello
