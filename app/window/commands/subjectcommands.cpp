// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/subjectcommands.h"

#include "app/window/commands/counterparts.h"
#include "app/workspace.h"
#include "model/edit/itempath.h"

namespace castello {

using namespace Qt::StringLiterals;

QStringList subjectCommandIds(const Workspace &workspace)
{
    const CastleMonitor &monitor = workspace.monitor;
    const bool isLab = workspace.access.place() == Place::Lab;
    const auto subject = monitor.subject();
    const auto selected
        = monitor.isSubjectSelected() && monitor.phase() == CastleMonitor::Phase::Watching && !isLab
        ? itemKindAt(workspace.selection.current())
        : std::nullopt;
    QStringList ids;
    const auto add = [&ids](bool applies, const QString &some) {
        ids += applies ? some.split(u' ') : QStringList();
    };
    const auto is = [&subject](HealthKind kind) { return subject && subject->kind == kind; };
    add(selected == ItemKind::Longhorn, u"cluster.longhorn"_s);
    add(selected == ItemKind::Ingress, u"cluster.traefik"_s);
    add(subject && !subject->logs.isEmpty(), u"cluster.log"_s);
    add(is(HealthKind::Workload), u"cluster.open cluster.shell cluster.restart cluster.scale"_s);
    add((is(HealthKind::Machine) || is(HealthKind::Host)) && !isLab, u"cluster.console"_s);
    add(is(HealthKind::Machine),
        u"cluster.restart cluster.cordon cluster.drain cluster.uncordon"_s);
    add(is(HealthKind::Machine) && subject->state == HealthState::Failed,
        u"cluster.outOfService"_s);
    add(is(HealthKind::Volume) && subject->type.isEmpty(), u"cluster.restore"_s);
    add(isLab && is(HealthKind::Host), u"drill.power-cut drill.dhcp"_s);
    add(isLab && is(HealthKind::Machine), u"drill.crash drill.full-disk"_s);
    return ids;
}

QStringList remedyCommandIds(const Workspace &workspace, const HealthItem &item)
{
    QStringList ids;
    if (const auto &command = item.diagnosis.remedy.command) {
        ids << counterpartOf(*command);
    }
    if (item.kind == HealthKind::Machine && item.state == HealthState::Suspended) {
        ids << u"cluster.uncordon"_s;
    } else if (item.kind == HealthKind::Machine && item.state == HealthState::Failed) {
        ids << (item.reason == u"Gone" ? u"run.deploy"_s : u"cluster.restart"_s)
            << u"cluster.outOfService"_s;
    } else if (item.kind == HealthKind::Volume && item.type.isEmpty()
        && item.state == HealthState::Failed) {
        ids << u"cluster.restore"_s;
    } else if (item.kind == HealthKind::Provider && workspace.access.place() != Place::Lab) {
        ids << u"castle.setup"_s;
    }
    if (!ids.contains(u"go.logs")) {
        ids << (item.logs.isEmpty() ? u"go.events"_s : u"cluster.log"_s);
    }
    ids.removeAll(u"go.health");
    ids.removeDuplicates();
    return ids;
}

} // namespace castello
