// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/diagnosis.h"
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
        told << id << error.toString() << likely.cause << likely.remedy;
    }
    return told.join(u'\n');
}

[[nodiscard]] inline Plan planOf(Stage &stage)
{
    return stage.plan(Plan::Purpose::Deploy).value().value().plan;
}

} // namespace castello::test
