// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/faults/faultytask.h"

#include "backends/lab/core/operations/vmconfig.h"
#include "backends/lab/core/world.h"

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

/// Waits, and fails without having begun; the work that was meant goes with this frame.
Work failing(Scheduler *scheduler, std::chrono::milliseconds wait, QString text, Work)
{
    co_await Sleep(*scheduler, timing::kFork + wait);
    co_return text;
}

Work late(Scheduler *scheduler, std::chrono::milliseconds wait, FaultMoment when, Work work)
{
    if (when == FaultMoment::Before) {
        co_await Sleep(*scheduler, wait);
    }
    QString result = co_await Nested(*scheduler, std::move(work));
    if (when == FaultMoment::After) {
        co_await Sleep(*scheduler, wait);
    }
    co_return result;
}

/// Does everything, and dies before it can say that it went well.
Work dyingAtTheEnd(Scheduler *scheduler, Work work)
{
    const QString result = co_await Nested(*scheduler, std::move(work));
    co_return result.isEmpty() ? kWorkerGone : result;
}

QString lockText(const Task &task)
{
    const int vmid = task.subject.toInt();
    const QString text = lockTimeoutText(vmid);
    return task.type == u"qmcreate" ? u"unable to create VM %1 - "_s.arg(vmid) + text : text;
}

std::chrono::milliseconds lockWait(const Task &task)
{
    const bool isShort = task.type == u"qmcreate" || task.type == u"qmclone";
    return isShort ? timing::kShortLockWait : timing::kLockWait;
}

} // namespace

Work faulty(World &world, const Task &task, const Fault &fault, Work work)
{
    Scheduler *scheduler = &world.scheduler;
    switch (fault.kind) {
    case FaultKind::LockTimeout:
        return failing(scheduler, lockWait(task), lockText(task), std::move(work));
    case FaultKind::Says:
        return failing(scheduler, {}, fault.words, std::move(work));
    case FaultKind::NoQuorum:
        loseQuorum(world, fault);
        return failing(scheduler, {}, noQuorumText(), std::move(work));
    case FaultKind::FullStorage:
        fillStorage(world, task.host, fault);
        return work;
    case FaultKind::Slow:
        return late(scheduler, fault.duration, fault.when, std::move(work));
    case FaultKind::WorkerDeath:
        if (fault.when == FaultMoment::After) {
            return dyingAtTheEnd(scheduler, std::move(work));
        }
        world.scheduler.after(timing::kFork + fault.duration,
            [&world, upid = task.upid, leaves = fault.leavesHalfMade] {
                world.tasks.kill(upid, leaves);
            });
        return work;
    default: // hits requests only
        return work;
    }
}

void fillStorage(World &world, const QString &host, const Fault &fault)
{
    const auto setFull = [&world, host, storage = fault.storage](bool isFull) {
        for (const QString &one : host.isEmpty() ? world.hosts.keys() : QStringList {host}) {
            for (Storage *other : world.storagesOf(one)) {
                if (storage.isEmpty() || other->name == storage) {
                    other->isFull = isFull;
                }
            }
        }
    };
    setFull(true);
    world.scheduler.after(fault.duration, [setFull] { setFull(false); });
}

void loseQuorum(World &world, const Fault &fault)
{
    world.quorumReturns = world.scheduler.now() + fault.duration;
}

QString noQuorumText()
{
    return u"cluster not ready - no quorum?"_s;
}

} // namespace castello::lab
