// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// What lookout.h keeps over time: the providers' tasks, usage, and the news of each look.
#include "backends/async/lanes.h"
#include "backends/engine/core/deploymentrecord.h"
#include "backends/engine/core/site.h"
#include "backends/engine/health/lookout.h"
#include "backends/kubernetes/kubernetesstreams.h"
#include "model/edit/itempath.h"
#include "model/health/assess.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

Async<bool> measure(LookoutPointer lookout, QString machine, std::stop_token stop)
{
    ObservedCastle &seen = lookout->seen;
    const auto kubernetes = lookout->cluster->kubernetes();
    const QJsonObject object = seen.kubernetesNode(machine);
    if (!kubernetes || object.isEmpty() || seen.isDown(machine)) {
        co_return true;
    }
    const auto summary = co_await askStatsSummary(kubernetes->route(), machine, stop);
    if (!summary) {
        co_return false;
    }
    for (UsageSeries series : readStatsSummary(*summary, lookout->site->now())) {
        if (series.kind == UsageSeries::Kind::Machine) {
            series.limit.millicores
                = object[u"status"][u"capacity"][u"cpu"].toString().toInt() * 1000LL;
        } else {
            series.items = seen.itemsIn(series.name.section(u'/', 0, 0));
        }
        if (series.kind == UsageSeries::Kind::Pod
            && seen.objects.value(Watched::Pods)
                .value(series.name)
                .value(u"spec")[u"hostNetwork"]
                .toBool()) {
            UsagePoint &point = series.points.last();
            point.received = point.sent = 0; // these are the machine's
        }
        series.items += seen.machines.value(machine).items;
        addUsage(seen.usage, series);
    }
    co_return true;
}

} // namespace

Async<void> lookAtTasks(LookoutPointer lookout, QDateTime since, std::stop_token stop)
{
    const ObservedCastle &seen = lookout->seen;
    for (const auto &[key, provider] : lookout->site->providers.asKeyValueRange()) {
        QList<HostRef> hosts;
        QHash<QString, InspectedMachine> byVm;
        for (const InspectedMachine &machine : seen.machines) {
            if (machine.vm && machine.host.provider == key
                && !seen.providerTroubles.contains(key)) {
                byVm.insert(machine.vm->id, machine);
                if (!hosts.contains(machine.host) && !seen.isOffline(machine.host)) {
                    hosts.append(machine.host);
                }
            }
        }
        const auto tasks = co_await provider->endedTasks(hosts, since, stop);
        for (const EndedTask &task : tasks.value_or(QList<EndedTask>())) {
            // An earlier VM may have had the same id. The provider's clock may be a little behind.
            constexpr int kClockSkewSeconds = 60;
            const auto vm = byVm.value(task.subject).vm;
            // Transfers have no subject, so those from after this castle's VMs belong to another.
            const bool isTransfer = task.type == u"imgcopy" || task.type == u"download";
            const auto isNewer = [&task](const InspectedMachine &it) {
                return oldestCreation({*it.vm}) >= task.startedAt;
            };
            if ((task.subject.isEmpty() && (!isTransfer || std::ranges::any_of(byVm, isNewer)))
                || (vm && task.startedAt.addSecs(kClockSkewSeconds) >= oldestCreation({*vm}))) {
                const InspectedMachine about = byVm.value(
                    task.subject, {task.host.toString(), {hostPath(task.host)}, false, task.host});
                const QString text = task.who + u' ' + task.text;
                lookout->pendingEvents.append({task.id,
                    task.startedAt,
                    CastleEvent::Source::Provider,
                    !task.failure.isEmpty(),
                    about.name,
                    about.items,
                    printable(task.type),
                    quoted(task.failure.isEmpty() ? text : text + u": "_s + task.failure)});
            }
        }
    }
    co_return unlessStopped(stop);
}

Async<bool> lookAtUsage(LookoutPointer lookout, QStringList machines, std::stop_token stop)
{
    const QDateTime begun = lookout->site->now();
    CASTELLO_CO_TRY(answers,
        inLanes<bool, QString>(machines, kHealthLanes, [lookout, stop](const QString &name) {
            return measure(lookout, name, stop);
        }));
    thinOut(lookout->seen.usage, lookout->site->now());
    lookout->measuredAt = begun;
    co_return unlessStopped(stop).transform(
        [&answers] { return !std::ranges::contains(answers, Result<bool>(false)); });
}

HealthNews digest(Lookout &lookout)
{
    const QDateTime now = lookout.seen.now = lookout.site->now();
    HealthNews news {nextReport(lookout.report, assessHealth(lookout.seen), now)};
    news.summary = news.report.summary();
    news.measuredAt = lookout.measuredAt;
    news.isRefused = std::ranges::contains(
        lookout.seen.providerTroubles, ErrorCode::PermissionDenied, &Error::code);
    news.changes = changesBetween(lookout.report, news.report);
    news.events = lookout.records.keepEvents(
        std::exchange(lookout.pendingEvents, {}) + healthEvents(lookout.report, news.report), now);
    news.recordsTrouble = lookout.records.trouble();
    lookout.report = news.report;
    return news;
}

Async<HealthNews> firstNews(LookoutPointer lookout, std::stop_token stop)
{
    const QDateTime now = lookout->site->now();
    if (lookout->report.time < lookout->seen.createdAt()) { // the report is of an earlier cluster
        lookout->report = {};
    }
    lookout->seen.usage = lookout->records.readUsage(now);
    if (lookout->seen.isDeployed()) {
        auto tasks = lookAtTasks(lookout, now.addDays(-7), stop);
        const auto measured = co_await lookAtUsage(lookout, lookout->seen.machines.keys(), stop);
        CASTELLO_CO_CHECK(std::move(tasks));
        if (!measured) {
            co_return std::unexpected(measured.error());
        }
        lookout->records.keepUsage(lookout->seen.usage, now);
    }
    HealthNews news = digest(*lookout);
    if (lookout->seen.isDeployed() || !news.changes.gone.isEmpty()) {
        lookout->records.keepReport(news.report);
    }
    news.changes = {news.report.items, {}};
    news.elsewhere = otherDeployments(*lookout->site);
    news.usage = lookout->seen.usage;
    news.recordsTrouble = lookout->records.trouble();
    if (!news.recordsTrouble) {
        news.events = lookout->records.readEvents(now);
    }
    co_return news;
}

} // namespace castello
