// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/error.h"

namespace castello {

/// A handshake as with Talos: mutual TLS with Ed25519 certificates, here with ourselves on the
/// loopback interface. Blocks until it is over. Errors: NotFound, Unexpected.
[[nodiscard]] Result<void> tryEd25519Handshake();

} // namespace castello
