// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/workspace.h"

namespace castello::test {

/// The first news of healthy workers with nine services and five pods each, a day of usage and ten
/// events each; the application `blog` runs on the first.
inline HealthNews madeUpNews(int machines)
{
    using namespace Qt::StringLiterals;
    const QDateTime now = QDateTime::currentDateTimeUtc();
    HealthNews news {{now}, u"Everything is healthy."_s};
    news.usage.emplace();
    QList<HealthItem> &items = news.changes.changed;
    for (int number = 1; number <= machines; ++number) {
        const QString name = u"worker-%1"_s.arg(number);
        const QStringList paths {
            u"groups.worker.machines."_s + name, u"providers.home.hosts.pve"_s};
        items.append({.kind = HealthKind::Machine,
            .name = name,
            .items = paths,
            .logs = {{LogSource::Kind::Kernel, name}}});
        for (int part = 0; part < 9; ++part) {
            const QString service = u"service%1"_s.arg(part);
            items.append({.kind = HealthKind::Service,
                .name = name + u'/' + service,
                .items = paths,
                .logs = {{LogSource::Kind::Service, name, service}}});
        }
        for (int part = 0; part < 10; ++part) {
            news.events.append({name + QString::number(part),
                now.addSecs(news.events.size() - 100'000),
                CastleEvent::Source::Talos,
                part == 0,
                name,
                paths,
                u"Running"_s,
                u"Health check successful"_s});
        }
        for (int pod = 0; pod <= 5; ++pod) {
            UsageSeries series {pod == 0 ? UsageSeries::Kind::Machine : UsageSeries::Kind::Pod,
                pod == 0 ? name : u"web/%1-%2"_s.arg(name).arg(pod),
                paths};
            for (qint64 point = 0; point <= 288; ++point) {
                series.points.append({now.toSecsSinceEpoch() + (point - 288) * 300,
                    100LL * number + point,
                    point << 20,
                    1 << 30,
                    point << 16,
                    point << 15});
            }
            news.usage->insert(series.id(), series);
        }
    }
    items.append({.kind = HealthKind::Workload,
        .name = u"blog/blog"_s,
        .type = u"Deployment"_s,
        .items = {u"apps.blog"_s, u"groups.worker.machines.worker-1"_s},
        .logs = {{LogSource::Kind::Container, u"worker-1"_s, u"blog"_s, u"blog"_s, u"blog-1"_s}},
        .replicas = 2});
    for (HealthItem &item : items) {
        item.since = now.addSecs(-7200);
    }
    return news;
}

/// Tells the monitor this, and keeps it from believing the looks of the run controller, which find
/// nothing.
inline void playNews(Workspace *workspace, const HealthNews &news)
{
    workspace->run.disconnect(&workspace->monitor);
    workspace->live.disconnect(&workspace->monitor);
    workspace->monitor.take(news);
}

/// News that one of the first news' items has failed.
inline HealthNews failureOf(const HealthNews &first, const QString &id)
{
    using namespace Qt::StringLiterals;
    HealthItem item = *std::ranges::find(first.changes.changed, id, &HealthItem::id);
    item.set(HealthState::Failed, u"Broken"_s, u"<b>bold</b>"_s, {u"It broke."_s, u"Mend it."_s});
    item.consequence = u"It does not respond."_s;
    return {first.report, u"1 item needs attention."_s, {{item}, {}}};
}

} // namespace castello::test
