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
#include "app/window/workbench.h"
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

TopBarMenus makeMenus(QMenuBar *bar,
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
    fill(file,
        actions,
        {kSeparator,
            u"file.save"_s,
            u"file.saveAs"_s,
            u"file.generate"_s,
            u"file.siteFiles"_s,
            u"file.exportTofu"_s});
    fill(file->addMenu(Text::tr("Dia&gram")),
        actions,
        {u"diagram.export"_s, u"diagram.copy"_s, kSeparator, u"diagram.hideAddresses"_s});
    fill(file,
        actions,
        {kSeparator, u"file.settings"_s, kSeparator, u"file.close"_s, u"file.quit"_s});
    fill(bar->addMenu(Text::tr("&Edit")),
        actions,
        QStringList {u"edit.undo"_s, u"edit.redo"_s, u"edit.discard"_s, kSeparator}
            + CanvasCommands::ids());
    QMenu *view = bar->addMenu(Text::tr("&View"));
    fill(view,
        actions,
        {u"view.commandPalette"_s,
            kSeparator,
            u"mode.design"_s,
            u"mode.code"_s,
            u"mode.operate"_s,
            kSeparator});
    fill(view->addMenu(Text::tr("&Go to")), actions, panels.ids());
    QMenu *toggles = view->addMenu(Text::tr("Panels"));
    for (const QString &panel : Workbench::panelIds()) {
        fill(toggles, actions, {u"view."_s + panel});
    }
    fill(view,
        actions,
        {kSeparator,
            u"view.zoomIn"_s,
            u"view.zoomOut"_s,
            u"view.fit"_s,
            u"view.actualSize"_s,
            kSeparator});
    fill(view->addMenu(Text::tr("Diagram li&nes")), actions, DiagramCommands::flowIds());
    fill(view->addMenu(Text::tr("&Theme")), actions, ThemeCommands::ids());
    fill(view,
        actions,
        {u"view.fold"_s, u"view.menuBar"_s, u"view.resetLayout"_s, u"view.fullScreen"_s});
    QMenu *castle = bar->addMenu(Text::tr("&Castle"));
    fill(castle,
        actions,
        {u"castle.validate"_s, u"castle.nextProblem"_s, kSeparator, u"castle.setup"_s});
    for (const ProviderUi &ui : providerUis()) {
        fill(castle, actions, {ui.connectCommand()});
    }
    for (const ProviderTool &tool : providerTools()) {
        fill(castle, actions, {tool.id});
    }
    fill(castle->addMenu(Text::tr("Secrets")),
        actions,
        {u"secret.set"_s, u"secret.allow"_s, u"secret.remove"_s, kSeparator, u"secret.import"_s});
    fill(castle,
        actions,
        {u"castle.port"_s,
            u"castle.kubeconfig"_s,
            u"castle.talosconfig"_s,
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
            u"flux.doctor"_s,
            u"cluster.renew"_s,
            kSeparator,
            u"run.move"_s,
            u"run.destroy"_s,
            u"run.resetLab"_s});
    QMenu *cluster = bar->addMenu(Text::tr("C&luster"));
    fill(cluster,
        actions,
        {u"cluster.log"_s,
            u"cluster.open"_s,
            u"cluster.shell"_s,
            u"cluster.console"_s,
            kSeparator,
            u"cluster.restart"_s,
            u"cluster.migrate"_s,
            u"cluster.scale"_s,
            u"cluster.cordon"_s,
            u"cluster.drain"_s,
            u"cluster.uncordon"_s,
            u"cluster.outOfService"_s,
            kSeparator,
            u"cluster.backup"_s,
            u"cluster.restore"_s,
            u"cluster.leftVolumes"_s,
            kSeparator,
            u"cluster.longhorn"_s,
            u"cluster.traefik"_s,
            u"cluster.stopForwarding"_s,
            kSeparator});
    fill(cluster->addMenu(Text::tr("Maintenance")),
        actions,
        {u"cluster.upkeep"_s, u"cluster.recover"_s, u"cluster.recoverFrom"_s, u"cluster.adopt"_s});
    fill(cluster->addMenu(Text::tr("Failure drills")),
        actions,
        {u"drill.power-cut"_s,
            u"drill.crash"_s,
            u"drill.full-disk"_s,
            u"drill.dhcp"_s,
            u"drill.lost-etcd"_s,
            u"drill.end"_s});
    fill(bar->addMenu(Text::tr("&Help")),
        actions,
        {u"help.welcome"_s,
            u"help.shortcuts"_s,
            u"help.log"_s,
            u"help.report"_s,
            kSeparator,
            u"help.about"_s});

    QWidget *window = bar->parentWidget();
    const TopBarMenus menus {new QMenu(window), new QMenu(window), new QMenu(window)};
    menus.main->addActions(bar->actions());
    // Shortcuts need a visible widget while the bar is hidden. On the window itself, those of the
    // canvas would work in every panel.
    auto *shortcuts = new QWidget(window);
    shortcuts->resize(0, 0);
    shortcuts->addActions(bar->actions());
    fill(menus.exports,
        actions,
        {u"diagram.export"_s,
            u"diagram.copy"_s,
            kSeparator,
            u"file.generate"_s,
            u"file.exportTofu"_s,
            kSeparator,
            u"castle.kubeconfig"_s,
            u"castle.talosconfig"_s});
    QObject::connect(
        menus.castles, &QMenu::aboutToShow, window, [menus, &actions, &settings, files] {
            fillRecent(menus.castles, settings, files);
            fill(menus.castles,
                actions,
                {kSeparator,
                    u"file.new"_s,
                    u"file.open"_s,
                    u"file.import"_s,
                    kSeparator,
                    u"file.save"_s,
                    u"file.saveAs"_s,
                    u"file.close"_s});
        });
    return menus;
}

} // namespace castello
