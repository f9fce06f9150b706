// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/providerkeys.h"
#include "model/providers/porting.h"
#include "model/providers/providerkind.h"

namespace castello {

/// What AwsSettings::kind() is made of.

namespace grammar {
[[nodiscard]] const ProviderKeys &awsKeys();
} // namespace grammar

[[nodiscard]] const ProviderPlanner &awsPlanner();
[[nodiscard]] const Porting &awsPorting();
void checkAws(const Castle &replica, Findings &findings);
[[nodiscard]] std::span<const RuleEntry> awsRules();

} // namespace castello
