// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/living/backupcard.h"

#include "app/panels/review/labnote.h"
#include "app/widgets/parts.h"
#include "app/workspace.h"
#include "model/base/text.h"
#include "model/health/assess.h"
#include "model/health/rootcauses.h"

#include <QAction>
#include <QFrame>
#include <QLabel>

namespace castello {

using namespace Qt::StringLiterals;

QWidget *newBackupCard(Workspace *workspace, QAction *backUp, QAction *restore)
{
    auto *mark = new IconView(16);
    QLabel *age = newParagraph({});
    age->setObjectName(u"backupAge"_s);
    QLabel *note = newParagraph({}, u"note"_s);
    note->setObjectName(u"backupNote"_s);
    QPushButton *now = newButton(u"backUpNow"_s, backUp);
    now->setText(Text::tr("Back up now"));
    QFrame *card = newFrame(u"tile"_s,
        newColumn({newRow({mark, {age, 1}}),
                      note,
                      newRow({now, newButton(u"restoreBackup"_s, restore), nullptr})},
            8,
            {14, 10, 14, 10}));
    card->setAccessibleName(Text::tr("Backups"));
    // The button is disabled during the backup, so Qt would move the focus to another panel.
    QObject::connect(now, &QPushButton::clicked, card, qOverload<>(&QWidget::setFocus));
    const auto refresh = [workspace, mark, age, note] {
        const HealthModel &health = *workspace->monitor.health();
        const BackupSummary backups = backupSummaryOf(health.items());
        QStringList notes;
        if (backups.backedUp > 0 && workspace->access.clockFactor() > 1) {
            notes << Text::tr("Ages are in lab time, which runs faster.");
        }
        if (workspace->access.place() == Place::Lab) {
            notes << labVolumesNote(workspace->session.castle());
        }
        note->setText(notes.join(u' ').trimmed());
        note->setHidden(note->text().isEmpty());
        const int count = int(backups.volumes.size());
        mark->setIcon(toneIcon(count == 0   ? Tone::Neutral
                : backups.backedUp == count ? Tone::Ok
                                            : Tone::Warning));
        const bool isRead = std::ranges::any_of(health.items(), [](const HealthItem &item) {
            return item.kind == HealthKind::KubernetesApi && item.state < HealthState::Unknown;
        });
        age->setText(count == 0 && !isRead
                ? Text::tr("Backups are unknown until Kubernetes responds.")
                : count == 0 ? Text::tr("No Longhorn volumes were found.")
                : backups.backedUp == 0
                ? Text::tr("No backup yet: %1").arg(someOf(backups.unprotected))
                : Text::tr("Last backup %1, for %2 of %n volume(s)", nullptr, count)
                      .arg(agoText(backups.oldest, health.now()))
                      .arg(backups.backedUp));
    };
    refresh();
    QObject::connect(&workspace->monitor, &CastleMonitor::changed, card, refresh);
    return card;
}

} // namespace castello
