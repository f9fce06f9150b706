// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/canvas/painting/legend.h"

#include "model/base/text.h"
#include "qml/diagram/drawing/diagramcolors.h"
#include "qml/theme/theme.h"

#include <QLocale>
#include <QMap>

namespace castello {

QList<LegendEntry> legendOf(const QList<CanvasItem> &items)
{
    QMap<ItemState, int> counts;
    for (const CanvasItem &item : items) {
        if (item.kind == ItemKind::Machine && item.state != ItemState::Drawn) {
            ++counts[item.state];
        }
    }
    QList<LegendEntry> entries;
    for (auto it = counts.cbegin(); it != counts.cend(); ++it) {
        const QString text = Text::tr("%1 %2", "how many machines are in a state: 3 running")
                                 .arg(QLocale().toString(*it), toText(it.key()));
        const StateLook look = lookOf(it.key());
        entries.append({look, DiagramColors(Theme::instance()->isDark()).tone(look.tone), text});
    }
    return entries;
}

} // namespace castello
