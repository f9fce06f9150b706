// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/review/changelist.h"

#include "app/panels/plan/planrows.h"
#include "app/widgets/itemmarks.h"
#include "app/widgets/parts.h"
#include "app/widgets/sentence.h"
#include "app/widgets/style/icons.h"
#include "model/base/text.h"
#include "model/generate/flux/fluxitems.h"
#include "model/generate/generators.h"
#include "model/plan/plansummary.h"
#include "model/preview/impact.h"
#include "model/preview/preview.h"

#include <QBoxLayout>
#include <QFrame>
#include <QLabel>
#include <QLayout>
#include <QMap>
#include <QPushButton>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

struct ChangeRow
{
    Action action = Action::Update;
    QString item;
    QStringList names;
    QString text;
    int reboots = 0;
};

QString machineChangeText(const MachineChange &change, const Machine &machine, bool reboots)
{
    if (change.action == Action::Create) {
        return Text::tr("Create the machine on %3 with %1 vCPU and %2 of memory")
            .arg(machine.cores)
            .arg(machine.memory.toString(), machine.host.host);
    }
    // A pill shows the restart of an updated machine.
    QStringList parts {change.action == Action::Update && reboots ? QString() : change.reason};
    for (const AttributeChange &attribute : change.attributes) {
        parts << (change.action == Action::Delete ? QString() : toText(attribute));
    }
    if (change.action != Action::Update) {
        parts << Text::tr("Will be deleted: %1")
                     .arg(change.losses.isEmpty() ? Text::tr("VM and disks")
                                                  : change.losses.join(u", "));
    }
    parts.removeAll(QString());
    return parts.join(u'\n');
}

QList<ChangeRow> machineChangeRows(const Plan &plan, const Castle &castle)
{
    const QList<Machine> machines = machinesOf(castle);
    const QStringList reboots = rebootsOf(plan);
    QList<ChangeRow> rows;
    for (const MachineChange &change : plan.machines) {
        if (change.action == Action::NoOp || change.action == Action::Read) {
            continue;
        }
        const auto found = std::ranges::find(machines, change.id, &Machine::id);
        const Machine machine = found == machines.cend() ? Machine() : *found;
        const QString item = machine.groupKey.isEmpty() ? QString() : machinePath(machine);
        const QString text = machineChangeText(change, machine, reboots.contains(change.name));
        auto row = std::ranges::find_if(rows, [&](const ChangeRow &other) {
            return other.action == change.action && other.text == text
                && keyOf(other.item) == keyOf(item);
        });
        if (row == rows.end()) {
            row = rows.insert(row, {change.action, item, {}, text});
        }
        row->names << change.name;
        std::ranges::sort(
            row->names, {}, [](const QString &name) { return std::pair(name.size(), name); });
        row->reboots += int(reboots.count(change.name));
    }
    return rows;
}

QList<ChangeRow> volumeChangeRows(const Plan &plan)
{

    QList<ChangeRow> rows;
    for (const VolumeChange &volume : plan.volumes) {
        rows.append(
            {actionOf(volume.fate), u"components.longhorn"_s, {volume.name}, toText(volume)});
    }
    return rows;
}

QList<ChangeRow> fileChangeRows(const Plan &plan, const Castle &castle)
{
    QMap<QString, ChangeRow> rows;
    for (const FileChange &file : plan.files) {
        const Action action = file.kind == FileChange::Kind::Added ? Action::Create
            : file.kind == FileChange::Kind::Deleted               ? Action::Delete
                                                                   : Action::Update;
        // An application that the castle no longer has is named by its folder.
        const QStringList folders = file.path.split(u'/');
        const bool isRemovedApp
            = action == Action::Delete && folders.size() == 4 && folders.first() == u"apps";
        const QString item = isRemovedApp ? appPath(folders.at(2))
                                          : itemOfFile(castle, kWorkloadsFolder + file.path);
        ChangeRow &row = rows[item];
        row.action = row.names.isEmpty() || row.action == action ? action : Action::Update;
        row.item = item;
        row.names << file.path;
    }
    for (ChangeRow &row : rows) {
        const int count = int(row.names.size());
        row.text = count == 1 ? row.names.first() : Text::tr("%n file(s) in Git", nullptr, count);
        const QString part = partOfItem(row.item); // cert-manager, not its key certManager
        row.names = {part.isEmpty() ? row.item.section(u'.', -1) : part};
    }
    return rows.values();
}

