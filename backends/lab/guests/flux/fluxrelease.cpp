// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/flux/fluxrelease.h"

#include "backends/lab/guests/flux/charts.h"
#include "model/yaml/yamlemitter.h"
#include "model/yaml/yamljson.h"

#include <QJsonArray>
#include <QRegularExpression>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

const QString kFluxSystem = u"flux-system"_s;

const QList<ObjectKind> &kinds()
{
    static const QString source = u"source.toolkit.fluxcd.io/v1"_s;
    static const QList<ObjectKind> all {
        {source, u"Bucket"_s, u"buckets"_s},
        {source, u"GitRepository"_s, u"gitrepositories"_s},
        {source, u"HelmChart"_s, u"helmcharts"_s},
        {source, u"HelmRepository"_s, u"helmrepositories"_s},
        {source, u"OCIRepository"_s, u"ocirepositories"_s},
        {u"kustomize.toolkit.fluxcd.io/v1"_s, u"Kustomization"_s, u"kustomizations"_s},
        {u"helm.toolkit.fluxcd.io/v2"_s, u"HelmRelease"_s, u"helmreleases"_s},
        {u"image.toolkit.fluxcd.io/v1"_s, u"ImageRepository"_s, u"imagerepositories"_s},
        {u"image.toolkit.fluxcd.io/v1"_s, u"ImagePolicy"_s, u"imagepolicies"_s},
        {u"image.toolkit.fluxcd.io/v1"_s, u"ImageUpdateAutomation"_s, u"imageupdateautomations"_s},
        {u"notification.toolkit.fluxcd.io/v1beta3"_s, u"Alert"_s, u"alerts"_s},
        {u"notification.toolkit.fluxcd.io/v1beta3"_s, u"Provider"_s, u"providers"_s},
        {u"notification.toolkit.fluxcd.io/v1"_s, u"Receiver"_s, u"receivers"_s},
    };
    return all;
}

QJsonObject controller(const QString &name, const QString &version)
{
    const QJsonObject labels {{u"app"_s, name}};
    const QJsonObject container {
        {u"name"_s, u"manager"_s}, {u"image"_s, u"ghcr.io/fluxcd/%1:%2"_s.arg(name, version)}};
    return {{u"apiVersion"_s, u"apps/v1"_s},
        {u"kind"_s, u"Deployment"_s},
        {u"metadata"_s, QJsonObject {{u"name"_s, name}, {u"namespace"_s, kFluxSystem}}},
        {u"spec"_s,
            QJsonObject {{u"replicas"_s, 1},
                {u"selector"_s, QJsonObject {{u"matchLabels"_s, labels}}},
                {u"template"_s,
                    QJsonObject {{u"metadata"_s, QJsonObject {{u"labels"_s, labels}}},
                        {u"spec"_s, QJsonObject {{u"containers"_s, QJsonArray {container}}}}}}}}};
}

QByteArray manifest(const QString &version)
{
    QList<YamlValue> documents {yamlFromJson(QJsonObject {{u"apiVersion"_s, u"v1"_s},
        {u"kind"_s, u"Namespace"_s},
        {u"metadata"_s, QJsonObject {{u"name"_s, kFluxSystem}}}})};
    for (const ObjectKind &kind : kinds()) {
        documents.append(yamlFromJson(definition(kind)));
    }
    for (const QString &name : {u"source-controller"_s,
             u"kustomize-controller"_s,
             u"helm-controller"_s,
             u"image-automation-controller"_s,
             u"image-reflector-controller"_s,
             u"notification-controller"_s}) {
        documents.append(yamlFromJson(controller(name, version)));
    }
    return emitYamlDocuments(documents);
}

} // namespace

ApiResponse serveFluxRelease(const ApiRequest &request)
{
    static const QRegularExpression path(u"^/flux/(v\\d+\\.\\d+\\.\\d+)/install\\.yaml$"_s);
    const auto match = path.match(QString::fromLatin1(request.path));
    if (request.method != "GET" || !match.hasMatch()) {
        return textResponse(404, "Not Found");
    }
    ApiResponse response;
    response.contentType = "application/octet-stream";
    response.body = manifest(match.captured(1));
    return response;
}

} // namespace castello::lab
