// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/menus.h"

#include "app/providers/providerui.h"
#include "app/window/actionregistry.h"
#include "app/window/commands/canvascommands.h"
#include "app/window/commands/diagramcommands.h"
#include "app/window/commands/filecommands.h"
#include "app/window/commands/panelcommands.h"
#include "app/window/commands/themecommands.h"
#include "model/base/text.h"

#include <QFileInfo>
#include <QMenu>
#include <QMenuBar>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QString kSeparator;

void fill(QMenu *menu, const ActionRegistry &actions, const QStringList &ids)
{
    menu->setToolTipsVisible(true);
    for (const QString &id : ids) {
        if (id == kSeparator) {
            menu->addSeparator();
        } else {
            menu->addAction(actions.action(id));
        }
    }
}

void fillRecent(QMenu *menu, const Settings &settings, FileCommands *files)
{
    menu->clear();
    int number = 0;
    for (const QString &path : settings.recentFiles()) {
        const QString name = QFileInfo(path).fileName().replace(u'&', u"&&"_s);
        ++number;
        QAction *action = menu->addAction(number < 10 ? u"&%1  %2"_s.arg(number).arg(name) : name,
            files,
            [files, path] { files->openAsking(path); });
        action->setToolTip(path);
        action->setEnabled(QFileInfo::exists(path));
    }
    menu->setToolTipsVisible(true);
}

} // namespace

void makeMenus(QMenuBar *bar,
    const ActionRegistry &actions,
    const Settings &settings,
    FileCommands *files,
    const PanelCommands &panels)
{
    QMenu *file = bar->addMenu(Text::tr("&File"));
    fill(file,
        actions,
        {u"file.new"_s,
            u"file.newFromSample"_s,
            u"file.import"_s,
            u"file.importFolder"_s,
            u"file.open"_s});
    QMenu *recent = file->addMenu(Text::tr("Open r&ecent"));
    recent->setObjectName(u"recentMenu"_s);
    const auto refresh = [recent, &settings, files] { fillRecent(recent, settings, files); };
    QObject::connect(recent, &QMenu::aboutToShow, recent, refresh);
    QObject::connect(file, &QMenu::aboutToShow, recent, [recent, &settings] {
        recent->setEnabled(!settings.recentFiles().isEmpty());
    });
    fill(file, actions, {kSeparator, u"file.save"_s, u"file.saveAs"_s, u"file.exportTofu"_s});
    fill(file->addMenu(Text::tr("Dia&gram")),
        actions,
        {u"diagram.export"_s, u"diagram.copy"_s, kSeparator, u"diagram.hideAddresses"_s});
    fill(file,
        actions,
        {kSeparator, u"file.settings"_s, kSeparator, u"file.close"_s, u"file.quit"_s});
    fill(bar->addMenu(Text::tr("&Edit")),
        actions,
        QStringList {u"edit.undo"_s, u"edit.redo"_s, kSeparator} + CanvasCommands::ids());
    QMenu *view = bar->addMenu(Text::tr("&View"));
    fill(view, actions, {u"view.commandPalette"_s});
    fill(view->addMenu(Text::tr("&Go to")), actions, panels.ids());
    fill(view,
        actions,
        {kSeparator,
            u"view.palette"_s,
            u"view.outline"_s,
            u"view.inspector"_s,
            u"view.problems"_s,
            u"view.plan"_s,
            u"view.run"_s,
            u"view.history"_s,
            u"view.preview"_s,
            u"view.text"_s,
            u"view.health"_s,
            u"view.events"_s,
            u"view.logs"_s,
            u"view.usage"_s,
            u"view.drills"_s,
            kSeparator,
            u"view.zoomIn"_s,
            u"view.zoomOut"_s,
            u"view.fit"_s,
            u"view.actualSize"_s,
            kSeparator});
    fill(view->addMenu(Text::tr("Li&nes")), actions, DiagramCommands::flowIds());
    fill(view->addMenu(Text::tr("&Theme")), actions, ThemeCommands::ids());
    fill(view, actions, {u"view.fold"_s, u"view.resetLayout"_s, u"view.fullScreen"_s});
    QMenu *castle = bar->addMenu(Text::tr("&Castle"));
    fill(castle, actions, {u"castle.validate"_s, u"castle.nextProblem"_s, kSeparator});
    for (const ProviderUi &ui : providerUis()) {
        fill(castle, actions, {ui.connectCommand()});
    }
    fill(castle,
        actions,
        {u"castle.port"_s,
            u"castle.kubeconfig"_s,
            u"castle.snapshot"_s,
            u"castle.versions"_s,
            u"castle.copyIdentity"_s,
            kSeparator,
            u"castle.arrange"_s,
            u"castle.alignLeft"_s,
            u"castle.alignTop"_s,
            u"castle.distribute"_s});
    fill(bar->addMenu(Text::tr("&Run", "menu")),
        actions,
        {u"run.plan"_s,
            u"run.deploy"_s,
            kSeparator,
            u"run.pause"_s,
            u"run.cancel"_s,
            u"run.resume"_s,
            u"run.refresh"_s,
            kSeparator,
            u"flux.compare"_s,
            u"flux.reconcile"_s,
            u"flux.suspend"_s,
            u"flux.resume"_s,
            kSeparator,
            u"run.destroy"_s,
            u"run.resetLab"_s});
    fill(bar->addMenu(Text::tr("C&luster")),
        actions,
        {u"cluster.log"_s,
            u"cluster.open"_s,
            u"cluster.shell"_s,
            u"cluster.console"_s,
            kSeparator,
            u"cluster.restart"_s,
            u"cluster.scale"_s,
            u"cluster.cordon"_s,
            u"cluster.drain"_s,
            u"cluster.uncordon"_s,
            u"cluster.outOfService"_s,
            u"cluster.restore"_s,
            kSeparator,
            u"cluster.longhorn"_s,
            u"cluster.traefik"_s,
            u"cluster.stopForwarding"_s,
            kSeparator,
            u"drill.power-cut"_s,
            u"drill.crash"_s,
            u"drill.full-disk"_s,
            u"drill.dhcp"_s,
            u"drill.lost-etcd"_s});
    fill(bar->addMenu(Text::tr("&Help")),
        actions,
        {u"help.welcome"_s, u"help.shortcuts"_s, u"help.log"_s, kSeparator, u"help.about"_s});
}

} // namespace castello
