// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/preflight/providerview.h"

#include <functional>

/// What preflight and survey ask a server, in the same way.

namespace castello::preflighting {

/// One question, whose answer it puts where it belongs.
using Question = std::function<Async<void>()>;

/// Asks a few at a time and waits for all of them. Errors: of the first that failed.
[[nodiscard]] Async<void> askAll(QList<Question> questions);

/// What a host has; one that does not answer is a trouble of the view, what the token may not see
/// is left out.
[[nodiscard]] QList<Question> questionsAboutHost(std::shared_ptr<const ProxmoxClient> proxmox,
    const HostRef &host,
    const std::shared_ptr<ProviderView> &view,
    const std::stop_token &stop);

} // namespace castello::preflighting
