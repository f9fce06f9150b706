// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>
#include <QStringList>

#include <chrono>

namespace castello::lab {

/// What goes wrong. The names in a scenario and what each does: ../../README.md.
enum class FaultKind {
    LockTimeout, ///< somebody else holds the VM's flock for too long; nothing is done
    NoRoute, ///< 595
    NoAnswer, ///< 596
    Closed, ///< the connection ends without an answer
    Refused, ///< a late 401; nothing is done
    StolenVmid, ///< somebody makes a VM with the VMID that the request names
    NoQuorum, ///< nothing may be changed for a while
    FullStorage, ///< nothing may be allocated for a while
    Slow, ///< takes longer by a while
    WorkerDeath, ///< the task ends with `unexpected status`
    Says, ///< fails with given words; nothing is done
};

/// On which side of what the request or the task does.
enum class FaultMoment { Before, After };

struct Fault
{
    FaultKind kind = FaultKind::LockTimeout;
    FaultMoment when = FaultMoment::Before;
    /// How long it lasts (no quorum, full storage, slow), or how long a worker lives.
    std::chrono::milliseconds duration {30'000};
    bool leavesHalfMade = false; ///< a worker that dies clears nothing up
    QString storage; ///< that is full; empty = every one
    QString words {};
    int status = 500; ///< with which a request says them
};

/// When a fault comes: at the nth request or task of its kind, counted from when the script began.
struct FaultRule
{
    QString method; ///< of a request; `*` = any; empty = the rule is about a task
    QStringList path; ///< parts below /api2/json; `*` = any, `**` at the end = any number of them
    QString task; ///< its type, `qmcreate`; `*` = any
    QString host; ///< that the request or the task is about; empty = any
    int nth = 1;
    int times = 1; ///< in a row from the nth on; 0 = for ever
    Fault fault;

    [[nodiscard]] bool isAboutTask() const { return method.isEmpty(); }
};

} // namespace castello::lab
