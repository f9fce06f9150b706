// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/targetswitch.h"

#include "app/widgets/parts.h"
#include "app/workspace.h"
#include "model/providers/porting.h"

#include <QAction>
#include <QFileInfo>
#include <QMenu>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

enum TargetSegment { LabSegment, RealSegment, MenuSegment };

} // namespace

TargetSwitch::TargetSwitch(Workspace *workspace)
    : Segments(tr("Deploy target"))
    , m_workspace(workspace)
    , m_menu(new QMenu(this))
{
    setObjectName(u"targetSwitch"_s);
    add(u"targetLab"_s, {})->setToolTip(tr("Deploy to a simulation on this computer"));
    add(u"targetReal"_s, {})->setToolTip(tr("Deploy to real machines"));
    add(u"targetMenu"_s, {})->setMenu(m_menu);
    setTone(at(LabSegment), Tone::Warning);
    connect(m_menu, &QMenu::aboutToShow, this, &TargetSwitch::fillMenu);
    connect(this, &Segments::chosen, this, [this](int segment) {
        segment == MenuSegment ? refresh()
                               : choose({segment == LabSegment ? Place::Lab : Place::Providers});
    });
    connect(&workspace->session, &DocumentSession::documentChanged, this, &TargetSwitch::refresh);
    connect(&workspace->access, &SiteAccess::placeChanged, this, &TargetSwitch::refresh);
    connect(&workspace->run, &RunController::activityChanged, this, &TargetSwitch::refresh);
    refresh();
}

void TargetSwitch::setCompact(bool isCompact)
{
    if (std::exchange(m_isCompact, isCompact) != isCompact) {
        refresh();
    }
}

QStringList TargetSwitch::clouds() const
{
    const Castle &castle = m_workspace->session.castle();
    QStringList keys = cloudsOf(castle);
    keys.removeIf(
        [own = castleAt(castle).providers](const QString &key) { return own.contains(key); });
    return keys;
}

QString TargetSwitch::nameOf(const Target &target) const
{
    const QString name
        = targetName(castleAt(m_workspace->session.castle(), target.provider), target.place);
    return target.provider.isEmpty() || clouds().size() < 2
        ? name
        : withoutMnemonic(target.provider) + u": "_s + name;
}

void TargetSwitch::choose(const Target &target)
{
    m_workspace->access.setPlace(target.place, target.provider);
    refresh();
    if (!target.isLab() && !QFileInfo::exists(m_workspace->access.journalFolder())) {
        Q_EMIT setupWanted();
    }
}

void TargetSwitch::fillMenu()
{
    m_menu->clear();
    for (const QString &cloud : QStringList {QString()} + clouds()) {
        for (const Target &target :
            {Target {Place::Lab, cloud}, Target {Place::Providers, cloud}}) {
            QAction *entry
                = m_menu->addAction(nameOf(target), this, [this, target] { choose(target); });
            entry->setCheckable(true);
            entry->setChecked(target == m_workspace->access.target());
        }
    }
}

void TargetSwitch::refresh()
{
    const Target target = m_workspace->access.target();
    const QStringList others = clouds();
    const bool isInMenu = m_isCompact || !target.provider.isEmpty();
    at(LabSegment)->setText(nameOf({Place::Lab}));
    at(RealSegment)->setText(nameOf({Place::Providers}));
    at(MenuSegment)
        ->setText(nameOf(isInMenu ? target : Target {Place::Providers, others.value(0)}));
    at(LabSegment)->setHidden(m_isCompact);
    at(RealSegment)->setHidden(m_isCompact);
    at(MenuSegment)->setHidden(!isInMenu && others.isEmpty());
    setTone(at(MenuSegment), target.isLab() ? Tone::Warning : Tone::Neutral);
    setCurrent(isInMenu ? MenuSegment : target.isLab() ? LabSegment : RealSegment);
    setEnabled(!m_workspace->run.isBusy());
    layout()->activate();
}

} // namespace castello
