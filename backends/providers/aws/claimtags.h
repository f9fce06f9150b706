// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/aws/api/instances.h"
#include "model/plan/observed.h"

namespace castello::aws {

/// Whose an instance is stands in its tags, one for each field of the claim. Tags can be copied;
/// the client token of its launch cannot, and says which machine it was made as.

inline constexpr QLatin1StringView kCastleTag {"castello:castle"};
inline constexpr QLatin1StringView kCastleNameTag {"castello:name"};

/// Every field, so that one that is gone is overwritten.
[[nodiscard]] Tags tagsOf(const OwnershipClaim &claim);

/// As strict as readOwnershipClaim.
[[nodiscard]] std::optional<OwnershipClaim> claimOf(const Tags &tags);

/// With the machine's id alone, one that is made anew would get its dead ancestor back.
[[nodiscard]] QString launchToken(const QUuid &machine, std::chrono::system_clock::time_point now);

/// Whether it is gone, or going.
[[nodiscard]] bool isTerminated(const Instance &instance);

[[nodiscard]] ObservedVm toVm(const Instance &instance, const QString &provider);

} // namespace castello::aws
