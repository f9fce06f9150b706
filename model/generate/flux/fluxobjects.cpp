// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/flux/fluxobjects.h"

#include "model/yaml/yamlemitter.h"
#include "model/yaml/yamlpath.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

YamlValue named(const QString &kind, const QString &name)
{
    return YamlValue::mapping({{u"kind"_s, kind}, {u"name"_s, name}});
}

YamlValue retrying()
{
    return YamlValue::mapping({
        {u"crds"_s, u"CreateReplace"_s},
        {u"strategy"_s,
            YamlValue::mapping({{u"name"_s, u"RetryOnFailure"_s}, {u"retryInterval"_s, u"2m"_s}})},
    });
}

YamlValue ociRepository(const Chart &chart, const QString &namespaceName)
{
    YamlValue source = kubernetesObject(
        u"source.toolkit.fluxcd.io/v1"_s, u"OCIRepository"_s, chart.name, namespaceName);
    source.insert(u"spec"_s,
        YamlValue::mapping({
            {u"interval"_s, u"12h"_s},
            {u"url"_s, chart.url},
            {u"ref"_s, YamlValue::mapping({{u"tag"_s, chart.version}})},
            {u"layerSelector"_s,
                YamlValue::mapping({
                    {u"mediaType"_s, u"application/vnd.cncf.helm.chart.content.v1.tar+gzip"_s},
                    {u"operation"_s, u"copy"_s},
                })},
        }));
    return source;
}

YamlValue helmRepository(const Chart &chart, const QString &namespaceName)
{
    YamlValue source = kubernetesObject(
        u"source.toolkit.fluxcd.io/v1"_s, u"HelmRepository"_s, chart.name, namespaceName);
    source.insert(u"spec"_s,
        chart.isOci() ? YamlValue::mapping(
                            {{u"type"_s, u"oci"_s}, {u"url"_s, chart.url.section(u'/', 0, -2)}})
                      : YamlValue::mapping({{u"interval"_s, u"1h"_s}, {u"url"_s, chart.url}}));
    return source;
}

/// For kustomize: annotates claims, and what would take them along.
YamlValue patchesOfData(const QString &annotation, const QString &value)
{
    const YamlValue patch = *withYamlValue(kubernetesObject(u"v1"_s, u"Any"_s, u"all"_s),
        {u"metadata"_s, u"annotations"_s, annotation},
        value);
    const QString kinds = u"(CustomResourceDefinition|Namespace|PersistentVolumeClaim)"_s;
    return YamlValue::sequence(
        {YamlValue::mapping({{u"target"_s, YamlValue::mapping({{u"kind"_s, kinds}})},
            {u"patch"_s, QString::fromUtf8(emitYaml(patch))}})});
}

/// Where the editors' YAML server itself looks for definitions; empty for Kubernetes' own kinds.
QString schemaOf(const YamlValue &object)
{
    const QString apiVersion = object.find(u"apiVersion")->text();
    const QString group = apiVersion.section(u'/', 0, -2);
    if (group == u"kustomize.config.k8s.io") {
        return u"https://json.schemastore.org/kustomization"_s;
    }
    if (!group.contains(u'.') || group.endsWith(u".k8s.io")) {
        return {};
    }
    return u"https://raw.githubusercontent.com/datreeio/CRDs-catalog/main/%1/%2_%3.json"_s.arg(
        group, object.find(u"kind")->text().toLower(), apiVersion.section(u'/', -1));
}

} // namespace

YamlValue kubernetesObject(const QString &apiVersion,
    const QString &kind,
    const QString &name,
    const QString &namespaceName)
{
    YamlValue metadata = YamlValue::mapping({{u"name"_s, name}});
    if (!namespaceName.isEmpty()) {
        metadata.insert(u"namespace"_s, namespaceName);
    }
    return YamlValue::mapping(
        {{u"apiVersion"_s, apiVersion}, {u"kind"_s, kind}, {u"metadata"_s, metadata}});
}

YamlValue neverPruned(YamlValue object)
{
    YamlValue metadata = *object.find(u"metadata");
    metadata.insert(u"annotations"_s,
        YamlValue::mapping({{u"kustomize.toolkit.fluxcd.io/prune"_s, u"disabled"_s}}));
    object.insert(u"metadata"_s, std::move(metadata));
    return object;
}

YamlValue namespaceObject(const QString &name, PodSecurity security)
{
    YamlValue metadata = YamlValue::mapping({{u"name"_s, name}});
    if (security == PodSecurity::Privileged) {
        YamlValue labels = YamlValue::mapping();
        for (const QString &mode : {u"enforce"_s, u"audit"_s, u"warn"_s}) {
            labels.insert(u"pod-security.kubernetes.io/"_s + mode, u"privileged"_s);
        }
        metadata.insert(u"labels"_s, std::move(labels));
    }
    return neverPruned(YamlValue::mapping(
        {{u"apiVersion"_s, u"v1"_s}, {u"kind"_s, u"Namespace"_s}, {u"metadata"_s, metadata}}));
}

