// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/maintoolbar.h"

#include "app/widgets/focus.h"
#include "app/widgets/style/appstyle.h"
#include "app/widgets/style/icons.h"
#include "model/providers/porting.h"

#include <QComboBox>
#include <QLabel>
#include <QToolButton>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr int kCloudRole = Qt::UserRole + 1;
constexpr int kFirstCloudRow = 2;

QWidget *makeSpring(QWidget *parent)
{
    auto *spring = new QWidget(parent);
    spring->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
    return spring;
}

} // namespace

MainToolBar::MainToolBar(Workspace *workspace, const ActionRegistry *actions, QWidget *parent)
    : QToolBar(tr("Main toolbar"), parent)
    , m_workspace(workspace)
    , m_actions(actions)
{
    setObjectName(u"mainToolBar"_s);
    setMovable(false);
    setContextMenuPolicy(Qt::PreventContextMenu);
    setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    addButton(u"file.new"_s, u"new"_s, u"newButton"_s)
        ->defaultAction()
        ->setIconText(tr("New", "castle"));
    addButton(u"edit.undo"_s, u"undo"_s, u"undoButton"_s)
        ->setToolButtonStyle(Qt::ToolButtonIconOnly); // their names would push the others about
    addButton(u"edit.redo"_s, u"redo"_s, u"redoButton"_s)
        ->setToolButtonStyle(Qt::ToolButtonIconOnly);
    addButton(u"castle.validate"_s, u"check"_s, u"validateButton"_s);
    addButton(u"run.plan"_s, u"plan"_s, u"planButton"_s);
    addWidget(makeSpring(this));
    addPlaceSelector();
    QToolButton *deploy = addButton(u"run.deploy"_s, u"deploy"_s, u"deployButton"_s);
    deploy->defaultAction()->setIcon(icon(u"deploy"_s, IconTint::Accent)); // in the menu
    const auto showKey = [deploy, action = deploy->defaultAction()] {
        deploy->setAccessibleName(plainText(action));
        action->setIconText(u"%1  %2"_s
                .arg(plainText(action), action->shortcut().toString(QKeySequence::NativeText))
                .trimmed());
    };
    showKey();
    connect(deploy->defaultAction(), &QAction::changed, deploy, showKey);
    const auto showOnAccent = [deploy] {
        deploy->setIcon(icon(u"deploy"_s,
            deploy->property("role") == u"primary"_s ? IconTint::OnAccent : IconTint::Accent));
    };
    connect(deploy->defaultAction(), &QAction::changed, deploy, showOnAccent);
    QToolButton *destroy = addButton(u"run.destroy"_s, u"destroy"_s, u"destroyButton"_s);
    destroy->defaultAction()->setIcon(icon(u"destroy"_s, IconTint::Error));

    connect(&workspace->session, &DocumentSession::documentChanged, this, &MainToolBar::showPlace);
    connect(&workspace->access, &SiteAccess::placeChanged, this, &MainToolBar::showPlace);
    connect(&workspace->run, &RunController::activityChanged, this, &MainToolBar::showPlace);
    // Each is loud only where it has something to do.
    const auto showRoles = [workspace, deploy, destroy, showOnAccent] {
        const LiveState &live = workspace->live;
        const bool isDone = live.isPlanCurrent() && live.plan()->isEmpty()
            && live.plan()->purpose == Plan::Purpose::Deploy;
        const bool isThere = live.world() && !live.world()->ownership.ours.isEmpty();
        setRole(deploy, isDone ? QString() : u"primary"_s);
        setRole(destroy, isThere ? u"danger"_s : QString());
        showOnAccent();
    };
    connect(&workspace->live, &LiveState::planChanged, this, showRoles);
    connect(&workspace->live, &LiveState::worldChanged, this, showRoles);
    showRoles();
    showPlace();
}

