// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/core/traefikrelease.h"

#include "model/health/observedcastle.h"
#include "model/providers/talosplatform.h"

#include <QJsonArray>

namespace castello {

using namespace Qt::StringLiterals;

Async<TraefikRelease> readTraefikRelease(ClusterPointer cluster, std::stop_token stop)
{
    const auto kubernetes = cluster->kubernetes();
    if (!kubernetes) {
        co_return std::unexpected(kubernetes.error());
    }
    const KubernetesRef name {
        u"helm.toolkit.fluxcd.io/v2"_s, u"HelmRelease"_s, u"traefik"_s, u"traefik"_s};
    const KubernetesObjects objects = kubernetes->objects();
    CASTELLO_CO_TRY(found, objects.read(name, stop));
    if (!found) {
        co_return TraefikRelease();
    }
    const QJsonValue status = found->value(u"status");
    const QJsonValue values = found->value(u"spec")[u"values"];
    const auto acceptsHeader = [&values](const IngressPort &port) {
        const QJsonValue setting
            = values[u"ports"][QLatin1StringView(port.entryPoint)][u"proxyProtocol"];
        return !setting[u"trustedIPs"].toArray().isEmpty() || setting[u"insecure"].toBool();
    };
    co_return TraefikRelease {findCondition(status, u"Ready").isTrue()
            && status[u"observedGeneration"] == found->value(u"metadata")[u"generation"],
        std::ranges::all_of(kIngressPorts, acceptsHeader),
        values[u"providers"][u"kubernetesIngress"][u"allowExternalNameServices"].toBool()};
}

} // namespace castello
