// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/opening/target.h"
#include "model/base/error.h"
#include "model/plan/filechange.h"

#include <QString>
#include <QStringList>

#include <optional>

namespace castello::cli {

/// What was asked for on the command line, checked against the command's table entry.
struct Arguments
{
    QString command; ///< `lab status` counts as one command
    QStringList positional; ///< after the command's words
    Target target; ///< --provider; the lab for `rehearse`
    QString destination; ///< --to
    QString keys; ///< which key store: `keychain`, `environment` or `file:PATH`
    QString output; ///< --out
    QString agreedPlan; ///< --plan: the file of a plan that was agreed to
    QString from; ///< --from
    QString cluster; ///< --from-cluster: a talosconfig
    QString role = QStringLiteral("os:admin"); ///< --role: of a client of the Talos API
    int hours = 8760; ///< --hours: how long a certificate is valid
    std::optional<double> speed; ///< of the lab, times real time
    bool isJson = false;
    bool isVerbose = false;
    bool isConfirmed = false; ///< --yes
    bool isDestroy = false; ///< plan --destroy
    bool isExpired = false; ///< destroy --expired
    bool isWithoutData = false;
    bool allowsDataLoss = false;
    bool isHostOff = false;
    bool isForTofu = false; ///< --for tofu
    bool isOffline = false;
    bool isAll = false;
    bool isDark = false; ///< --theme dark
    bool hidesAddresses = false;
    bool follows = false;
    bool isPrevious = false;
    std::optional<ConflictSide> conflictWinner; ///< --resolve
    std::optional<int> tail; ///< so many of the last; -1 = all

    /// For a command that this one suggests.
    [[nodiscard]] CommandScope scope() const
    {
        return {positional.value(0), target.toString(), keys};
    }
};

/// Errors: InvalidInput with the usage of the command.
[[nodiscard]] Result<Arguments> parseArguments(const QStringList &words);

} // namespace castello::cli
