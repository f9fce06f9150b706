// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/palette/sidebarrail.h"

#include "app/run/setupstatus.h"
#include "app/widgets/itemmarks.h"
#include "app/widgets/parts.h"
#include "app/widgets/style/icons.h"
#include "qml/canvas/models/paletteentries.h"

#include <QAction>
#include <QKeyEvent>
#include <QToolButton>

namespace castello {

using namespace Qt::StringLiterals;

SidebarRail::SidebarRail(SetupStatus *setup, QAction *openSetup)
{
    setAccessibleName(tr("Closed sidebar"));
    QBoxLayout *column = newColumn({}, 2, {2, 8, 2, 8});
    setLayout(column);
    QToolButton *find = addButton(u"find"_s, icon(u"search"_s, IconTint::Muted), tr("Find"));
    find->setToolTip(tr("Opens the palette and its search"));
    connect(find, &QToolButton::clicked, this, [this] { Q_EMIT paletteWanted(-1); });

    const QList<PaletteGroup> groups = paletteGroups();
    for (int index = 0; index < groups.size(); ++index) {
        const PaletteGroup &group = groups.at(index);
        if (group.shortTitle.isEmpty()) {
            continue;
        }
        const PaletteEntry first = paletteEntry(group.kinds.first());
        QToolButton *button = addButton(first.id, itemTile(first.icon), group.shortTitle);
        button->setToolTip(tr("Opens the palette at “%1”").arg(group.title));
        connect(
            button, &QToolButton::clicked, this, [this, index] { Q_EMIT paletteWanted(index); });
    }

    QToolButton *outline
        = addButton(u"outline"_s, icon(u"outline"_s, IconTint::Muted), tr("Outline"));
    outline->setToolTip(tr("Lists the items of the castle"));
    connect(outline, &QToolButton::clicked, this, &SidebarRail::outlineWanted);

    column->addStretch(1);
    QToolButton *checklist
        = addButton(u"setup"_s, icon(u"checklist"_s, IconTint::Accent), tr("Set up"));
    connect(checklist, &QToolButton::clicked, openSetup, &QAction::trigger);
    const auto showProgress = [setup, checklist] {
        if (setup->isChecked()) {
            checklist->setText(tr("Set up") + u'\n'
                + tr("%1 of %2", "steps that are ready")
                    .arg(setup->readyCount())
                    .arg(setup->stepCount()));
        } else if (setup->lastProgress().isEmpty()) { // after an edit, the last count stays
            checklist->setText(tr("Set up"));
        }
        checklist->setToolTip(setup->isChecked() || setup->lastProgress().isEmpty()
                ? setup->title()
                : tr("Last check: %1").arg(setup->lastProgress()));
        checklist->setAccessibleDescription(setup->title());
    };
    showProgress();
    connect(setup, &SetupStatus::changed, checklist, showProgress);
}

void SidebarRail::keyPressEvent(QKeyEvent *event)
{
    auto *button = qobject_cast<QToolButton *>(focusWidget());
    if (button != nullptr && (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)) {
        button->click();
    } else {
        QFrame::keyPressEvent(event);
    }
}

QToolButton *SidebarRail::addButton(const QString &name, const QIcon &picture, const QString &text)
{
    auto *button = new QToolButton;
    button->setObjectName(u"rail."_s + name);
    button->setProperty("role", u"rail"_s);
    button->setToolButtonStyle(Qt::ToolButtonTextUnderIcon);
    button->setSizePolicy(QSizePolicy::Minimum, QSizePolicy::Fixed);
    button->setIconSize({26, 26});
    button->setIcon(picture);
    button->setText(text);
    layout()->addWidget(button);
    return button;
}

} // namespace castello
