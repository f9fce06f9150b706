// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/flux/charts.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace castello::lab {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

struct Chart
{
    std::chrono::seconds time {40};
    QList<ObjectKind> kinds;
};

/// Longhorn starts drivers and managers on every machine, one after the other.
const QMap<QString, Chart> &charts()
{
    static const QString longhorn = u"longhorn.io/v1beta2"_s;
    static const QString metallb = u"metallb.io/v1beta1"_s;
    static const QString certificates = u"cert-manager.io/v1"_s;
    static const QMap<QString, Chart> known {
        {u"cilium"_s,
            {30s,
                {{u"cilium.io/v2"_s,
                     u"CiliumLoadBalancerIPPool"_s,
                     u"ciliumloadbalancerippools"_s,
                     false},
                    {u"cilium.io/v2alpha1"_s,
                        u"CiliumL2AnnouncementPolicy"_s,
                        u"ciliuml2announcementpolicies"_s,
                        false}}}},
        {u"longhorn"_s,
            {150s,
                {{longhorn, u"Node"_s, u"nodes"_s},
                    {longhorn, u"Backup"_s, u"backups"_s},
                    {longhorn, u"BackupTarget"_s, u"backuptargets"_s},
                    {longhorn, u"BackupVolume"_s, u"backupvolumes"_s},
                    {longhorn, u"Engine"_s, u"engines"_s},
                    {longhorn, u"InstanceManager"_s, u"instancemanagers"_s},
                    {longhorn, u"RecurringJob"_s, u"recurringjobs"_s},
                    {longhorn, u"Replica"_s, u"replicas"_s},
                    {longhorn, u"Snapshot"_s, u"snapshots"_s},
                    {longhorn, u"Setting"_s, u"settings"_s},
                    {longhorn, u"Volume"_s, u"volumes"_s}}}},
        {u"snapshot-controller"_s,
            {20s,
                {{u"snapshot.storage.k8s.io/v1"_s,
                    u"VolumeSnapshotClass"_s,
                    u"volumesnapshotclasses"_s,
                    false}}}},
        {u"metallb"_s,
            {30s,
                {{metallb, u"IPAddressPool"_s, u"ipaddresspools"_s},
                    {metallb, u"L2Advertisement"_s, u"l2advertisements"_s}}}},
        {u"traefik"_s, {30s, {{u"traefik.io/v1alpha1"_s, u"IngressRoute"_s, u"ingressroutes"_s}}}},
        {u"cert-manager"_s,
            {40s,
                {{certificates, u"Certificate"_s, u"certificates"_s},
                    {certificates, u"ClusterIssuer"_s, u"clusterissuers"_s, false},
                    {u"acme.cert-manager.io/v1"_s, u"Challenge"_s, u"challenges"_s},
                    {certificates, u"Issuer"_s, u"issuers"_s}}}},
    };
    return known;
}

} // namespace

std::chrono::seconds installTime(const QString &chart)
{
    return charts().value(chart).time;
}

QList<QJsonObject> definitionsOf(const QString &chart)
{
    QList<QJsonObject> definitions;
    for (const ObjectKind &kind : charts().value(chart).kinds) {
        definitions.append(definition(kind));
    }
    return definitions;
}

// Source: kubernetes-sigs/gateway-api v1.5.1.
QMap<QString, QByteArray> upstreamFiles(const QString &url)
{
    QMap<QString, QByteArray> files;
    if (url.contains(u"/gateway-api")) {
        for (const QString &kind : {u"Gateway"_s, u"HTTPRoute"_s}) {
            const QString plural = kind.toLower() + u's';
            files.insert(u"config/crd/standard/%1.yaml"_s.arg(plural),
                QJsonDocument(definition({u"gateway.networking.k8s.io/v1"_s, kind, plural}))
                    .toJson());
        }
    }
    return files;
}

QJsonObject definition(const ObjectKind &kind)
{
    const QString group = kind.apiVersion.section(u'/', 0, 0);
    const QJsonObject version {{u"name"_s, kind.apiVersion.section(u'/', 1)},
        {u"served"_s, true},
        {u"storage"_s, true},
        {u"schema"_s,
            QJsonObject {{u"openAPIV3Schema"_s,
                QJsonObject {{u"type"_s, u"object"_s},
                    {u"x-kubernetes-preserve-unknown-fields"_s, true}}}}}};
    return {{u"apiVersion"_s, u"apiextensions.k8s.io/v1"_s},
        {u"kind"_s, u"CustomResourceDefinition"_s},
        {u"metadata"_s, QJsonObject {{u"name"_s, kind.plural + u'.' + group}}},
        {u"spec"_s,
            QJsonObject {{u"group"_s, group},
                {u"names"_s,
                    QJsonObject {{u"kind"_s, kind.name},
                        {u"plural"_s, kind.plural},
                        {u"singular"_s, kind.name.toLower()}}},
                {u"scope"_s, kind.isNamespaced ? u"Namespaced"_s : u"Cluster"_s},
                {u"versions"_s, QJsonArray {version}}}}};
}

} // namespace castello::lab
