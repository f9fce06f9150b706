// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QLatin1StringView>
#include <QString>

#include <array>

/// Which item of the castle (model/edit/itempath.h) stands behind what Flux brings.

namespace castello {

struct FluxItem
{
    QLatin1StringView component; ///< also its folders in the workloads repository
    QLatin1StringView item;
};
inline constexpr std::array kFluxItems {
    FluxItem {QLatin1StringView("longhorn"), QLatin1StringView("components.longhorn")},
    FluxItem {QLatin1StringView("metallb"), QLatin1StringView("components.metallb")},
    FluxItem {QLatin1StringView("cilium-pool"), QLatin1StringView("components.metallb")},
    FluxItem {QLatin1StringView("cilium"), QLatin1StringView("cluster")},
    FluxItem {QLatin1StringView("traefik"), QLatin1StringView("components.traefik")},
    FluxItem {QLatin1StringView("cert-manager"), QLatin1StringView("components.certManager")},
    FluxItem {QLatin1StringView("gateway-api"), QLatin1StringView("components.gatewayApi")},
    FluxItem {QLatin1StringView("gateway-certificate"), QLatin1StringView("components.gatewayApi")},
    FluxItem {QLatin1StringView("metrics-server"), QLatin1StringView("components.metricsServer")},
    FluxItem {QLatin1StringView("monitoring"), QLatin1StringView("components.monitoring")},
    FluxItem {QLatin1StringView("alerts"), QLatin1StringView("components.alerts")},
    FluxItem {QLatin1StringView("backups"), QLatin1StringView("components.backups")},
    FluxItem {QLatin1StringView("snapshot-controller"), QLatin1StringView("components.backups")},
};

/// Of a Kustomization: `infra-longhorn` → `components.longhorn`, `app-blog` → `apps.blog`. What is
/// of nothing in the castle is the workloads repository's.
[[nodiscard]] QString itemOfKustomization(const QString &name);

/// What `castello flux` calls an item: `components.longhorn` → `longhorn`, `apps.blog` → `blog`.
/// Empty for what is no part of its own, which stands for everything.
[[nodiscard]] QString partOfItem(const QString &item);

} // namespace castello
