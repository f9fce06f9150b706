// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/run/drilljob.h"

#include "backends/async/clock.h"
#include "backends/engine/folders.h"
#include "backends/lab/client/labcontrol.h"
#include "backends/lab/client/labpaths.h"
#include "model/base/text.h"

#include <QJsonArray>

namespace castello {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

Async<void> runDrill(
    DrillOrder order, std::function<void(const Vitals &)> tell, std::stop_token stop)
{
    const QString lab = labSocketPath(labFolder());
    const QJsonArray vms = QJsonArray::fromStringList(order.vms);
    const QJsonObject look {{u"request"_s, u"vitals"_s},
        {u"vms"_s, vms},
        {u"namespaces"_s, QJsonArray::fromStringList(order.namespaces)}};
    const QJsonObject begin {{u"request"_s, u"drill"_s},
        {u"vms"_s, vms},
        {u"kind"_s, stableName(order.drill.kind)},
        {u"target"_s, order.drill.target},
        {u"seconds"_s, int(order.drill.duration.count())}};
    CASTELLO_CO_TRY(first, askLab(lab, look, stop));
    const Vitals before = vitalsFromJson(first);
    if (before.gauges.isEmpty() || !before.isWhole()) {
        co_return failure(ErrorCode::Conflict,
            Text::tr("A drill begins with everything up; see Health for what is not."));
    }
    tell(before);
    CASTELLO_CO_CHECK(askLab(lab, begin, stop));
    const SystemClock clock;
    auto lastTrouble = before.time + order.drill.duration;
    for (;;) {
        CASTELLO_CO_TRY(answer, askLab(lab, look, stop));
        const Vitals now = vitalsFromJson(answer);
        tell(now);
        lastTrouble = now.isWhole() ? lastTrouble : std::max(lastTrouble, now.time);
        if (now.time > std::min(lastTrouble + 40s, before.time + order.drill.duration + 15min)) {
            co_return {};
        }
        CASTELLO_CO_CHECK(clock.sleepFor(200ms, stop));
    }
}

} // namespace castello
