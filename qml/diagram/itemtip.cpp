// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/diagram/itemtip.h"

#include "model/base/text.h"

namespace castello {

namespace {

QString joined(QStringList lines)
{
    lines.removeDuplicates();
    lines.removeAll(QString());
    return lines.join(u'\n');
}

} // namespace

QStringList factsOf(const CanvasItem &item)
{
    QStringList facts
        = item.kind == ItemKind::Machine ? QStringList() : QStringList {item.detail, item.footer};
    std::ranges::transform(item.badges, std::back_inserter(facts), &Badge::text);
    return facts + item.lines;
}

QString itemTip(const CanvasItem &item)
{
    QStringList lines {item.title};
    lines.append(factsOf(item));
    for (const Capacity &capacity : item.capacity) {
        lines.append(capacity.explanation);
    }
    if (item.state != ItemState::Drawn) {
        lines << toText(item.state) << item.symptom;
    }
    if (!item.problemText.isEmpty()) {
        lines.append(item.problemText);
    }
    return joined(lines);
}

QString spokenName(const CanvasItem &item)
{
    return item.kindName.isEmpty()
        ? item.title
        : Text::tr("%1 %2", "kind and name of an item").arg(item.kindName, item.title);
}

QString spokenText(const CanvasItem &item)
{
    // A machine has a state even when nothing is known of it yet.
    const bool hasState
        = item.kind == ItemKind::Machine || lookOf(item.state).mark != CanvasLook::Mark::None;
    const QString count = item.count ? Text::tr("%Ln machine(s)", nullptr, *item.count) : QString();
    return joined(item.whereabouts + factsOf(item)
        + QStringList {
            count, hasState ? toText(item.state) : QString(), item.symptom, item.problemText});
}

} // namespace castello
