// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/flux/fluxapps.h"

#include "model/generate/flux/fluxobjects.h"
#include "model/generate/flux/imagelogins.h"
#include "model/generate/flux/imageupdates.h"
#include "model/generate/flux/ingresscomponents.h"
#include "model/yaml/yamlpath.h"
#include "model/yaml/yamlreader.h"

#include <QCryptographicHash>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QString kPortName = u"http"_s;

YamlValue map(std::initializer_list<std::pair<QString, YamlValue>> entries)
{
    return YamlValue::mapping(entries);
}

QString quantity(Mebibytes size)
{
    return size.toString().chopped(1); // 1GiB → 1Gi
}

YamlValue environment(const QString &name, const App &app)
{
    YamlValue variables = YamlValue::sequence();
    for (const auto &[variable, value] : app.env.asKeyValueRange()) {
        // Kubernetes expands $(NAME) and reduces $$ to $. Source: core/v1, EnvVar.
        variables.append(
            map({{u"name"_s, variable}, {u"value"_s, QString(value).replace(u'$', u"$$"_s)}}));
    }
    for (const QString &variable : app.secrets.keys()) {
        const YamlValue key = map({{u"name"_s, appSecretName(name)}, {u"key"_s, variable}});
        variables.append(
            map({{u"name"_s, variable}, {u"valueFrom"_s, map({{u"secretKeyRef"_s, key}})}}));
    }
    return variables;
}

YamlValue resourcesOf(const AppResources &wanted)
{
    YamlValue resources = map(
        {{u"requests"_s, map({{u"cpu"_s, wanted.cpu}, {u"memory"_s, quantity(wanted.memory)}})}});
    if (wanted.memoryLimit) {
        resources.insert(u"limits"_s, map({{u"memory"_s, quantity(*wanted.memoryLimit)}}));
    }
    return resources;
}

YamlValue containerOf(const QString &name, const App &app)
{
    YamlValue container = map({
        {u"name"_s, name},
        {u"image"_s, firstImage(app)},
        {u"ports"_s,
            YamlValue::sequence({map({{u"name"_s, kPortName}, {u"containerPort"_s, app.port}})})},
        {u"readinessProbe"_s,
            app.healthPath.isEmpty()
                ? map({{u"tcpSocket"_s, map({{u"port"_s, kPortName}})}})
                : map({{u"httpGet"_s,
                      map({{u"path"_s, app.healthPath}, {u"port"_s, kPortName}})}})},
        {u"resources"_s, resourcesOf(app.resources)},
        // Not more: many images still begin as root.
        {u"securityContext"_s, map({{u"allowPrivilegeEscalation"_s, false}})},
    });
    if (!app.env.isEmpty() || !app.secrets.isEmpty()) {
        container.insert(u"env"_s, environment(name, app));
    }
    YamlValue mounts = YamlValue::sequence();
    for (const auto &[claim, volume] : app.volumes.asKeyValueRange()) {
        mounts.append(map({{u"name"_s, claim}, {u"mountPath"_s, volume.mountPath}}));
    }
    if (!app.volumes.isEmpty()) {
        container.insert(u"volumeMounts"_s, mounts);
    }
    return container;
}

YamlValue podSpec(const QString &name, const App &app)
{
    YamlValue security = map({{u"seccompProfile"_s, map({{u"type"_s, u"RuntimeDefault"_s}})}});
    if (!app.volumes.isEmpty()) {
        // A new volume belongs to root. Every process gets this group, so any user can write to it.
        security.insert(u"fsGroup"_s, 1000);
        security.insert(u"fsGroupChangePolicy"_s, u"OnRootMismatch"_s);
    }
    YamlValue spec = map({
        // Else n8n finds a variable N8N_PORT that is not meant for it.
        {u"enableServiceLinks"_s, false},
        {u"securityContext"_s, security},
        {u"containers"_s, YamlValue::sequence({containerOf(name, app)})},
    });
    YamlValue volumes = YamlValue::sequence();
    for (const QString &claim : app.volumes.keys()) {
        volumes.append(map(
            {{u"name"_s, claim}, {u"persistentVolumeClaim"_s, map({{u"claimName"_s, claim}})}}));
    }
    if (!app.volumes.isEmpty()) {
        spec.insert(u"volumes"_s, volumes);
    }
    return spec;
}

