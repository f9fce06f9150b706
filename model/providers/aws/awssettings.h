// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/net/cidr.h"

#include <QStringList>

namespace castello {

struct ProviderKind;

enum class Architecture { Amd64, Arm64 };

/// One region of one AWS account.
struct AwsSettings
{
    QString region;
    QString credentials {}; ///< entry of the key store, or `profile:NAME`; empty = as the AWS CLI
                            ///< finds them
    QStringList hosts {}; ///< availability zones, by their letters; empty = `a`
    Architecture architecture
        = Architecture::Amd64; ///< of the instance types that Castello chooses
    QList<Cidr> access {}; ///< who reaches the APIs of Talos and Kubernetes; empty = everybody
    QList<Cidr> webAccess {}; ///< who reaches ports 80 and 443; empty = everybody
    QList<IpAddress> elasticIps {}; ///< the user's own, one for each zone; empty = AWS chooses

    friend bool operator==(const AwsSettings &, const AwsSettings &) = default;

    [[nodiscard]] static const ProviderKind *kind();
};

/// What only an instance has: as a group asks for it, or as it was seen.
struct AwsOptions
{
    QString instanceType {}; ///< empty = the smallest with the cores and the memory

    friend bool operator==(const AwsOptions &, const AwsOptions &) = default;
};

} // namespace castello
