// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/api/proxmoxtask.h"

#include "backends/providers/proxmox/api/proxmoxerror.h"
#include "model/base/text.h"

#include <QJsonArray>
#include <QJsonObject>

namespace castello {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr Backoff kTaskPoll {500ms, 1000ms, 1.2};
constexpr Backoff kPauseInVain {500ms, 10'000ms, 1.5};
constexpr int kLooksForTheUnknown = 5; ///< in a row, at a task that the server does not know
constexpr int kLooksInVain = 20; ///< in a row, at a server that does not answer: two minutes
constexpr int kLogPage = 500;
constexpr qsizetype kKeptLines = 8;
constexpr QLatin1StringView kEmptyLog("no content"); ///< the line that stands for none
constexpr QLatin1StringView kWarning("WARN: ");

QStringList taskPath(const Upid &task, const QString &what)
{
    return {u"nodes"_s, task.host, u"tasks"_s, task.text, what};
}

bool isOutOfReach(const Error &error)
{
    return error.code == ErrorCode::Unreachable || error.code == ErrorCode::Timeout;
}

/// How many looks in a row may end like this.
int patienceWith(const Error &error)
{
    return isOutOfReach(error)              ? kLooksInVain
        : error.code == ErrorCode::NotFound ? kLooksForTheUnknown
                                            : 1;
}

/// Why a task is not watched any longer that may still go on.
Error lostSight(const Upid &task, const Error &error)
{
    if (!isOutOfReach(error)) {
        return Error(error).within(Text::tr("Proxmox task %1 %2").arg(task.type, task.id));
    }
    return {ErrorCode::UnknownOutcome,
        Text::tr("The server has been unreachable for several minutes, so the result of task %1 %2 "
                 "is unknown. When the server responds, run this again: Castello checks the "
                 "current state first.")
            .arg(task.type, task.id),
        error.toString(),
        {}};
}

/// What is known of a task's log: how many lines there were, the last ones, and what they warned
/// of.
struct TaskLog
{
    qint64 seen = 0;
    QStringList lines {};
    QStringList warnings {};

    void add(const QStringList &more)
    {
        seen += more.size();
        lines += more;
        lines = lines.last(std::min(kKeptLines, lines.size()));
        for (const QString &line : more) {
            if (line.startsWith(kWarning)) {
                warnings.append(line.sliced(kWarning.size()));
            }
        }
    }
};

/// The lines of a task's log after the first `seen`.
Async<QStringList> readOn(ProxmoxWire wire, Upid task, qint64 seen, std::stop_token stop)
{
    QStringList lines;
    for (bool hasMore = true; hasMore;) {
        const FormParameters page {{u"start"_s, QString::number(seen + lines.size())},
            {u"limit"_s, QString::number(kLogPage)}};
        CASTELLO_CO_TRY(data, wire.read(taskPath(task, u"log"_s), page, stop));
        const QJsonArray more = data.toArray();
        for (const QJsonValue &line : more) {
            lines.append(line[u"t"].toString());
        }
        hasMore = more.size() == kLogPage;
    }
    if (seen == 0 && lines == QStringList {kEmptyLog}) {
        lines.clear(); // its first line is still to come
    }
    co_return lines;
}

// `OK`, `WARNINGS: 2`, or what it failed of.
Result<TaskOutcome> outcomeOf(const Upid &task, const QString &exitStatus, const TaskLog &log)
{
    if (exitStatus == u"OK"_s) {
        return TaskOutcome {{}, log.lines};
    }
    if (exitStatus.startsWith(u"WARNINGS: "_s)) {
        return TaskOutcome {
            log.warnings.isEmpty() ? QStringList {exitStatus} : log.warnings, log.lines};
    }
    return std::unexpected(explainTaskFailure(task, exitStatus, log.lines));
}

} // namespace

Async<TaskOutcome> awaitProxmoxTask(ProxmoxWire wire,
    Upid task,
    std::shared_ptr<const Clock> clock,
    std::chrono::seconds patience,
    TaskProgress onProgress,
    std::stop_token stop)
{
    const auto giveUp = clock->now() + patience;
    const QStringList statusPath = taskPath(task, u"status"_s);
    TaskLog log;
    int troubles = 0;
    for (int attempt = 0; clock->now() < giveUp; ++attempt) {
        const auto status = co_await wire.read(statusPath, {}, stop);
        if (!status) {
            if (++troubles >= patienceWith(status.error())) {
                co_return std::unexpected(lostSight(task, status.error()));
            }
            if (onProgress) {
                onProgress({status.error().message});
            }
            CASTELLO_CO_CHECK(clock->sleepFor(kPauseInVain.after(troubles - 1), stop));
            continue;
        }
        troubles = 0;
        const bool hasEnded = (*status)[u"status"].toString() == u"stopped"_s;
        if (hasEnded || onProgress) {
            const auto read = co_await readOn(wire, task, log.seen, stop);
            const QStringList lines = read.value_or(QStringList()); // for people: does without
            log.add(lines);
            if (onProgress && !lines.isEmpty()) {
                onProgress(lines);
            }
        }
        if (hasEnded) {
            co_return outcomeOf(task, (*status)[u"exitstatus"].toString(), log);
        }
        CASTELLO_CO_CHECK(clock->sleepFor(kTaskPoll.after(attempt), stop));
    }
    co_return failure(ErrorCode::Timeout,
        Text::tr("Timed out waiting for task %1 %2, which is still running. Check it on the "
                 "Proxmox server.")
            .arg(task.type, task.id),
        task.text);
}

} // namespace castello
