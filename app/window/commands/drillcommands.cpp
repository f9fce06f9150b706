// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/drillcommands.h"

#include "app/panels/living/drillpanel.h"
#include "app/window/actionregistry.h"
#include "app/window/workbench.h"
#include "app/workspace.h"
#include "model/base/text.h"

namespace castello {

void addDrillCommands(Workspace *workspace, ActionRegistry *actions, Workbench *workbench)
{
    const auto add = [=](Drill::Kind kind, const QString &text, const QString &purpose) {
        QAction *action = actions->add(QStringLiteral("drill.") + stableName(kind), text);
        describe(action, purpose);
        QObject::connect(action, &QAction::triggered, workbench, [=] {
            workbench->reveal(QStringLiteral("drills"));
            workbench->findChild<DrillPanel *>()->begin(
                kind, workspace->monitor.subject().value_or(HealthItem()).name);
        });
        const auto follow = [workspace, action] {
            const CastleMonitor &monitor = workspace->monitor;
            const QString obstacle = drillObstacle(*workspace);
            setObstacle(action,
                !obstacle.isEmpty()                                     ? obstacle
                    : monitor.phase() != CastleMonitor::Phase::Watching ? monitor.summary()
                    : workspace->live.isRunning() ? DrillPanel::tr("Wait for the run to end")
                                                  : QString());
        };
        QObject::connect(&workspace->monitor, &CastleMonitor::changed, workbench, follow);
        follow();
    };
    add(Drill::Kind::PowerCut,
        Text::tr("Cut the &power"),
        Text::tr("A drill in the simulated lab: the selected host, or the first one, loses power "
                 "for a while"));
    add(Drill::Kind::Crash,
        Text::tr("Cras&h a machine"),
        Text::tr("A drill in the simulated lab: the selected machine, or the first one, crashes "
                 "and is restarted later"));
    add(Drill::Kind::FullDisk,
        Text::tr("F&ill a machine's disk"),
        Text::tr("A drill in the simulated lab: the system disk of the selected machine, or the "
                 "first one, is full for a while"));
    add(Drill::Kind::Dhcp,
        Text::tr("Give &machines new DHCP leases"),
        Text::tr("A drill in the simulated lab: every host reboots, so machines without a static "
                 "address get a new one"));
    add(Drill::Kind::LostEtcd,
        Text::tr("Lose &etcd and recover"),
        Text::tr("A drill in the simulated lab: every control plane loses its etcd data, which is "
                 "then restored from a snapshot"));
    QAction *end = actions->add(QStringLiteral("drill.end"), Text::tr("E&nd the drill"));
    describe(end, Text::tr("Repairs the simulated failure now"));
    setObstacle(end, DrillPanel::tr("No failure drill is running"));
}

} // namespace castello