QList<YamlValue> helmRelease(const Chart &chart,
    const QString &namespaceName,
    YamlValue values,
    const ReleaseOptions &options)
{
    const bool isReferenced = chart.isOci() && !options.isAdopted;
    YamlValue spec = YamlValue::mapping({{u"interval"_s, u"1h"_s}, {u"timeout"_s, u"15m"_s}});
    if (isReferenced) {
        spec.insert(u"chartRef"_s, named(u"OCIRepository"_s, chart.name));
    } else {
        spec.insert(u"chart"_s,
            YamlValue::mapping({{u"spec"_s,
                YamlValue::mapping({
                    {u"chart"_s, chart.isOci() ? chart.url.section(u'/', -1) : chart.nameThere},
                    {u"version"_s, chart.version},
                    {u"sourceRef"_s, named(u"HelmRepository"_s, chart.name)},
                })}}));
    }
    spec.insert(u"install"_s, retrying());
    spec.insert(u"upgrade"_s, retrying());
    if (options.awaitsAddresses) {
        spec.insert(u"waitStrategy"_s, YamlValue::mapping({{u"name"_s, u"legacy"_s}}));
    }
    spec.insert(u"driftDetection"_s, YamlValue::mapping({{u"mode"_s, u"warn"_s}}));
    if (options.keepsData) {
        const YamlValue patches = patchesOfData(u"helm.sh/resource-policy"_s, u"keep"_s);
        spec.insert(u"postRenderers"_s,
            YamlValue::sequence({YamlValue::mapping(
                {{u"kustomize"_s, YamlValue::mapping({{u"patches"_s, patches}})}})}));
    }
    if (!values.isNull()) {
        spec.insert(u"values"_s, std::move(values));
    }
    YamlValue release = kubernetesObject(
        u"helm.toolkit.fluxcd.io/v2"_s, u"HelmRelease"_s, chart.name, namespaceName);
    release.insert(u"spec"_s, std::move(spec));
    const YamlValue source
        = isReferenced ? ociRepository(chart, namespaceName) : helmRepository(chart, namespaceName);
    return withAuthority(source, chart) << release;
}

QList<YamlValue> withAuthority(const YamlValue &source, const Chart &chart)
{
    if (chart.authority.isEmpty()) {
        return {source};
    }
    // Flux takes an authority from a Secret only, public though it is.
    const QString name = chart.name + u"-authority"_s;
    YamlValue authority = kubernetesObject(
        u"v1"_s, u"Secret"_s, name, source.find(u"metadata", u"namespace")->text());
    authority.insert(
        u"stringData"_s, YamlValue::mapping({{u"ca.crt"_s, QString::fromLatin1(chart.authority)}}));
    const bool isGit = source.find(u"kind")->text() == u"GitRepository";
    return {authority,
        *withYamlValue(
            source, {u"spec"_s, isGit ? u"secretRef"_s : u"certSecretRef"_s, u"name"_s}, name)};
}

YamlValue dataKeepingPatches()
{
    return patchesOfData(u"kustomize.toolkit.fluxcd.io/prune"_s, u"disabled"_s);
}

YamlValue kustomizationObject(const FluxKustomization &kustomization)
{
    YamlValue spec = YamlValue::mapping();
    if (!kustomization.after.isEmpty()) {
        YamlValue dependencies = YamlValue::sequence();
        for (const QString &name : kustomization.after) {
            dependencies.append(YamlValue::mapping({{u"name"_s, name}}));
        }
        spec.insert(u"dependsOn"_s, std::move(dependencies));
    }
    spec.insert(u"interval"_s, kustomization.interval);
    spec.insert(u"retryInterval"_s, u"1m"_s);
    spec.insert(u"timeout"_s, kustomization.timeout);
    spec.insert(u"path"_s, u"./"_s + kustomization.path);
    if (kustomization.keepsData) { // not at the end, where people add lines of their own
        spec.insert(u"patches"_s, dataKeepingPatches());
    }
    spec.insert(u"prune"_s, kustomization.prunes);
    if (kustomization.waits) {
        spec.insert(u"wait"_s, true);
    }
    spec.insert(u"sourceRef"_s, named(u"GitRepository"_s, kustomization.source));
    if (kustomization.decrypts) {
        spec.insert(u"decryption"_s,
            YamlValue::mapping({
                {u"provider"_s, u"sops"_s},
                {u"secretRef"_s, YamlValue::mapping({{u"name"_s, u"sops-age"_s}})},
            }));
    }
    if (!kustomization.healthCheckExprs.isNull()) {
        spec.insert(u"healthCheckExprs"_s, kustomization.healthCheckExprs);
    }
    YamlValue object = kubernetesObject(u"kustomize.toolkit.fluxcd.io/v1"_s,
        u"Kustomization"_s,
        kustomization.name,
        u"flux-system"_s);
    object.insert(u"spec"_s, std::move(spec));
    return object;
}

YamlValue kustomizationFile(const QStringList &resources)
{
    return YamlValue::mapping({
        {u"apiVersion"_s, u"kustomize.config.k8s.io/v1beta1"_s},
        {u"kind"_s, u"Kustomization"_s},
        {u"resources"_s,
            YamlValue::sequence(QList<YamlValue>(resources.cbegin(), resources.cend()))},
    });
}

QByteArray emitManifests(const QList<YamlValue> &objects)
{
    QByteArrayList documents;
    for (const YamlValue &object : objects) {
        const QByteArray schema = schemaOf(object).toUtf8();
        documents.append(emitYaml(object));
        if (!schema.isEmpty()) {
            documents.last().prepend("# yaml-language-server: $schema=" + schema + '\n');
        }
    }
    return documents.join("---\n");
}

} // namespace castello