QLayout *newChangeRow(const ChangeRow &row,
    const Castle &castle,
    const std::function<void(const QString &)> &showDiff)
{
    QBoxLayout *line
        = newRow({newPill(actionSign(row.action),
                      row.action == Action::Create || row.action == Action::Update ? Tone::Pending
                                                                                   : Tone::Error),
                     new IconView(24, itemTile(castle, row.item))},
            10,
            {10, 5, 8, 5});
    QLabel *names = newParagraph(row.names.join(u", "), u"title"_s);
    names->setFixedWidth(190);
    line->addWidget(names);
    line->addWidget(newParagraph(row.text, u"muted"_s), 1);
    if (row.reboots > 0) {
        line->addWidget(newPill(Text::tr("%n reboot(s)", nullptr, row.reboots), Tone::Warning));
    }
    if (showDiff && row.action == Action::Update) {
        QPushButton *diff = newButton(u"reviewDiff"_s, Text::tr("Diff"), u"link"_s);
        diff->setToolTip(Text::tr("Closes the review, and shows the changes of %1 in the Code view")
                .arg(row.names.first()));
        QObject::connect(
            diff, &QPushButton::clicked, diff, [showDiff, item = row.item] { showDiff(item); });
        line->addWidget(diff);
    }
    return line;
}

} // namespace

QWidget *newChangeList(
    const Plan &plan, const Castle &castle, const std::function<void(const QString &)> &showDiff)
{
    QBoxLayout *column = newColumn({});
    const auto addTitle = [column](const QString &sentence) { // “Machines: 1 to create.”
        QLabel *title = newLabel(sentence.section(u':', 0, 0), u"title"_s);
        QLabel *summary = newParagraph(sentence.section(u':', 1).trimmed(), u"muted"_s);
        title->setAlignment(Qt::AlignTop);
        column->addLayout(newRow({title, {summary, 1}}, 10, {0, 8, 0, 0}));
        return summary;
    };
    const auto addRows = [&](const QString &name, const QList<ChangeRow> &rows, bool hasDiffs) {
        if (rows.isEmpty()) {
            return;
        }
        QBoxLayout *lines = newColumn({}, 0);
        for (const ChangeRow &row : rows) {
            lines->addWidget(newFrame(lines->count() == 0 ? QString() : u"line"_s,
                newChangeRow(row, castle, hasDiffs ? showDiff : nullptr)));
        }
        QFrame *card = newFrame(u"card"_s, lines);
        card->setObjectName(name);
        column->addWidget(card);
    };
    for (const QString &note : plan.noteTexts()) {
        column->addLayout(newRow({new IconView(16, icon(u"information"_s, IconTint::Accent)),
            {newParagraph(asSentence(note, castle)), 1}}));
    }
    enum { Machines, Services, Git, Data };
    const QStringList sentences = summarySentences(plan, castle);
    addTitle(sentences.at(Machines))->setObjectName(u"consentSum"_s);
    addRows(plan.summary().destroy > 0 ? u"consentLosses"_s : u"consentMachines"_s,
        machineChangeRows(plan, castle),
        true);
    if (!plan.volumes.isEmpty()) {
        addTitle(sentences.at(Data));
        addRows(u"consentVolumes"_s, volumeChangeRows(plan), false);
    }
    addTitle(sentences.at(Services));
    addTitle(sentences.at(Git));
    addRows(u"consentFiles"_s, fileChangeRows(plan, castle), true);
    return newFrame({}, column);
}

} // namespace castello
