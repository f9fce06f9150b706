// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/diagnosis.h"
#include "model/yaml/yamlreader.h"
#include "tests/backends/engine/castlestage.h"
#include "tests/support/castlebuilder.h"

namespace castello::test {

/// One control plane and one worker.
[[nodiscard]] inline Castle smallCastle()
{
    return CastleBuilder().controlPlanes(1).workers(1).castle();
}

/// Deploys, and gives what a person is told of its failure; empty when it is complete.
[[nodiscard]] inline QString deployFailure(Stage &stage, std::stop_token stop = {})
{
    const auto outcome = stage.run(Plan::Purpose::Deploy, std::move(stop)).value();
    if (!outcome) {
        return outcome.error().toString();
    }
    QStringList told;
    for (const auto &[id, error] : outcome->run.rootFailures) {
        const Diagnosis likely = diagnose(*outcome->plan.findStep(id), error).value_or(Diagnosis());
        told << id << error.toString() << likely.cause << likely.remedy.toString();
    }
    return told.join(u'\n');
}

[[nodiscard]] inline Plan planOf(Stage &stage)
{
    return stage.plan(Plan::Purpose::Deploy).value().value().plan;
}

[[nodiscard]] inline TalosPatch patchOf(const QByteArray &yaml)
{
    return {{readYaml(yaml).value()}};
}

/// Makes kube-apiserver exit at once, because Kubernetes has removed the flag.
[[nodiscard]] inline TalosPatch crashingApiServerPatch()
{
    return patchOf("cluster: {apiServer: {extraArgs: {insecure-port: '0'}}}");
}

[[nodiscard]] inline qsizetype countApiServers(const Stage &stage)
{
    return std::ranges::count_if(stage.universe.guests.machines(),
        [](const auto &entry) { return entry.second->isApiServerUp(); });
}

[[nodiscard]] inline QString notesOf(const Plan &plan)
{
    return plan.noteTexts().join(u'\n');
}

[[nodiscard]] inline QString everythingSaid(const StageOutcome &outcome)
{
    QStringList lines = outcome.words;
    for (const auto &[time, line] : outcome.said) {
        lines.append(line);
    }
    return lines.join(u'\n');
}

/// Runs a task in virtual time. Throws if it never ends.
template <class T>
Result<T> finish(Stage &stage, Async<T> task)
{
    return runInVirtualTime(stage.universe.scheduler, std::move(task)).value();
}

} // namespace castello::test
