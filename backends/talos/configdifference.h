// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/async.h"
#include "backends/talos/talostypes.h"

#include <QString>
#include <QStringList>

namespace castello {

/// What a machine says of a config that it was only asked about, beside the one that it has.
struct ConfigDifference
{
    bool isNone = false;
    QStringList keys; ///< of the lines that differ, each once; never their values
    friend bool operator==(const ConfigDifference &, const ConfigDifference &) = default;
};

/// Reads the details of a dry run: a few words, then a unified diff, or “No changes.” Anything else
/// says nothing. Source: Talos v1.13 machined, ApplyConfiguration.
[[nodiscard]] ConfigDifference readConfigDifference(const QString &details);

/// Reads the refusal of a mode that may not restart the machine as the answer that it is; its diff,
/// which may hold secrets, goes no further.
[[nodiscard]] Async<AppliedConfig> withRestartAsAnswer(Async<AppliedConfig> asked);

} // namespace castello
