// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/run/quietlook.h"
#include "app/run/sidejob.h"

namespace castello {

/// Reads the cluster from its providers, on request and from time to time. It gives way to the run
/// controller's jobs, which read the cluster themselves. CastleMonitor publishes what it finds.
class WorldPoller : public QObject
{
    Q_OBJECT

public:
    /// Both must outlive it.
    WorldPoller(RunController *run, const LiveState *live);

    /// Reads every VM now, or when the read in progress has ended. Does nothing during a job.
    void refresh();
    /// Only an active poller reads without a request.
    void setActive(bool isActive) { m_schedule.setActive(isActive); }
    /// While the health watch reports changes, a recent result is not read again.
    void setWatched(bool isWatched) { m_isWatched = isWatched; }
    [[nodiscard]] bool isReading() const { return m_job.isOn(); }
    [[nodiscard]] bool waitsForValidCastle() const { return m_waitsForValidCastle; }

Q_SIGNALS:
    void readingBegan();
    void seen(const std::optional<castello::WorldView> &world);
    /// A read has ended. Without `trouble`, seen() came before.
    void looked(const std::optional<castello::Error> &trouble);

private:
    void look(const std::optional<WorldView> &before);
    void take(const std::optional<WorldView> &world, bool isUrgent);
    void refreshSoon();

    RunController *m_run;
    const LiveState *m_live;
    QuietLook m_schedule;
    bool m_isWatched = false;
    bool m_isWantedAgain = false; ///< the read in progress may have come too early
    bool m_waitsForValidCastle = false;
    SideJob m_job;
};

} // namespace castello
