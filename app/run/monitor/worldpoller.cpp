// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/run/monitor/worldpoller.h"

namespace castello {

WorldPoller::WorldPoller(RunController *run, const LiveState *live)
    : m_run(run)
    , m_live(live)
    , m_job(run)
{
    connect(&m_schedule, &QuietLook::due, this, [this] {
        const bool isKnown = m_isWatched && m_live->world() && isFresh(*m_live->world());
        if (!m_run->isBusy() && !m_job.isOn() && !isKnown) {
            look(m_live->world());
        }
    });
    connect(run, &RunController::activityChanged, this, [this] {
        if (m_run->isBusy() && m_job.isOn()) {
            m_job.abandon();
            m_schedule.next();
        }
    });
    connect(run, &RunController::worldSeen, this, [this](const std::optional<WorldView> &world) {
        take(world, true);
    });
    connect(run, &RunController::worldOutdated, this, &WorldPoller::refresh);
    connect(&run->access(), &SiteAccess::castleChanged, this, [this] {
        m_job.abandon();
        take({}, false);
        refreshSoon();
    });
    connect(&run->access(), &SiteAccess::documentChanged, this, [this] {
        if (m_waitsForValidCastle && m_run->access().hasValidCastle()) {
            m_waitsForValidCastle = false;
            refreshSoon();
        }
    });
    refreshSoon();
}

void WorldPoller::refresh()
{
    m_isWantedAgain = m_job.isOn();
    if (!m_job.isOn() && !m_run->isBusy()) {
        look({});
    }
}

void WorldPoller::refreshSoon()
{
    QMetaObject::invokeMethod(this, &WorldPoller::refresh, Qt::QueuedConnection);
}

void WorldPoller::look(const std::optional<WorldView> &before)
{
    m_waitsForValidCastle = !m_run->access().hasValidCastle();
    const auto site = m_run->access().request();
    if (m_waitsForValidCastle || !site) { // nobody asked, so there is no message
        Q_EMIT looked(Error {ErrorCode::Cancelled, {}, {}, {}});
        return;
    }
    m_job.start<std::optional<WorldView>>(
        [=](const std::stop_token &stop) { return lookAround(*site, before, stop); },
        [this](const Result<std::optional<WorldView>> &world) {
            if (!world) {
                // A server may lock out repeated wrong logins, and a user who declined to give a
                // passphrase is not asked again.
                const ErrorCode why = world.error().code;
                const bool isRefused
                    = why == ErrorCode::PermissionDenied || why == ErrorCode::Cancelled;
                isRefused ? m_schedule.rest() : m_schedule.next();
                Q_EMIT looked(world.error());
                return;
            }
            take(*world, *world && !(m_live->world() && isSameWorld(*m_live->world(), **world)));
            Q_EMIT looked({});
            if (m_isWantedAgain) {
                refresh();
            }
        });
    Q_EMIT readingBegan();
}

void WorldPoller::take(const std::optional<WorldView> &world, bool isUrgent)
{
    Q_EMIT seen(world);
    if (!world || world->ownership.ours.isEmpty()) {
        m_schedule.stop();
        return;
    }
    if (isUrgent) {
        m_schedule.hurry();
    }
    m_schedule.next();
}

} // namespace castello
