// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/window/commands/jobcommands.h"

#include <functional>

namespace castello {

/// Enters, removes and imports secrets. They go into the key store or the encrypted bundle, never
/// into the castle file.
class SecretCommands : public JobCommands
{
    Q_OBJECT
public:
    explicit SecretCommands(const Context &context);

    /// With an empty `entry`, the user names it.
    void askForSecret(const QString &entry);

private:
    void askToAllow();
    void askToRemove();
    void changeKeys(
        const std::function<Async<void>(std::shared_ptr<KeyStore>)> &edit, const QString &success);
};

} // namespace castello
