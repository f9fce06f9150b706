// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/run/monitor/eventsmodel.h"
#include "app/run/monitor/healthmodel.h"
#include "app/run/monitor/worldpoller.h"
#include "backends/engine/health/logreader.h"

namespace castello {

class Selection;
struct WatchShare;

/// Watches the open cluster, also during a run. It is the only publisher of LiveState's snapshot,
/// and holds health, events and usage for the panels.
class CastleMonitor : public QObject
{
    Q_OBJECT
public:
    enum class Phase {
        NotDeployed,
        Looking, ///< for the first time, or again after a run
        Watching,
        Failed, ///< it cannot look: see summary()
    };
    Q_ENUM(Phase)

    /// All must outlive it.
    CastleMonitor(RunController *run, LiveState *live, Selection *selection);

    [[nodiscard]] Phase phase() const { return m_phase; }
    /// Translated: how the castle is, or why that is not known.
    [[nodiscard]] QString summary() const;
    /// Then failures are expected, and are not shown as faults.
    [[nodiscard]] bool isDestroying() const { return m_isInRun && m_isRunADestroy; }
    /// Translated; says so where the clock is the lab's, which runs ahead.
    [[nodiscard]] QString timeText(const QDateTime &time) const;
    [[nodiscard]] WorldPoller &poller() { return m_poller; }
    [[nodiscard]] HealthModel *health() { return &m_health; }
    [[nodiscard]] EventsModel *events() { return &m_events; }
    [[nodiscard]] const UsageHistory &usage() const { return m_usage; }

    /// What commands act on: what was chosen last, in Health or on the canvas.
    [[nodiscard]] std::optional<HealthItem> subject() const;
    void setSubject(const QString &id);
    /// Whether that was the canvas.
    [[nodiscard]] bool isSubjectSelected() const { return m_isSubjectSelected; }
    /// The worst of what makes an item of the castle look unwell.
    [[nodiscard]] std::optional<HealthItem> troubleOf(const QString &path) const;

    /// Whether the window is in front, where it looks more often.
    void setActive(bool isActive);
    /// Also after it has failed.
    void lookNow();
    /// As readLog, in `job`; listener and `then` are called here.
    void startLog(SideJob &job,
        const LogOrder &order,
        const LogListener &listener,
        const std::function<void(Result<void>)> &then);

    /// What the watch tells; without the report's items, which its changes give.
    void take(const HealthNews &news);

Q_SIGNALS:
    void changed(); ///< phase, summary, or the time that ages count to
    void usageChanged();
    void subjectChanged(); ///< to another one, or by another way
    void attentionChanged(int before); ///< another number of items needs it

private:
    [[nodiscard]] bool isWorldBehind() const;
    void followWorld();
    void followLook(const std::optional<Error> &trouble);
    void followSelection();
    void begin();
    void ended(const Result<void> &outcome);
    void forget();
    void publish(const std::optional<WorldView> &world);
    void setPhase(Phase phase);

    RunController *m_run;
    LiveState *m_live;
    Selection *m_selection;
    HealthModel m_health;
    EventsModel m_events;
    UsageHistory m_usage;
    Phase m_phase = Phase::NotDeployed;
    QString m_summary;
    QString m_subject;
    bool m_isActive = false;
    bool m_isInRun = false; ///< until its result is shown
    bool m_isRunADestroy = false;
    bool m_isRefused = false;
    bool m_isSubjectSelected = true;
    Castle m_castle; ///< as it was when the watch began
    std::optional<WorldView> m_begunAt; ///< for the same world it does not begin twice by itself
    std::shared_ptr<WatchShare> m_shared;
    SideJob m_watch;
    WorldPoller m_poller;
};

} // namespace castello
