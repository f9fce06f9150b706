// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/providers/aws/awssettings.h"
#include "model/providers/proxmox/proxmoxsettings.h"

#include <variant>

/// The one list of providers.

namespace castello {

/// A provider that no document can name, because the program that uses the model brings its kind
/// along, as a simulation does.
struct ExternalProvider
{
    const ProviderKind *ownKind = nullptr; ///< outlives every castle that has it
    QStringList hosts {};
    friend bool operator==(const ExternalProvider &, const ExternalProvider &) = default;

    [[nodiscard]] const ProviderKind *kind() const { return ownKind; }
};

/// What stands at `providers.NAME`. Each has `kind()` and `hosts`, and `url` where the castle names
/// its server. The first is what a castle gets that has none.
using ProviderSettings = std::variant<ProxmoxSettings, AwsSettings, ExternalProvider>;

/// What a group says for one kind of provider only. Side by side: a castle may be deployed at
/// several.
struct ProviderOptions
{
    ProxmoxOptions proxmox {};
    AwsOptions aws {};
    friend bool operator==(const ProviderOptions &, const ProviderOptions &) = default;
};

} // namespace castello
