// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/flux/traefik.h"

#include "backends/lab/guests/objects/endpointslices.h"

#include <QJsonArray>

#include <algorithm>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

/// Only the lab has this status field. It stands for the arguments of the running pods.
constexpr auto kProxyProtocolField = "labProxyProtocol"_L1;

ObjectKey traefikService()
{
    return {u"v1"_s, u"Service"_s, u"traefik"_s, u"traefik"_s};
}

ObjectKey traefikDeployment()
{
    return {u"apps/v1"_s, u"Deployment"_s, u"traefik"_s, u"traefik"_s};
}

/// The one that it asks for, else the first of a pool of MetalLB or Cilium; empty without a pool.
QString balancerAddress(const ObjectStore &objects, const QJsonValue &annotations)
{
    const QString ofMetalLb = objects.list(u"metallb.io/v1beta1"_s, u"IPAddressPool"_s)
                                  .value(0)
                                  .value(u"spec")[u"addresses"][0]
                                  .toString();
    const QString ofCilium = objects.list(u"cilium.io/v2"_s, u"CiliumLoadBalancerIPPool"_s)
                                 .value(0)
                                 .value(u"spec")[u"blocks"][0][u"start"]
                                 .toString();
    if (!ofMetalLb.isEmpty()) {
        return annotations[u"metallb.io/loadBalancerIPs"].toString(ofMetalLb.section(u'-', 0, 0));
    }
    return ofCilium.isEmpty() ? QString() : annotations[u"lbipam.cilium.io/ips"].toString(ofCilium);
}

int statusOfBackend(const ObjectStore &objects, const QString &space, const QJsonValue &backend)
{
    const ObjectKey key {u"v1"_s, u"Service"_s, space, backend[u"name"].toString()};
    const QJsonObject *service = objects.find(key);
    const auto isMeant = [wanted = backend[u"port"]](const QJsonValue &port) {
        return wanted[u"name"].isString() ? port[u"name"] == wanted[u"name"]
                                          : port[u"port"] == wanted[u"number"];
    };
    if (service == nullptr || service->value(u"spec")[u"type"] == "ExternalName"_L1
        || std::ranges::none_of(service->value(u"spec")[u"ports"].toArray(), isMeant)) {
        return 404;
    }
    return hasReadyEndpoint(objects, key) ? 200 : 503;
}

} // namespace

void keepTraefikService(ObjectStore &objects, const QJsonObject &release, Scheduler::Time now)
{
    const QJsonValue values = release[u"spec"][u"values"];
    const QString type = values[u"service"][u"spec"][u"type"].toString(u"LoadBalancer"_s);
    QJsonObject port {{u"name"_s, u"websecure"_s}, {u"port"_s, 443}};
    port.insert(u"nodePort", values[u"ports"][u"websecure"][u"nodePort"]);
    const QJsonObject spec {{u"type"_s, type}, {u"ports"_s, QJsonArray {port}}};
    if (const QJsonObject *known = objects.find(traefikService());
        !known || known->value(u"spec") != spec) {
        (void)objects.apply(
            objectOf(traefikService(), {{u"spec"_s, spec}}), u"helm-controller"_s, true, now);
    }
    const QString address = type == u"LoadBalancer"
        ? balancerAddress(objects, values[u"service"][u"annotations"])
        : QString();
    QJsonObject balancer;
    if (!address.isEmpty()) {
        balancer[u"ingress"] = QJsonArray {QJsonObject {{u"ip"_s, address}}};
    }
    QJsonObject status {{u"loadBalancer"_s, balancer}};
    if (values[u"ports"][u"websecure"][u"proxyProtocol"][u"trustedIPs"].isArray()) {
        status.insert(kProxyProtocolField, true);
    }
    objects.setStatus(traefikService(), status);
}

void keepTraefikDeployment(ObjectStore &objects, const QJsonObject &release, Scheduler::Time now)
{
    const QJsonObject container {{u"name"_s, u"traefik"_s}, {u"image"_s, u"docker.io/traefik"_s}};
    const QJsonObject spec {
        {u"replicas"_s, release[u"spec"][u"values"][u"deployment"][u"replicas"].toInt(1)},
        {u"template"_s,
            QJsonObject {{u"spec"_s, QJsonObject {{u"containers"_s, QJsonArray {container}}}}}}};
    (void)objects.apply(
        objectOf(traefikDeployment(), {{u"spec"_s, spec}}), u"helm-controller"_s, true, now);
}

void removeTraefik(ObjectStore &objects)
{
    objects.remove(traefikDeployment());
    objects.remove(traefikService());
}

TraefikPorts traefikPorts(const ObjectStore &objects)
{
    const QJsonObject *service = objects.find(traefikService());
    if (service == nullptr) {
        return {};
    }
    const auto address
        = IpAddress::parse((*service)[u"status"][u"loadBalancer"][u"ingress"][0][u"ip"].toString());
    return {quint16((*service)[u"spec"][u"ports"][0][u"nodePort"].toInt()),
        address ? std::optional(*address) : std::nullopt,
        (*service)[u"status"][kProxyProtocolField].toBool()};
}

int ingressStatus(const ObjectStore &objects, const QString &host)
{
    for (const QJsonObject &ingress : objects.list(u"networking.k8s.io/v1"_s, u"Ingress"_s)) {
        for (const QJsonValue rule : ingress[u"spec"][u"rules"].toArray()) {
            if (rule[u"host"] == host) {
                return statusOfBackend(objects,
                    keyOf(ingress).space,
                    rule[u"http"][u"paths"][0][u"backend"][u"service"]);
            }
        }
    }
    return 404;
}

} // namespace castello::lab
