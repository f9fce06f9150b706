// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"
#include "backends/run/stepexecutor.h"

#include <memory>

namespace castello {

/// Hands each kind of step to the function that does it.
class EngineExecutor : public StepExecutor
{
public:
    explicit EngineExecutor(ClusterPointer cluster);
    [[nodiscard]] Async<QString> execute(
        Step step, StepNotes *context, std::stop_token stop) override;

private:
    ClusterPointer m_cluster;
};

} // namespace castello
