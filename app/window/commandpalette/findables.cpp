// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commandpalette/findables.h"

#include "app/panels/canvas/canvasview.h"
#include "app/panels/inspector/yamlblockdialog.h"
#include "app/window/actionregistry.h"
#include "app/window/workbench.h"
#include "app/workspace.h"
#include "model/base/text.h"
#include "qml/canvas/models/paletteentries.h"

#include <QPushButton>

namespace castello {

using namespace Qt::StringLiterals;

QList<QAction *> findablesOf(
    Workspace *workspace, Workbench *workbench, const ActionRegistry &actions, QObject *owner)
{
    QList<QAction *> all;
    const auto add = [&](QString text, const std::function<void()> &act) {
        all.append(new QAction(text.replace(u'&', "&&"_L1), owner));
        QObject::connect(all.last(), &QAction::triggered, workbench, act);
    };
    for (const QString &setting : {Text::tr("Language"),
             Text::tr("Key store"),
             Text::tr("Speed of the lab"),
             Text::tr("Autosave"),
             Text::tr("Mouse wheel")}) {
        add(Text::tr("Settings: %1").arg(setting),
            [action = actions.action(u"file.settings"_s)] { action->trigger(); });
    }
    if (!workbench->isVisible()) {
        return all;
    }
    if (CanvasViewModel *canvas = workbench->canvas()->viewModel();
        canvas->isEmpty() && workspace->session.isReadable()) {
        add(Text::tr("Add: %1").arg(Text::tr("Small cluster")),
            [canvas] { canvas->addSmallCluster(); });
    }
    for (const CanvasItem &item : workbench->canvas()->viewModel()->items()->items()) {
        if (!item.path.isEmpty()) {
            add(item.kindName.isEmpty() ? item.title : u"%1 (%2)"_s.arg(item.title, item.kindName),
                [=, path = item.path] {
                    workspace->selection.reveal(path);
                    workbench->goTo(u"canvas"_s);
                });
        }
        if (item.kind == ItemKind::Machine) {
            add(Text::tr("Talos config of %1").arg(item.title), [=, path = item.path] {
                workspace->selection.select(path);
                workbench->setMode(Workbench::Mode::Code);
            });
        }
    }
    if (auto *maximise = workbench->findChild<QPushButton *>(u"maximiseMonitors"_s);
        maximise->isVisible()) {
        add(maximise->text(), [maximise] { maximise->toggle(); });
    }
    add(Text::tr("Edit the versions, to upgrade Talos or Kubernetes"), [=] {
        workspace->selection.select({});
        workbench->editSetting(u"versions.talos"_s);
    });
    for (const QString &chart : workspace->session.castle().charts.keys()) {
        add(Text::tr("Helm values of %1").arg(chart),
            [=] { openYamlBlock(&workspace->session, chartPath(chart), workbench); });
    }
    for (const Group &group : workspace->session.castle().groups) {
        add(Text::tr("Add a machine to %1").arg(group.key),
            [workbench, path = groupPath(group.key)] {
                workbench->goTo(u"canvas"_s);
                workbench->canvas()->viewModel()->stepGroup(path, 1);
            });
    }
    for (const PaletteEntry &entry : paletteEntries()) {
        if (workspace->session.isReadable()
            && addFromPalette(workspace->session.castle(), entry.kind)) {
            const bool isGroup
                = entry.kind == PaletteKind::ControlPlanes || entry.kind == PaletteKind::Workers;
            const QString text = isGroup ? Text::tr("Add a new group: %1") : Text::tr("Add: %1");
            add(text.arg(entry.label), [workbench, kind = entry.kind] {
                workbench->goTo(u"canvas"_s);
                workbench->canvas()->addFromPalette(kind);
            });
        }
    }
    for (const HealthItem &item : workspace->monitor.health()->items()) {
        if (!item.logs.isEmpty()) {
            add(Text::tr("Log of %1").arg(item.name), [=, id = item.id()] {
                workspace->monitor.setSubject(id);
                workbench->goTo(u"logs"_s);
            });
        }
        if (QAction *drill = actions.action(u"drill.power-cut"_s);
            item.kind == HealthKind::Host && drill->isEnabled()) {
            add(Text::tr("Failure drill: cut the power of %1").arg(item.name.section(u'/', -1)),
                [=, id = item.id()] {
                    workspace->monitor.setSubject(id);
                    drill->trigger();
                });
        }
    }
    return all;
}

} // namespace castello
