// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/secrets/secret.h"

#include <QString>

namespace castello {

/// A branch of somebody's repository, and how we are let in.
struct GitRemote
{
    QString url; ///< `ssh://…`, `https://…`, or a folder of this computer
    QString branch;
    Secret token; ///< for `https`; `ssh` has the keys of the ssh-agent and of `~/.ssh`
    Secret sshKey {}; ///< if set, the only private key that is offered

    /// Whether it answers at once, and lets everybody in who may read its files.
    [[nodiscard]] bool isFolder() const { return !url.contains(QLatin1StringView("://")); }
};

} // namespace castello
