// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/foundcluster.h"

namespace castello {

/// A castle while it is made, and the steps of that in their order, a file each.
struct Assembly
{
    FoundCluster &found;
    QList<FoundMachine> machines; ///< corrected to what a castle can have
    QStringList addedCertificateNames;
    Castle castle {};
    QStringList networks {}; ///< of each machine
    /// Group key → ordinal → place in `machines`.
    QMap<QString, QMap<int, qsizetype>> places {};

    /// A row for a fact and what the castle has of it; `whyAssumed` where no file tells it.
    void record(
        Fact fact, const QString &subject, const QString &after, const QString &whyAssumed = {});
    void assume(const QString &subject, const QString &after, const QString &reason);
    /// A fact of which the castle has something else.
    void replace(Fact fact, const QString &subject, const QString &after, const QString &reason);
};

void settleSettings(Assembly &assembly); ///< name, versions, pod network
void settleNetworks(Assembly &assembly);
void settleProvider(Assembly &assembly);
void settleGroups(Assembly &assembly);
void settleEndpoint(Assembly &assembly); ///< and the addresses of machines that had none
void settleOtherNetworks(Assembly &assembly); ///< and IPv6
void settleHardware(Assembly &assembly); ///< images, devices and storages
void settleLonghorn(Assembly &assembly);
void settlePatches(Assembly &assembly); ///< and the contract

/// Small letters, digits and dashes; empty when nothing of the name is left.
[[nodiscard]] QString dnsLabelOf(const QString &name);

} // namespace castello
