// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/run/drilljob.h"

#include "backends/async/clock.h"
#include "backends/engine/core/site.h"
#include "backends/engine/observation/observer.h"
#include "backends/engine/operations/recovery.h"
#include "backends/engine/workflow/engine.h"
#include "backends/lab/client/labcontrol.h"
#include "backends/lab/client/labpaths.h"
#include "backends/opening/target.h"
#include "model/base/text.h"

#include <QJsonArray>

namespace castello {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// `noRun` keeps other runs out until the recovery takes the journal itself.
Async<void> recoverLater(SitePointer site,
    std::shared_ptr<Journal> noRun,
    QString snapshot,
    std::chrono::seconds delay,
    std::stop_token stop)
{
    CASTELLO_CO_CHECK(site->clock->sleepFor(delay, stop));
    noRun.reset();
    RecoveryWorkflow recovery(site, snapshot);
    CASTELLO_CO_CHECK(recovery.perform(WorkflowView(), stop));
    co_return {};
}

/// Whichever of two fails first ends the other.
Async<void> endingOnFailure(Async<void> task, std::stop_source both)
{
    const auto outcome = co_await std::move(task);
    if (!outcome) {
        both.request_stop();
    }
    co_return outcome;
}

} // namespace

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
    const QJsonObject end {{u"request"_s, u"endDrill"_s}, {u"target"_s, order.drill.target}};
    CASTELLO_CO_TRY(first, askLab(lab, look, stop));
    const Vitals before = vitalsFromJson(first);
    if (before.gauges.isEmpty() || !before.isWhole()) {
        co_return failure(ErrorCode::Conflict,
            Text::tr("A failure drill can start only when everything is up. See Health for the "
                     "components that are down."));
    }
    tell(before);
    CASTELLO_CO_CHECK(askLab(lab, begin, stop));
    const SystemClock clock;
    auto repair = before.time + order.drill.duration;
    auto lastTrouble = before.time;
    for (;;) {
        CASTELLO_CO_TRY(answer, askLab(lab, look, stop));
        const Vitals now = vitalsFromJson(answer);
        tell(now);
        if (order.endEarly.stop_requested() && now.time < repair) {
            CASTELLO_CO_CHECK(askLab(lab, end, stop));
            repair = now.time;
        }
        lastTrouble = now.isWhole() ? lastTrouble : now.time;
        if (now.time > std::min(std::max(lastTrouble, repair) + 40s, repair + 15min)) {
            co_return {};
        }
        CASTELLO_CO_CHECK(clock.sleepFor(200ms, stop));
    }
}

Async<void> runRecoveryDrill(SitePointer site,
    DrillOrder order,
    std::function<void(const Vitals &)> tell,
    std::stop_token stop)
{
    auto noRun = takeJournal(*site);
    if (!noRun) {
        co_return std::unexpected(noRun.error());
    }
    CASTELLO_CO_TRY(cluster, locate(site, stop));
    const EtcdProgress unheard = [](const QString &, qint64) { };
    CASTELLO_CO_TRY(kept, backUpEtcd(cluster, {}, unheard, stop));
    std::stop_source both;
    const std::stop_callback link(stop, [&both] { both.request_stop(); });
    auto watching = endingOnFailure(runDrill(order, tell, both.get_token()), both);
    const auto recovered = co_await endingOnFailure(
        recoverLater(
            site, *std::move(noRun), kept.backup.path, order.drill.duration, both.get_token()),
        both);
    const auto watched = co_await std::move(watching);
    co_return recovered || recovered.error().code == ErrorCode::Cancelled ? watched : recovered;
}

} // namespace castello
