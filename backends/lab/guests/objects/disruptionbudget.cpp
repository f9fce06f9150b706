// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/objects/disruptionbudget.h"

#include <algorithm>

namespace castello::lab {

using namespace Qt::StringLiterals;

bool isGuarded(const ObjectStore &objects, const KubernetesCluster &kubernetes, const QString &app)
{
    const auto pods = std::ranges::count(kubernetes.pods(), app, &Pod::app);
    return std::ranges::any_of(
        objects.list(u"policy/v1"_s, u"PodDisruptionBudget"_s), [&](const QJsonObject &it) {
            const QJsonValue spec = it["spec"_L1];
            return spec["selector"_L1]["matchLabels"_L1]["k8s-app"_L1] == app
                && (spec["maxUnavailable"_L1] == 0 || spec["minAvailable"_L1].toInt() >= pods);
        });
}

} // namespace castello::lab
