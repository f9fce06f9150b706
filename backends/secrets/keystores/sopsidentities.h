// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/secrets/age/agekeys.h"

namespace castello {

/// The age identities that the program `sops` would find: in SOPS_AGE_KEY, in the file that
/// SOPS_AGE_KEY_FILE names, and in `sops/age/keys.txt` of the user's settings. What cannot be read
/// gives none. Source: SOPS 3.13 age/keysource.go.
[[nodiscard]] QList<AgeIdentity> identitiesOfSops();

} // namespace castello
