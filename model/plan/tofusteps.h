// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/plandraft.h"

namespace castello {

/// Behind all other steps, where the castle has deploys renew an OpenTofu project.
void addTofuRenewal(PlanDraft &draft);

/// Which of the machines that the plan removes or changes OpenTofu made.
void addTofuNotes(PlanDraft &draft);

} // namespace castello