// Else Deploy and Destroy, which stand last, would go into the overflow menu.
void MainToolBar::resizeEvent(QResizeEvent *event)
{
    constexpr int kWideEnough = 1000;
    for (const QString &name : {u"newButton"_s, u"validateButton"_s, u"planButton"_s}) {
        findChild<QToolButton *>(name)->setToolButtonStyle(
            width() < kWideEnough ? Qt::ToolButtonIconOnly : Qt::ToolButtonTextBesideIcon);
    }
    QToolBar::resizeEvent(event);
}

void MainToolBar::mousePressEvent(QMouseEvent *event)
{
    finishTyping();
    QToolBar::mousePressEvent(event);
}

QToolButton *MainToolBar::addButton(const QString &id, const QString &iconName, const QString &name)
{
    QAction *action = m_actions->action(id);
    action->setIcon(icon(iconName));
    addAction(action);
    auto *button = qobject_cast<QToolButton *>(widgetForAction(action));
    button->setObjectName(name);
    button->setFocusPolicy(Qt::TabFocus);
    return button;
}

void MainToolBar::addPlaceSelector()
{
    auto *label = new QLabel(tr("Pr&ovider"), this);
    label->setProperty("role", u"muted"_s);
    m_place = new QComboBox(this);
    m_place->setObjectName(u"placeSelector"_s);
    m_place->setAccessibleName(tr("Provider"));
    m_place->setMinimumContentsLength(12);
    m_place->setToolTip(
        tr("Where Deploy and Destroy work: in the lab, a simulation on this computer, or at the "
           "castle's own providers"));
    m_place->addItem(icon(u"lab"_s), QString(), int(Place::Lab));
    m_place->addItem(icon(u"host"_s), QString(), int(Place::Providers));
    m_place->insertSeparator(m_place->count());
    m_place->addItem(icon(u"new"_s), m_actions->action(u"castle.connect"_s)->iconText());
    label->setBuddy(m_place);
    addWidget(label);
    addWidget(m_place);
    connect(m_place, &QComboBox::activated, this, [this] {
        if (m_place->currentData().isNull()) { // a wish, not a place
            showPlace();
            m_actions->action(u"castle.connect"_s)->trigger();
        } else {
            m_workspace->access.setPlace(
                Place(m_place->currentData().toInt()), m_place->currentData(kCloudRole).toString());
        }
    });
}

void MainToolBar::showClouds(const QStringList &clouds)
{
    if (std::exchange(m_clouds, clouds) == clouds) {
        return;
    }
    while (m_place->itemData(kFirstCloudRow, kCloudRole).isValid()) {
        m_place->removeItem(kFirstCloudRow);
    }
    int row = kFirstCloudRow;
    for (const QString &cloud : clouds) {
        m_place->insertItem(row, icon(u"lab"_s), tr("Lab as %1").arg(cloud), int(Place::Lab));
        m_place->setItemData(row++, cloud, kCloudRole);
        m_place->insertItem(
            row, icon(u"cloud"_s), tr("%1 (real account)").arg(cloud), int(Place::Providers));
        m_place->setItemData(row++, cloud, kCloudRole);
    }
}

void MainToolBar::showPlace()
{
    const Castle &castle = m_workspace->session.castle();
    const QStringList providers = castleAt(castle).providers.keys();
    QStringList clouds = cloudsOf(castle);
    clouds.removeIf([&providers](const QString &key) { return providers.contains(key); });
    showClouds(clouds);

    m_place->setItemText(0, tr("Lab (rehearsal)"));
    m_place->setItemText(
        1, providers.isEmpty() ? tr("Providers: none yet") : providers.join(u", "_s));
    for (int row = 0; row < m_place->count(); ++row) {
        if (m_place->itemData(row) == int(m_workspace->access.place())
            && m_place->itemData(row, kCloudRole).toString() == m_workspace->access.cloud()) {
            m_place->setCurrentIndex(row);
        }
    }

    m_place->setItemData(1, m_workspace->access.obstacleAt(Place::Providers), Qt::ToolTipRole);
    m_place->setEnabled(!m_workspace->run.isBusy());
}

} // namespace castello
