// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/core/ec2/action.h"

/// How instances come, change their state and go. Each change takes `Habits::transition`.

namespace castello::lab::ec2 {

/// What RunInstances does: the id of the new instance, or of the one that its token has made.
[[nodiscard]] Granted<QString> launch(Region &region, const Form &form);

/// Why the account may not launch an instance of this type at all.
[[nodiscard]] std::optional<Refusal> restrictionOn(const Region &region, const QString &type);

/// Why one more of this type cannot run in the zone now: offering, quota, capacity.
[[nodiscard]] std::optional<Refusal> lackOfRoom(
    const Region &region, const QString &zone, const QString &type, bool isSpot);

/// Also for a test that plays a person at the console, or AWS taking a spot instance back.
void start(Region &region, Instance &instance);
void stop(Region &region, Instance &instance);
void terminate(Region &region, Instance &instance);

} // namespace castello::lab::ec2
