// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/error.h"
#include "model/plan/observed.h"

#include <QJsonObject>

namespace castello {

/// The record of a cloud deployment, in that deployment's folder beside the castle. A cloud lists
/// only one account and region at a time, so without it a cluster could be overlooked.
inline constexpr QLatin1StringView kDeploymentFile {"deployment.yaml"};

struct CloudDeployment
{
    CloudLocation location;
    int dollarsPerMonth = 0; ///< the estimate for the whole cluster at the last deploy
    bool hasUnknownPrices = false; ///< the estimate leaves something out
    friend bool operator==(const CloudDeployment &, const CloudDeployment &) = default;
};

/// The record that a deploy of this cloud castle writes.
[[nodiscard]] CloudDeployment deploymentOf(const Castle &replica, const CloudLocation &location);

/// Nothing = the cluster was destroyed.
[[nodiscard]] QByteArray writeDeployment(const std::optional<CloudDeployment> &deployment);
/// Errors: InvalidInput, with the line.
[[nodiscard]] Result<std::optional<CloudDeployment>> readDeployment(QByteArrayView text);

/// Translated: “account 123456789012, region eu-central-1”.
[[nodiscard]] QString toText(const CloudLocation &location);
/// Translated: “about $540 a month”.
[[nodiscard]] QString monthlyCostText(double dollars, bool hasUnknownPrices);

/// A deployment of the castle at another provider than the one that is observed.
struct OtherDeployment
{
    QString provider; ///< its key; the castle may no longer have it
    std::optional<CloudDeployment> deployment; ///< nothing = its record cannot be read

    /// A translated sentence.
    [[nodiscard]] QString toText() const;
    friend bool operator==(const OtherDeployment &, const OtherDeployment &) = default;
};
[[nodiscard]] QJsonArray toJson(const QList<OtherDeployment> &others);

} // namespace castello
