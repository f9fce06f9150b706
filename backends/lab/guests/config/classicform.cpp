// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/config/classicform.h"

#include "model/yaml/yamlpath.h"

#include <algorithm>
#include <array>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

/// A member of a document, and the one of the main document that it replaced.
struct Move
{
    QStringView kind;
    QStringView from;
    QStringView to;
};

constexpr std::array kMoves {
    Move {u"DiscoveryIdentityConfig", u"clusterID", u"cluster.id"},
    Move {u"DiscoveryIdentityConfig", u"clusterSecret", u"cluster.secret"},
    Move {u"KubeClusterConfig", u"clusterName", u"cluster.clusterName"},
    Move {u"KubeClusterConfig", u"endpoint", u"cluster.controlPlane.endpoint"},
    Move {u"KubeletConfig", u"image", u"machine.kubelet.image"},
    Move {u"KubeAPIServerConfig", u"image", u"cluster.apiServer.image"},
    Move {u"KubeAPIServerConfig", u"extraArgs", u"cluster.apiServer.extraArgs"},
    Move {u"KubeControllerManagerConfig", u"image", u"cluster.controllerManager.image"},
    Move {u"KubeSchedulerConfig", u"image", u"cluster.scheduler.image"},
    Move {u"KubeProxyConfig", u"image", u"cluster.proxy.image"},
    Move {u"KubeNodeConfig", u"labels", u"machine.nodeLabels"},
    Move {u"KubeNetworkConfig", u"dnsDomain", u"cluster.network.dnsDomain"},
    Move {
        u"UnattendedInstallConfig", u"provisioning.diskSelector", u"machine.install.diskSelector"},
};

/// Refused whatever they hold. Source: Talos v1.14.0-rc.1, V1Alpha1ConflictValidate of each kind.
constexpr auto kWholeSections = std::to_array<std::pair<QStringView, QStringView>>({
    {u"UnattendedInstallConfig", u"machine.install"},
    {u"KubeletConfig", u"machine.kubelet"},
    {u"KubeAPIServerConfig", u"cluster.apiServer"},
    {u"KubeNetworkConfig", u"cluster.network"},
    {u"KubeProxyConfig", u"cluster.proxy"},
});

constexpr std::array kOnControlPlanesOnly {
    QStringView(u"KubeAPIServerConfig"),
    QStringView(u"KubeAdmissionControlConfig"),
    QStringView(u"KubeAggregatorCAConfig"),
    QStringView(u"KubeAuditPolicyConfig"),
    QStringView(u"KubeAuthenticationConfig"),
    QStringView(u"KubeAuthorizerConfig"),
    QStringView(u"KubeControllerManagerConfig"),
    QStringView(u"KubeCoreDNSConfig"),
    QStringView(u"KubeEtcdEncryptionConfig"),
    QStringView(u"KubeFlannelCNIConfig"),
    QStringView(u"KubeProxyConfig"),
    QStringView(u"KubeSchedulerConfig"),
    QStringView(u"KubeServiceAccountConfig"),
    QStringView(u"KubeTalosAPIAccessConfig"),
};

const YamlValue *at(const YamlValue &value, QStringView path)
{
    return findYamlValue(value, path.toString().split(u'.'));
}

YamlValue withValue(const YamlValue &mapping, QStringView path, const YamlValue &value)
{
    return withYamlValue(mapping, path.toString().split(u'.'), value).value_or(mapping);
}

/// The main document has base64 where the later ones have PEM texts.
YamlValue encoded(const YamlValue *pem)
{
    return pem ? QString::fromLatin1(pem->text().toUtf8().toBase64()) : QString();
}

YamlValue kubernetesAuthority(const YamlValue &document)
{
    if (const YamlValue *accepted = document.find(u"acceptedCAs");
        accepted && !accepted->items().isEmpty()) {
        return YamlValue::mapping(
            {{u"crt"_s, encoded(&accepted->items().first())}, {u"key"_s, u""_s}});
    }
    return YamlValue::mapping({{u"crt"_s, encoded(document.find(u"issuingCA", u"cert"))},
        {u"key"_s, encoded(document.find(u"issuingCA", u"key"))}});
}

QString kindOf(const YamlValue &document)
{
    const YamlValue *kind = document.find(u"kind");
    return kind ? kind->text() : QString();
}

} // namespace

YamlValue inClassicForm(YamlValue main, const QList<YamlValue> &documents, QStringList &problems)
{
    const YamlValue *type = at(main, u"machine.type");
    const bool isWorker = type && type->text() == u"worker";
    const auto move = [&](QStringView to, const YamlValue &value, const QString &kind) {
        if (at(main, to)) {
            problems.append(u"%1: .%2 is set already in the v1alpha1 document"_s.arg(kind, to));
        } else {
            main = withValue(main, to, value);
        }
    };
    const auto has = [&documents](QStringView kind) {
        return std::ranges::any_of(
            documents, [kind](const YamlValue &document) { return kindOf(document) == kind; });
    };
    for (const auto &[kind, section] : kWholeSections) {
        if (has(kind) && at(main, section)) {
            problems.append(
                u"%1: .%2 is set already in the v1alpha1 document"_s.arg(kind, section));
        }
    }
    for (const YamlValue &document : documents) {
        const QString kind = kindOf(document);
        if (isWorker && std::ranges::contains(kOnControlPlanesOnly, QStringView(kind))) {
            problems.append(u"%1 is not allowed on a worker"_s.arg(kind));
        }
        for (const Move &wanted : kMoves) {
            const YamlValue *value = kind == wanted.kind ? at(document, wanted.from) : nullptr;
            if (value) {
                move(wanted.to, *value, kind);
            }
        }
        if (kind == u"KubeAPIServerCAConfig") {
            move(u"cluster.ca", kubernetesAuthority(document), kind);
        }
    }
    if (!isWorker && has(u"KubeClusterConfig") && !has(u"KubeFlannelCNIConfig")) {
        main = withValue(main, u"cluster.network.cni.name", u"none"_s);
    }
    return main;
}

} // namespace castello::lab
