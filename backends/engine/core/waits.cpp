// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/core/waits.h"

#include "model/base/text.h"
#include "model/plan/diagnosis.h"

namespace castello::steps {

bool mayPass(const Error &error)
{
    return error.code == ErrorCode::Unreachable || error.code == ErrorCode::Timeout
        || error.code == ErrorCode::Conflict || error.code == ErrorCode::UnknownOutcome;
}

Async<void> reportWait(ClusterPointer cluster,
    Step step,
    StepNotes *context,
    QString condition,
    int attempt,
    std::stop_token stop)
{
    QStringList missing;
    const auto address = addressOf(*cluster, step);
    if (attempt >= kUsualAttempts && address && !condition.contains(kTalosWords)) {
        const auto seen = co_await cluster->runningTalos(*address)->stage(stop);
        missing = seen ? seen->unmetConditions : QStringList();
    }
    context->report(withTalosWords(condition, missing));
    co_return {};
}

Result<Machine> plannedMachine(const Cluster &cluster, const Step &step)
{
    const Machine *machine = step.machine ? cluster.findMachine(*step.machine) : nullptr;
    if (!machine) {
        return failure(ErrorCode::NotFound,
            Text::tr("%1 is not in the castle any more; plan again").arg(step.subject));
    }
    return *machine;
}

Result<IpAddress> addressOf(const Cluster &cluster, const Step &step)
{
    const auto address = step.machine ? cluster.addressOf(*step.machine) : std::nullopt;
    if (!address) {
        return failure(ErrorCode::NotFound,
            Text::tr("the address of %1 is not known; plan again").arg(step.subject));
    }
    return *address;
}

Async<void> awaitNoObstacle(ClusterPointer cluster,
    LookForObstacle look,
    std::chrono::minutes limit,
    Note timeout,
    StepNotes *context,
    std::stop_token stop)
{
    const auto end = cluster->clock->now() + limit;
    for (int attempt = 0;; ++attempt) {
        const auto missing = co_await look();
        if (!missing && !mayPass(missing.error())) {
            co_return std::unexpected(missing.error());
        }
        const QString condition = missing.value_or(Text::tr("waiting for the cluster to respond"));
        if (condition.isEmpty()) {
            co_return {};
        }
        if (cluster->clock->now() >= end) {
            co_return failureWithRemedy(ErrorCode::Timeout,
                timeout.text.arg(condition),
                timeout.remedy,
                missing ? QString() : missing.error().toString());
        }
        context->report(condition);
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(kPoll.after(attempt), stop));
    }
}

Error failedPull(const Error &error, const QString &machine, const QString &image)
{
    Error told = error;
    if (!mayPass(error) && error.code != ErrorCode::Cancelled) {
        told.message = Text::tr("%1 cannot pull %2 and keeps its current version. Check that the "
                                "release exists, that the machine can reach the registry and that "
                                "its disk has free space, then deploy again")
                           .arg(machine, image);
    }
    return told;
}

} // namespace castello::steps
