// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/talos/commonconfig.h"

namespace castello {

using namespace Qt::StringLiterals;

QString pemToYaml(QByteArrayView pem)
{
    return QString::fromLatin1(pem.toByteArray().toBase64());
}

QString revealed(const Secret &secret)
{
    return QString::fromUtf8(secret.reveal());
}

YamlValue authoritySection(const CertificateAndKey &ca, MachineRole role)
{
    const bool signs = role == MachineRole::ControlPlane;
    return YamlValue::mapping({{u"crt"_s, pemToYaml(ca.certificate)},
        {u"key"_s, signs ? pemToYaml(ca.key.reveal()) : u""_s}});
}

QString kubeletImage(const TalosSettings &settings)
{
    return u"ghcr.io/siderolabs/kubelet:"_s + settings.kubernetes.kubelet;
}

QString kubernetesImage(QStringView part, const TalosSettings &settings)
{
    return u"registry.k8s.io/%1:%2"_s.arg(part,
        part == u"kube-apiserver" ? settings.kubernetes.apiServer
                                  : settings.kubernetes.controllers);
}

YamlValue kubeletConfiguration(const TalosSettings &settings)
{
    YamlValue configuration = YamlValue::mapping();
    if (settings.role == MachineRole::Worker && !settings.taints.isEmpty()) {
        YamlValue taints = YamlValue::sequence();
        for (const auto &[key, taint] : settings.taints.asKeyValueRange()) {
            taints.append(YamlValue::mapping({{u"key"_s, key},
                {u"value"_s, taint.contains(u':') ? taint.section(u':', 0, -2) : QString()},
                {u"effect"_s, taint.section(u':', -1)}}));
        }
        configuration.insert(u"registerWithTaints"_s, std::move(taints));
    }
    return configuration;
}

YamlValue podSecurityConfiguration()
{
    return YamlValue::mapping({
        {u"apiVersion"_s, u"pod-security.admission.config.k8s.io/v1alpha1"_s},
        {u"defaults"_s,
            YamlValue::mapping({
                {u"audit"_s, u"restricted"_s},
                {u"audit-version"_s, u"latest"_s},
                {u"enforce"_s, u"baseline"_s},
                {u"enforce-version"_s, u"latest"_s},
                {u"warn"_s, u"restricted"_s},
                {u"warn-version"_s, u"latest"_s},
            })},
        {u"exemptions"_s,
            YamlValue::mapping({
                {u"namespaces"_s, YamlValue::sequence({u"kube-system"_s})},
                {u"runtimeClasses"_s, YamlValue::sequence()},
                {u"usernames"_s, YamlValue::sequence()},
            })},
        {u"kind"_s, u"PodSecurityConfiguration"_s},
    });
}

YamlValue auditPolicy()
{
    return YamlValue::mapping({
        {u"apiVersion"_s, u"audit.k8s.io/v1"_s},
        {u"kind"_s, u"Policy"_s},
        {u"rules"_s, YamlValue::sequence({YamlValue::mapping({{u"level"_s, u"Metadata"_s}})})},
    });
}

} // namespace castello
