// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/machine.h"

namespace castello {

/// A type that Castello chooses by itself.
struct KnownType
{
    QString name;
    int cores = 0;
    Mebibytes memory;
    double dollarsPerHour = 0;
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

    /// Translated, with its method.
    [[nodiscard]] QString toText() const;
};
[[nodiscard]] AwsCost costOf(const Castle &replica);

} // namespace castello
