// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/objects/objectstore.h"
#include "model/net/ipaddress.h"

/// Traefik as its chart installs it, by HTTPS alone. Source: traefik-helm-chart,
/// templates/service.yaml and the schema of 41.3.0's values.
namespace castello::lab {

/// The Service of a release that is installed. A load balancer's address comes once there is a
/// pool.
void keepTraefikService(ObjectStore &objects, const QJsonObject &release, Scheduler::Time now);
/// Applies the Deployment with as many replicas as the release's values ask for.
void keepTraefikDeployment(ObjectStore &objects, const QJsonObject &release, Scheduler::Time now);
void removeTraefik(ObjectStore &objects);

/// Where its entry point `websecure` is reached from outside the cluster.
struct TraefikPorts
{
    quint16 nodePort = 0; ///< of every machine; 0 = none that anybody knows
    std::optional<IpAddress> address; ///< with port 443
    bool acceptsProxyProtocol = false;
};
[[nodiscard]] TraefikPorts traefikPorts(const ObjectStore &objects);

/// Of a request for this host: 404 without an Ingress, its Service or that port, and for an
/// ExternalName Service, which Traefik refuses by default; 503 while no pod behind that is ready
/// (`allowEmptyServices`, on since chart 31); else 200. Source: Traefik v3,
/// pkg/provider/kubernetes/ingress/kubernetes.go.
[[nodiscard]] int ingressStatus(const ObjectStore &objects, const QString &host);

} // namespace castello::lab
