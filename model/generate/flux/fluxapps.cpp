// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/flux/fluxapps.h"

#include "model/generate/flux/fluxobjects.h"
#include "model/generate/flux/imageupdates.h"
#include "model/generate/flux/ingresscomponents.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QString kPortName = u"http"_s;

YamlValue map(std::initializer_list<std::pair<QString, YamlValue>> entries)
{
    return YamlValue::mapping(entries);
}

YamlValue deployment(const QString &name, const App &app)
{
    const YamlValue labels = map({{u"app.kubernetes.io/name"_s, name}});
    const YamlValue container = map({
        {u"name"_s, name},
        {u"image"_s, firstImage(app)},
        {u"ports"_s,
            YamlValue::sequence({map({{u"name"_s, kPortName}, {u"containerPort"_s, app.port}})})},
        {u"readinessProbe"_s, map({{u"tcpSocket"_s, map({{u"port"_s, kPortName}})}})},
        {u"resources"_s,
            map({{u"requests"_s, map({{u"cpu"_s, u"10m"_s}, {u"memory"_s, u"32Mi"_s}})}})},
        // Not more: many images still begin as root.
        {u"securityContext"_s, map({{u"allowPrivilegeEscalation"_s, false}})},
    });
    YamlValue object = kubernetesObject(u"apps/v1"_s, u"Deployment"_s, name, name);
    object.insert(u"spec"_s,
        map({
            {u"replicas"_s, app.replicas},
            {u"selector"_s, map({{u"matchLabels"_s, labels}})},
            {u"template"_s,
                map({
                    {u"metadata"_s, map({{u"labels"_s, labels}})},
                    {u"spec"_s,
                        map({
                            // Else n8n finds a variable N8N_PORT that is not meant for it.
                            {u"enableServiceLinks"_s, false},
                            {u"securityContext"_s,
                                map({{u"seccompProfile"_s,
                                    map({{u"type"_s, u"RuntimeDefault"_s}})}})},
                            {u"containers"_s, YamlValue::sequence({container})},
                        })},
                })},
        }));
    return object;
}

YamlValue service(const QString &name)
{
    YamlValue object = kubernetesObject(u"v1"_s, u"Service"_s, name, name);
    object.insert(u"spec"_s,
        map({
            {u"selector"_s, map({{u"app.kubernetes.io/name"_s, name}})},
            {u"ports"_s,
                YamlValue::sequence({map(
                    {{u"name"_s, kPortName}, {u"port"_s, 80}, {u"targetPort"_s, kPortName}})})},
        }));
    return object;
}

YamlValue ingress(const Components &components, const QString &name, const QString &host)
{
    YamlValue object = kubernetesObject(u"networking.k8s.io/v1"_s, u"Ingress"_s, name, name);
    YamlValue spec = map({});
    if (components.traefik) {
        spec.insert(u"ingressClassName"_s, u"traefik"_s);
    }
    if (components.certManager) {
        YamlValue metadata = *object.find(u"metadata");
        metadata.insert(u"annotations"_s,
            map({{u"cert-manager.io/cluster-issuer"_s,
                certificateIssuer(*components.certManager)}}));
        object.insert(u"metadata"_s, std::move(metadata));
        spec.insert(u"tls"_s,
            YamlValue::sequence({map({
                {u"hosts"_s, YamlValue::sequence({host})},
                {u"secretName"_s, name + u"-tls"_s},
            })}));
    }
    const YamlValue backend = map(
        {{u"service"_s, map({{u"name"_s, name}, {u"port"_s, map({{u"name"_s, kPortName}})}})}});
    const YamlValue path
        = map({{u"path"_s, u"/"_s}, {u"pathType"_s, u"Prefix"_s}, {u"backend"_s, backend}});
    spec.insert(u"rules"_s,
        YamlValue::sequence({map({
            {u"host"_s, host},
            {u"http"_s, map({{u"paths"_s, YamlValue::sequence({path})}})},
        })}));
    object.insert(u"spec"_s, std::move(spec));
    return object;
}

} // namespace

QList<YamlValue> appObjects(const Castle &castle, const QString &name)
{
    const App app = castle.apps.value(name);
    QList<YamlValue> objects {
        namespaceObject(name, PodSecurity::Default), deployment(name, app), service(name)};
    if (!app.host.isEmpty()) {
        objects.append(ingress(castle.components, name, app.host));
    }
    return objects;
}

} // namespace castello
