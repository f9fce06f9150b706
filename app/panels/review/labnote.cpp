// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/review/labnote.h"

#include "model/base/text.h"

namespace castello {

QString labVolumesNote(const Castle &castle)
{
    QStringList charts = castle.charts.keys();
    if (castle.components.monitoring) {
        charts.prepend(Text::tr("Monitoring"));
    }
    return charts.isEmpty() || !castle.components.longhorn
        ? QString()
        : Text::tr("The lab does not create the volumes of Helm charts: %1. A real cluster does.")
              .arg(charts.join(u", "));
}

} // namespace castello
