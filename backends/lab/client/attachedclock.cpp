// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/client/attachedclock.h"

#include "backends/async/pendingwork.h"

#include <QCoroTimer>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLocalSocket>
#include <QThread>
#include <QTimer>

#include <algorithm>
#include <map>

namespace castello {

using namespace Qt::StringLiterals;
using namespace std::chrono;

/// The connection to the lab and the sleepers. A sleeping coroutine keeps it alive.
class AttachedClock::Link : public QObject
{
public:
    Link(const QString &socketPath, double speed, IdleTime idleTime)
        : m_clock(speed)
        , m_speed(speed)
    {
        connect(&m_socket, &QLocalSocket::readyRead, this, &Link::followSkips);
        m_socket.connectToServer(socketPath);
        reportIdleFor(0ms);
        if (idleTime == IdleTime::Skip) {
            connect(&m_idleCheck, &QTimer::timeout, this, &Link::checkIdleness);
            m_idleCheck.start(kIdleCheck);
        }
    }

    [[nodiscard]] system_clock::time_point now() const { return m_clock.now() + m_skipped; }

    static Async<void> sleep(std::shared_ptr<Link> link, milliseconds length, std::stop_token stop)
    {
        if (!stop.stop_requested()) {
            QTimer timer;
            timer.setSingleShot(true);
            timer.setTimerType(Qt::PreciseTimer);
            const auto sleeper = link->m_sleepers.emplace(link->now() + length, &timer);
            timer.start(link->realTimeUntil(sleeper->first));
            link->m_idleChecks = 0;
            const std::stop_callback wake(stop, [&timer] { timer.start(0); });
            co_await timer;
            link->m_sleepers.erase(sleeper);
            link->m_idleChecks = 0;
        }
        if (stop.stop_requested()) {
            co_return failure(ErrorCode::Cancelled, u"cancelled"_s);
        }
        co_return {};
    }

private:
    static constexpr milliseconds kIdleCheck = 2ms;
    static constexpr int kChecksPerReport = 50;
    /// Limits how far time jumps if the client is woken early, for example by Ctrl+C.
    static constexpr milliseconds kLongestSkip = 10s;

    [[nodiscard]] milliseconds realTimeUntil(system_clock::time_point time) const
    {
        return std::max(0ms, duration_cast<milliseconds>((time - now()) / m_speed));
    }

    /// Reports at the second check in a row: at the first, a coroutine may be about to resume.
    /// The report is repeated, because it expires if another client stays busy.
    void checkIdleness()
    {
        if (m_sleepers.empty() || PendingWork::exists()) {
            m_idleChecks = 0;
        } else if (++m_idleChecks % kChecksPerReport == 2) {
            reportIdleFor(
                std::min(kLongestSkip, ceil<milliseconds>(m_sleepers.begin()->first - now())));
        }
    }

    void reportIdleFor(milliseconds length)
    {
        if (m_socket.state() == QLocalSocket::ConnectedState) {
            const QJsonObject request {
                {u"request"_s, u"idle"_s}, {u"milliseconds"_s, qint64(length.count())}};
            m_socket.write(QJsonDocument(request).toJson(QJsonDocument::Compact) + '\n');
            m_socket.flush();
        }
    }

    void followSkips()
    {
        while (m_socket.canReadLine()) {
            m_skipped += milliseconds(
                QJsonDocument::fromJson(m_socket.readLine())[u"skipped"].toInteger());
        }
        for (const auto &[time, timer] : m_sleepers) {
            if (timer->isActive() && timer->interval() > 0) { // a cancelled sleep stays due at once
                timer->start(realTimeUntil(time));
            }
        }
        m_idleChecks = 0;
    }

    SystemClock m_clock;
    double m_speed;
    milliseconds m_skipped {0};
    std::multimap<system_clock::time_point, QTimer *> m_sleepers;
    int m_idleChecks = 0;
    QTimer m_idleCheck;
    QLocalSocket m_socket;
};

AttachedClock::AttachedClock(const QString &socketPath, double speed, IdleTime idleTime)
    : m_link(new Link(socketPath, speed, idleTime), [](Link *link) {
        // A socket must be closed by its own thread.
        if (link->thread() == QThread::currentThread()) {
            delete link;
        } else {
            link->deleteLater();
        }
    })
{ }

system_clock::time_point AttachedClock::now() const
{
    return m_link->now();
}

Async<void> AttachedClock::sleepFor(milliseconds duration, std::stop_token stop) const
{
    return Link::sleep(m_link, duration, std::move(stop));
}

} // namespace castello
