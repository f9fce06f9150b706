// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/health/healthwatch.h"
#include "tests/backends/engine/told.h"

namespace castello::test {

/// Three control planes and three workers on three hosts, with Flux, Longhorn, a blog of two
/// replicas with its certificate, and a claim; deployed and at rest.
class LivingStage : public CastleStage
{
public:
    explicit LivingStage(const Castle &wanted = wholeCastle())
        : CastleStage(wanted)
    {
        using namespace Qt::StringLiterals;
        castle.gitops = wanted.gitops;
        if (const QString why = deployFailure(*this); !why.isEmpty()) {
            qFatal("%s", qPrintable(why));
        }
        if (castle.apps.contains(u"blog"_s)) {
            const QJsonObject meta {{u"namespace"_s, u"blog"_s}, {u"name"_s, u"posts"_s}};
            (void)cluster().objects.apply({{u"apiVersion"_s, u"v1"_s},
                                              {u"kind"_s, u"PersistentVolumeClaim"_s},
                                              {u"metadata"_s, meta}},
                u"test"_s,
                true,
                universe.scheduler.now());
        }
        universe.scheduler.advance(std::chrono::minutes(2));
    }

    ~LivingStage() override
    {
        m_stop.request_stop();
        universe.scheduler.advance(std::chrono::seconds(1));
    }

    [[nodiscard]] static Castle wholeCastle()
    {
        using namespace Qt::StringLiterals;
        Castle whole = CastleBuilder().allComponents().castle();
        whole.apps.insert(
            u"blog"_s, App {u"ghcr.io/tazlab/blog:1.4"_s, u"blog.example.org"_s, 8080, 2});
        for (Group &group : whole.groups) {
            group.hosts = {{u"home"_s, u"pve1"_s}, {u"home"_s, u"pve2"_s}, {u"home"_s, u"pve3"_s}};
        }
        return whole;
    }

    [[nodiscard]] lab::TalosCluster &cluster()
    {
        return *universe.guests.machine(400)->disk().cluster;
    }

    template <class T>
    Result<T> wait(Async<T> task)
    {
        return runInVirtualTime(universe.scheduler, std::move(task)).value();
    }

    /// By a program that was started for it.
    HealthNews lookOnce()
    {
        lookout = wait(inspect(open(), {})).value();
        return wait(firstNews(lookout, {})).value();
    }

    /// From now on, as time is advanced.
    void watch()
    {
        report = lookOnce().report;
        const auto tell = [this](const HealthNews &news) {
            report = news.report;
            events += news.events;
            ++tellings;
            if (onNews) {
                onNews(news);
            }
        };
        m_watch.emplace(watchHealth(lookout, pace, tell, m_stop.get_token()));
    }

    /// How long it took until that held; nothing when not within a quarter of an hour.
    std::optional<std::chrono::seconds> until(const std::function<bool()> &holds)
    {
        for (std::chrono::seconds waited {0}; waited < std::chrono::minutes(15); ++waited) {
            if (holds()) {
                return waited;
            }
            universe.scheduler.advance(std::chrono::seconds(1));
        }
        return std::nullopt;
    }

    [[nodiscard]] HealthItem item(const QString &id) const
    {
        const auto found = std::ranges::find(report.items, id, &HealthItem::id);
        return found == report.items.cend() ? HealthItem() : *found;
    }

    LookoutPointer lookout;
    std::shared_ptr<WatchPace> pace = std::make_shared<WatchPace>();
    HealthReport report;
    QList<CastleEvent> events; ///< since the watch began
    int tellings = 0;
    std::function<void(const HealthNews &)> onNews;

private:
    std::stop_source m_stop;
    std::optional<Async<void>> m_watch;
};

} // namespace castello::test
