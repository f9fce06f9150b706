// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/machine.h"
#include "model/plan/observed.h"

namespace castello {

/// A type that Castello chooses by itself.
struct KnownType
{
    QString name;
    int cores = 0;
    Mebibytes memory;
    double dollarsPerHour = 0;
    double creditsPerHour = 0; ///< dollars on top of that while all its vCPUs are busy
};

[[nodiscard]] std::optional<KnownType> knownType(const QString &name);

/// Empty when the machine names none, and none that is known is large enough.
[[nodiscard]] QString instanceTypeOf(const AwsSettings &settings, const Hardware &machine);

/// By the name: Graviton's families have a `g` behind their generation.
[[nodiscard]] Architecture architectureOf(const QString &instanceType);

/// `amd64`, `arm64`
[[nodiscard]] QString toString(Architecture architecture);

/// Of the replica's machines, disks, addresses and balancer, without traffic.
struct AwsCost
{
    double dollarsPerHour = 0;
    QStringList unpriced {}; ///< types that are not in it
    double creditsPerHour = 0; ///< as KnownType's

    /// Translated, with its method.
    [[nodiscard]] QString toText() const;
};
[[nodiscard]] AwsCost costOf(const Castle &replica);
/// The same of the instances that exist, and of the balancer if it does.
[[nodiscard]] AwsCost costOf(const Castle &replica, const QList<ObservedVm> &vms, bool hasBalancer);

} // namespace castello
