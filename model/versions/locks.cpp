// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/versions/locks.h"

namespace castello {

QString Versions::*lockOf(Product product)
{
    static constexpr std::array kInOrderOfProduct {&Versions::talos,
        &Versions::kubernetes,
        &Versions::flux,
        &Versions::longhorn,
        &Versions::cilium,
        &Versions::metallb,
        &Versions::traefik,
        &Versions::certManager,
        &Versions::metricsServer,
        &Versions::monitoring,
        &Versions::gatewayApi,
        &Versions::snapshotController};
    return kInOrderOfProduct.at(size_t(product));
}

QString versionOf(const Castle &castle, Product product)
{
    const QString &locked = castle.versions.*lockOf(product);
    return locked.isEmpty() ? catalogue(product).assumed : locked;
}

bool isUsed(const Castle &castle, Product product)
{
    const Components &has = castle.components;
    const bool hasCilium = castle.cluster.cni == Cni::Cilium;
    switch (product) {
    case Product::Talos:
    case Product::Kubernetes:
        return true;
    case Product::Flux:
        return castle.gitops.workloads.has_value();
    case Product::Longhorn:
        return has.longhorn.has_value();
    case Product::Cilium:
        return hasCilium;
    case Product::MetalLb:
        return has.metallb && !hasCilium;
    case Product::Traefik:
        return has.traefik.has_value();
    case Product::CertManager:
        return has.certManager.has_value();
    case Product::MetricsServer:
        return has.metricsServer.has_value();
    case Product::Monitoring:
        return has.monitoring.has_value();
    case Product::GatewayApi:
        return has.gatewayApi.has_value();
    case Product::SnapshotController:
        return has.backups && has.backups->hasSnapshotController;
    case Product::Hugo: // these two are in the files of a site, and a castle does not lock them
    case Product::Nginx:
        return false;
    }
    Q_UNREACHABLE_RETURN(false);
}

void lockVersion(Castle &castle, Product product)
{
    if (QString &locked = castle.versions.*lockOf(product); locked.isEmpty()) {
        locked = catalogue(product).usual;
    }
}

} // namespace castello