YamlValue deployment(const QString &name, const App &app)
{
    const YamlValue labels = map({{u"app.kubernetes.io/name"_s, name}});
    YamlValue spec = map({
        {u"replicas"_s, app.replicas},
        {u"selector"_s, map({{u"matchLabels"_s, labels}})},
        {u"template"_s,
            map({{u"metadata"_s, map({{u"labels"_s, labels}})}, {u"spec"_s, podSpec(name, app)}})},
    });
    YamlValue object = kubernetesObject(u"apps/v1"_s, u"Deployment"_s, name, name);
    if (std::ranges::contains(app.volumes, AccessMode::ReadWriteOnce, &AppVolume::accessMode)) {
        // The old pod must release the volume before the new one starts.
        spec.insert(u"strategy"_s, map({{u"type"_s, u"Recreate"_s}}));
        // The API rejects that change to an existing Deployment (kubernetes/kubernetes#24198), so
        // Flux must replace the Deployment. Source: fluxcd/pkg/ssa, IsImmutableError.
        object = *withYamlValue(object,
            {u"metadata"_s, u"annotations"_s, u"kustomize.toolkit.fluxcd.io/force"_s},
            u"enabled"_s);
    }
    object.insert(u"spec"_s, spec);
    return object;
}

YamlValue volumeClaim(const QString &app, const QString &name, const AppVolume &volume)
{
    const bool isShared = volume.accessMode == AccessMode::ReadWriteMany;
    YamlValue claim = neverPruned(kubernetesObject(u"v1"_s, u"PersistentVolumeClaim"_s, name, app));
    claim.insert(u"spec"_s,
        map({
            {u"accessModes"_s,
                YamlValue::sequence({isShared ? u"ReadWriteMany"_s : u"ReadWriteOnce"_s})},
            {u"storageClassName"_s, u"longhorn"_s},
            {u"resources"_s, map({{u"requests"_s, map({{u"storage"_s, quantity(volume.size)}})}})},
        }));
    return claim;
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
    YamlValue workload = deployment(name, app);
    if (hasImageLogin(castle, name)) {
        workload = *withYamlValue(workload,
            {u"spec"_s, u"template"_s, u"spec"_s, u"imagePullSecrets"_s},
            YamlValue::sequence({map({{u"name"_s, imageLoginName(name)}})}));
    }
    QList<YamlValue> objects {namespaceObject(name, PodSecurity::Default), workload, service(name)};
    if (!app.host.isEmpty()) {
        objects.append(ingress(castle.components, name, app.host));
    }
    for (const auto &[claim, volume] : app.volumes.asKeyValueRange()) {
        objects.append(volumeClaim(name, claim, volume));
    }
    return objects;
}

QStringList appClaims(const Castle &castle)
{
    QStringList claims;
    for (const auto &[name, app] : castle.apps.asKeyValueRange()) {
        for (const QString &volume : app.volumes.keys()) {
            claims.append(name + u'/' + volume);
        }
    }
    return claims;
}

QMap<QString, qint64> appClaimsIn(const QMap<QString, QByteArray> &files)
{
    QMap<QString, qint64> claims;
    for (const auto &[path, text] : files.asKeyValueRange()) {
        if (!path.startsWith(u"apps/") || !text.contains("kind: PersistentVolumeClaim\n")) {
            continue;
        }
        for (const YamlValue &object : readYamlDocuments(text).value_or(QList<YamlValue>())) {
            const YamlValue *size = object.find(u"spec", u"resources", u"requests", u"storage");
            const YamlValue *space = object.find(u"metadata", u"namespace");
            const YamlValue *name = object.find(u"metadata", u"name");
            if (size != nullptr && space != nullptr && name != nullptr) {
                claims.insert(space->text() + u'/' + name->text(),
                    Mebibytes::parse(QString(size->text() + u'B')).value_or(Mebibytes()).count
                        << 20);
            }
        }
    }
    return claims;
}

QString appSecretName(const QString &app)
{
    return app + u"-env"_s;
}

QString appSecretFile(const Castle &castle, const QString &app)
{
    return u"apps/%1/%2/env.sops.yaml"_s.arg(castle.name, app);
}

QList<YamlValue> withSecretDigest(QList<YamlValue> objects, const QByteArray &encryptedSecret)
{
    // Of the ciphertext: a digest of the values would let anyone test guesses.
    QCryptographicHash digest(QCryptographicHash::Sha256);
    const YamlValue secret = readYaml(encryptedSecret).value_or(YamlValue());
    if (const YamlValue *data = secret.find(u"data")) {
        for (const YamlValue::Entry &entry : data->entries()) {
            digest.addData(entry.value.text().toUtf8());
        }
    }
    const auto object = std::ranges::find_if(
        objects, [](const YamlValue &it) { return it.find(u"kind")->text() == u"Deployment"; });
    *object = *withYamlValue(*object,
        {u"spec"_s, u"template"_s, u"metadata"_s, u"annotations"_s, u"checksum/env"_s},
        QString::fromLatin1(digest.result().toHex()));
    return objects;
}

} // namespace castello
