// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/providers/proxmox/proxmoxkind.h"
#include "model/validate/rulecatalogue.h"
#include "model/validate/rules.h"

namespace castello {

/// ProviderKind::validate: all that follow, and those about a group's options.
void checkProxmox(const Castle &castle, Findings &findings);
/// ProviderKind::rules
[[nodiscard]] std::span<const RuleEntry> proxmoxRules();

void checkConnections(const Castle &castle, Findings &findings);
void checkProviderNames(const Castle &castle, Findings &findings);
void checkVmids(const Castle &castle, Findings &findings);
void checkTemplates(const Castle &castle, Findings &findings);

// hardwarerules.cpp
void checkHardware(const Castle &castle, Findings &findings);

} // namespace castello
