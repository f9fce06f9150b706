// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/commandhelp.h"
#include "model/base/text.h"

#include <limits>

/// The entries of the command table, one file for each group of `castello --help`.

namespace castello::cli {

constexpr int kAnyNumber = std::numeric_limits<int>::max();

/// The options of a command that reads a cluster, and `more`.
[[nodiscard]] inline QStringList clusterOptions(const QStringList &more = {})
{
    using namespace Qt::StringLiterals;
    return QStringList {u"provider"_s, u"keys"_s, u"speed"_s, u"json"_s} + more;
}

/// The options of a command that asks before it changes something, and `more`.
[[nodiscard]] inline QStringList changeOptions(const QStringList &more = {})
{
    return clusterOptions({QStringLiteral("yes")}) + more;
}

/// The meaning of exit code 1 for most commands that ask for confirmation.
[[nodiscard]] inline QString refusedText()
{
    return Text::tr("The operation failed, was refused or was not confirmed.");
}

[[nodiscard]] CommandGroup startHelp();
[[nodiscard]] CommandGroup castleHelp();
[[nodiscard]] CommandGroup clusterHelp();
[[nodiscard]] CommandGroup inspectHelp();
[[nodiscard]] CommandGroup operateHelp();
[[nodiscard]] CommandGroup backupHelp();
[[nodiscard]] CommandGroup fluxHelp();
[[nodiscard]] CommandGroup keyHelp();
[[nodiscard]] CommandGroup providerHelp();
[[nodiscard]] CommandGroup labHelp();

} // namespace castello::cli
