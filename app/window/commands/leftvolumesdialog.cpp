// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/leftvolumesdialog.h"

#include "app/widgets/formdialog.h"
#include "model/base/text.h"
#include "model/base/units.h"

#include <QComboBox>
#include <QListWidget>
#include <QLocale>
#include <QPushButton>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QString leftVolumeLine(const LivingVolume &volume)
{
    const QString time = QLocale().toString(volume.backedUpAt.toLocalTime(), QLocale::ShortFormat);
    return u"%1\n%2 · %3"_s.arg(volume.name(),
        Mebibytes {volume.bytes >> 20}.toString(),
        time.isEmpty() ? Text::tr("no backup") : Text::tr("last backup %1").arg(time));
}

} // namespace

void openLeftVolumesDialog(QWidget *parent,
    const VolumeInventory &inventory,
    const std::function<void(const Operation &)> &then)
{
    const bool isEmpty = inventory.leftBehind.isEmpty();
    const QString title = Text::tr("Volumes left behind");
    auto *dialog = new FormDialog(parent,
        u"leftVolumesDialog"_s,
        title,
        isEmpty ? Text::tr("No volume is left behind. A volume is listed here after you remove or "
                           "rename its application, or restore a backup.")
                : Text::tr("These volumes keep their data, but no application uses them. The next "
                           "step shows what changes."),
        isEmpty ? QString() : Text::tr("&Attach…"));
    if (isEmpty) {
        dialog->open();
        return;
    }
    auto *list = new QListWidget;
    list->setObjectName(u"leftVolumes"_s);
    list->setAccessibleName(title);
    for (const LivingVolume &volume : inventory.leftBehind) {
        list->addItem(leftVolumeLine(volume));
    }
    list->setCurrentRow(0);
    dialog->addWidget(list);
    QStringList claims;
    std::ranges::transform(inventory.inUse, std::back_inserter(claims), &LivingVolume::claim);
    claims.removeAll(QString());
    const QComboBox *claim
        = dialog->addChoice(u"attachTo"_s, Text::tr("Attach to the PVC"), claims);
    const auto selected = [=] { return inventory.leftBehind.at(list->currentRow()); };
    dialog->setCheck([=] {
        const auto replaced = inventory.findReplaced(claim->currentText(), selected());
        return claims.isEmpty()
            ? Text::tr("No PVC is in use. Deploy an application with a volume first.")
            : replaced ? QString()
                       : replaced.error().toString();
    });
    QObject::connect(dialog, &QDialog::accepted, dialog, [=] {
        then({.kind = Operation::Kind::AttachVolume,
            .target = selected().volume,
            .claim = claim->currentText()});
    });
    const QPushButton *remove = dialog->addButton(u"deleteVolume"_s, Text::tr("&Delete…"));
    QObject::connect(remove, &QPushButton::clicked, dialog, [=] {
        dialog->reject();
        then({Operation::Kind::DeleteVolume, selected().volume});
    });
    dialog->open();
}

} // namespace castello
