// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/doctor/knowncharts.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

const KnownChart *findKnownChart(const QString &name)
{
    static const QList<KnownChart> known {
        {u"cilium"_s, {u"cilium.io"_s}, {}, 30s},
        {u"longhorn"_s,
            {u"longhorn.io"_s},
            {u"longhorn"_s, u"persistentvolumeclaim"_s, u"volumeclaimtemplate"_s},
            150s,
            true},
        {u"metallb"_s, {u"metallb.io"_s}, {u"metallb"_s, u"loadbalancer"_s}, 30s, true},
        {u"traefik"_s,
            {u"traefik.io"_s},
            {u"traefik"_s, u"ingress"_s, u"route"_s},
            30s,
            false,
            u"loadbalancer"_s},
        {u"ingress-nginx"_s, {}, {u"nginx"_s, u"ingress"_s}, 40s, true, u"loadbalancer"_s},
        {u"gateway-api"_s, {u"gateway.networking.k8s.io"_s}, {u"gateway"_s, u"route"_s}, 5s},
        {u"cert-manager"_s,
            {u"cert-manager.io"_s},
            {u"cert-manager"_s, u"certificate"_s, u"issuer"_s},
            40s,
            true},
        {u"snapshot-controller"_s, {u"snapshot.storage.k8s.io"_s}, {u"volumesnapshot"_s}, 20s},
        {u"metrics-server"_s, {}, {u"autoscaler"_s, u"metrics.k8s.io"_s}, 30s},
        {u"kube-prometheus-stack"_s,
            {u"monitoring.coreos.com"_s},
            {u"prometheus"_s, u"grafana"_s, u"servicemonitor"_s, u"podmonitor"_s},
            90s,
            true},
        {u"prometheus-operator-crds"_s,
            {u"monitoring.coreos.com"_s},
            {u"prometheus"_s, u"servicemonitor"_s, u"podmonitor"_s},
            10s},
        {u"external-secrets"_s,
            {u"external-secrets.io"_s},
            {u"external-secrets"_s, u"externalsecret"_s},
            50s,
            true},
        {u"cloudnative-pg"_s, {u"postgresql.cnpg.io"_s}, {u"cnpg"_s, u"postgres"_s}, 40s, true},
    };
    const auto found = std::ranges::find(known, name, &KnownChart::name);
    return found == known.cend() ? nullptr : &*found;
}

} // namespace castello
