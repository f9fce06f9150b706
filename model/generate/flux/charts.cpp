// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/flux/charts.h"

#include "model/versions/catalogue.h"

namespace castello {

using namespace Qt::StringLiterals;

QMap<QString, Chart> chartsOf(const Castle &castle)
{
    QMap<QString, Chart> charts;
    const auto add
        = [&](const QString &name, const QString &upstream, const QString &version, bool isUsed) {
              const QString url = castle.sources.charts.value(name, upstream);
              charts.insert(name, {name, url, version, castle.sources.authorityAt(url), isUsed});
          };
    const Components &has = castle.components;
    const bool hasCilium = castle.cluster.cni == Cni::Cilium;
    add(u"cilium"_s, u"oci://quay.io/cilium/charts/cilium"_s, castle.versions.cilium, hasCilium);
    add(u"longhorn"_s,
        u"https://charts.longhorn.io"_s,
        castle.versions.longhorn,
        has.longhorn.has_value());
    add(u"metallb"_s,
        u"https://metallb.github.io/metallb"_s,
        catalogue(Product::MetalLb).usual,
        has.metallb && !hasCilium);
    add(u"traefik"_s,
        u"oci://ghcr.io/traefik/helm/traefik"_s,
        catalogue(Product::Traefik).usual,
        has.traefik.has_value());
    add(u"cert-manager"_s,
        u"oci://quay.io/jetstack/charts/cert-manager"_s,
        catalogue(Product::CertManager).usual,
        has.certManager.has_value());
    return charts;
}

} // namespace castello
