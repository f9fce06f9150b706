// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/cilium.h"

#include "model/base/shellword.h"
#include "model/generate/flux/charts.h"
#include "model/generate/flux/fluxobjects.h"
#include "model/generate/proxy.h"
#include "model/yaml/yamlemitter.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QString kSpace = u"kube-system"_s;
const QString kInstaller = u"cilium-install"_s;
/// Stands in machine configs: another one changes them all.
const QString kHelmImage = u"docker.io/alpine/helm:3.19.0"_s;

YamlValue map(std::initializer_list<std::pair<QString, YamlValue>> entries)
{
    return YamlValue::mapping(entries);
}

YamlValue texts(const QStringList &list)
{
    return YamlValue::sequence(QList<YamlValue>(list.cbegin(), list.cend()));
}

/// The API as every machine has it on itself (KubePrism): services lead nowhere yet.
YamlValue apiAddress()
{
    return YamlValue::sequence({
        map({{u"name"_s, u"KUBERNETES_SERVICE_HOST"_s}, {u"value"_s, u"localhost"_s}}),
        map({{u"name"_s, u"KUBERNETES_SERVICE_PORT"_s}, {u"value"_s, u"7445"_s}}),
    });
}

YamlValue installerRights()
{
    YamlValue binding
        = kubernetesObject(u"rbac.authorization.k8s.io/v1"_s, u"ClusterRoleBinding"_s, kInstaller);
    binding.insert(u"roleRef"_s,
        map({
            {u"apiGroup"_s, u"rbac.authorization.k8s.io"_s},
            {u"kind"_s, u"ClusterRole"_s},
            {u"name"_s, u"cluster-admin"_s},
        }));
    binding.insert(u"subjects"_s,
        YamlValue::sequence({map({
            {u"kind"_s, u"ServiceAccount"_s},
            {u"name"_s, kInstaller},
            {u"namespace"_s, kSpace},
        })}));
    return binding;
}

/// Again and again until it is there whole: a first install that broke off counts for nothing. What
/// ever ran, or was upgraded, carries the network, whatever became of a later upgrade; and who
/// cannot tell does nothing. Source: `helm history` of Helm 3, whose JSON has no blanks.
QString installerScript(const Castle &castle)
{
    const Chart chart = chartOf(castle, Product::Cilium);
    QString from = (chart.isOci() ? QString() : u"cilium --repo "_s) + shellWord(chart.url);
    if (!chart.authority.isEmpty()) {
        from += u" --ca-file /chart/ca.crt"_s;
    }
    return uR"(seen=$(helm history cilium --namespace kube-system --output json 2>&1)
case $seen in
*'"status":"deployed"'* | *'"status":"superseded"'*) exit 0 ;;
*'"revision":'[2-9]* | *'"revision":1'[0-9]*) exit 0 ;;
*'"revision":1'*) helm uninstall cilium --namespace kube-system || exit 1 ;;
*'release: not found'*) ;;
*) echo "$seen"; exit 1 ;;
esac
helm install cilium %1 --version %2 --namespace kube-system --values /chart/values.yaml
)"_s.arg(from, chart.version);
}

YamlValue installerFiles(const Castle &castle, YamlValue files)
{
    if (const QByteArray authority = chartOf(castle, Product::Cilium).authority;
        !authority.isEmpty()) {
        files.insert(u"ca.crt"_s, QString::fromLatin1(authority));
    }
    YamlValue chart = kubernetesObject(u"v1"_s, u"ConfigMap"_s, kInstaller, kSpace);
    chart.insert(u"data"_s, std::move(files));
    return chart;
}

/// Never another one: Kubernetes lets nobody change a Job.
YamlValue installerJob(const Castle &castle)
{
    const YamlValue container = map({
        {u"name"_s, u"helm"_s},
        {u"image"_s, kHelmImage},
        {u"command"_s, texts({u"sh"_s, u"/chart/install.sh"_s})},
        {u"env"_s, YamlValue::sequence(apiAddress().items() + proxyVariables(castle))},
        {u"volumeMounts"_s,
            YamlValue::sequence({map({{u"name"_s, u"chart"_s}, {u"mountPath"_s, u"/chart"_s}})})},
    });
    const YamlValue pod = map({
        {u"restartPolicy"_s, u"OnFailure"_s},
        {u"serviceAccountName"_s, kInstaller},
        {u"hostNetwork"_s, true}, // there is no other
        {u"tolerations"_s, YamlValue::sequence({map({{u"operator"_s, u"Exists"_s}})})},
        {u"containers"_s, YamlValue::sequence({container})},
        {u"volumes"_s,
            YamlValue::sequence({map(
                {{u"name"_s, u"chart"_s}, {u"configMap"_s, map({{u"name"_s, kInstaller}})}})})},
    });
    YamlValue job = kubernetesObject(u"batch/v1"_s, u"Job"_s, kInstaller, kSpace);
    job.insert(
        u"spec"_s, map({{u"backoffLimit"_s, 100}, {u"template"_s, map({{u"spec"_s, pod}})}}));
    return job;
}

} // namespace

YamlValue ciliumValues(const Castle &castle, int machines)
{
    // All that the chart asks for, but for loading kernel modules, which Talos lets nobody do.
    const YamlValue capabilities = map({
        {u"ciliumAgent"_s,
            texts({u"CHOWN"_s,
                u"KILL"_s,
                u"NET_ADMIN"_s,
                u"NET_RAW"_s,
                u"IPC_LOCK"_s,
                u"SYS_ADMIN"_s,
                u"SYS_RESOURCE"_s,
                u"DAC_OVERRIDE"_s,
                u"FOWNER"_s,
                u"SETGID"_s,
                u"SETUID"_s,
                u"SYSLOG"_s})},
        {u"cleanCiliumState"_s, texts({u"NET_ADMIN"_s, u"SYS_ADMIN"_s, u"SYS_RESOURCE"_s})},
    });
    YamlValue values = map({
        {u"ipam"_s, map({{u"mode"_s, u"kubernetes"_s}})},
        {u"kubeProxyReplacement"_s, true},
        {u"k8sServiceHost"_s, u"localhost"_s},
        {u"k8sServicePort"_s, 7445},
        {u"securityContext"_s, map({{u"capabilities"_s, capabilities}})},
        {u"cgroup"_s,
            map({{u"autoMount"_s, map({{u"enabled"_s, false}})},
                {u"hostRoot"_s, u"/sys/fs/cgroup"_s}})},
        {u"l2announcements"_s, map({{u"enabled"_s, true}})},
        {u"operator"_s, map({{u"replicas"_s, machines > 1 ? 2 : 1}})},
    });
    if (castle.cluster.dualStack) {
        values.insert(u"ipv6"_s, map({{u"enabled"_s, true}}));
    }
    return values;
}

QList<YamlValue> ciliumInstaller(const Castle &castle)
{
    return {kubernetesObject(u"v1"_s, u"ServiceAccount"_s, kInstaller, kSpace),
        installerRights(),
        installerFiles(castle,
            map({
                {u"install.sh"_s, installerScript(castle)},
                {u"values.yaml"_s, QString::fromUtf8(emitYaml(ciliumValues(castle, 1)))},
            })),
        installerJob(castle)};
}

YamlValue ciliumInstallerScript(const Castle &castle)
{
    return installerFiles(castle, map({{u"install.sh"_s, installerScript(castle)}}));
}

} // namespace castello
