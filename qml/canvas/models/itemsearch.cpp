// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/canvas/models/itemsearch.h"

#include "model/castle/machine.h"
#include "qml/diagram/itemtip.h"

#include <QHash>

#include <algorithm>

namespace castello {

QStringList searchItems(const QList<CanvasItem> &items, const Castle &castle, const QString &text)
{
    if (text.isEmpty()) {
        return {};
    }
    QHash<QString, QStringList> numbers; // of machines, by path
    for (const Machine &machine : machinesOf(castle)) {
        QStringList &own = numbers[machinePath(machine)];
        own.append(machine.preferredId);
        for (const MachineInterface &interface : machine.interfaces) {
            own.append(interface.address.toString());
        }
    }
    QStringList paths;
    for (const CanvasItem &item : items) {
        const QStringList told
            = QStringList {item.title} + factsOf(item) + numbers.value(item.path);
        const bool fits = std::ranges::any_of(
            told, [&text](const QString &one) { return one.contains(text, Qt::CaseInsensitive); });
        if (fits && !item.path.isEmpty() && !paths.contains(item.path)) {
            paths.append(item.path);
        }
    }
    return paths;
}

} // namespace castello
