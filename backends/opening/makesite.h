// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/site.h"
#include "backends/providers/opening.h"

/// What the real thing and its rehearsal are made of alike.

namespace castello {

struct SourceServer
{
    QUrl url;
    TlsTrust trust;
};

/// Of what the castle says alone, without ways to anything. Errors: InvalidInput (contract).
[[nodiscard]] Result<std::shared_ptr<Site>> makeSite(const Castle &castle);

/// Sets where images and releases of Flux come from. Errors: InvalidInput.
[[nodiscard]] Result<void> setSources(
    Site &site, const SourceServer &images, const SourceServer &flux);

/// What all its providers are given, but for their key. Precondition: the site has its sources.
[[nodiscard]] ProviderOpening openingAt(const Site &site, const QString &imageFolder);

} // namespace castello
