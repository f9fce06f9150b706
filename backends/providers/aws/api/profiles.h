// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/aws/api/accesskeys.h"

#include <QStringList>

#include <variant>

/// `~/.aws/credentials` and `~/.aws/config`.
/// Source: botocore 1.45, configloader.py and the order of providers in credentials.py.

namespace castello::aws {

struct ProfileFiles
{
    Secret credentials;
    Secret config;
};

/// A `credential_process`: program and arguments.
struct KeyCommand
{
    QStringList words;
    friend bool operator==(const KeyCommand &, const KeyCommand &) = default;
};

/// Single sign-on, a role, or whatever else only the AWS CLI can turn into keys.
struct NeedsAwsCli
{
    enum class Login { Other, SingleSignOn, Console, Mfa };
    Login login = Login::Other; ///< how the user signs in, as far as the profile itself tells
    friend bool operator==(const NeedsAwsCli &, const NeedsAwsCli &) = default;
};

using Profile = std::variant<AccessKeys, KeyCommand, NeedsAwsCli>;

/// Errors: NotFound (neither file has it), InvalidInput (its keys or its command cannot be read).
[[nodiscard]] Result<Profile> findProfile(const ProfileFiles &files, const QString &name);

/// The words of a command, by its quotes and, but on Windows, backslashes. Nothing is expanded.
/// Nothing when a quote is left open.
[[nodiscard]] std::optional<QStringList> splitWords(QStringView command);

} // namespace castello::aws
