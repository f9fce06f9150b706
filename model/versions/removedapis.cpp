// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/versions/removedapis.h"

#include "model/versions/talosrelease.h"

#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Source: kubernetes/api, APILifecycleRemoved; of alpha versions siderolabs/go-kubernetes,
/// upgrade/checks.go.
QList<RemovedApi> allRemovedApis()
{
    QList<RemovedApi> all;
    const auto add = [&all](int minor, const QString &apiVersion, const QStringList &kinds) {
        const QString successor
            = apiVersion.contains(u"alpha") ? QString() : apiVersion.section(u'/', 0, 0) + u"/v1"_s;
        for (const QString &kind : kinds) {
            all.append({apiVersion, kind, minor, successor});
        }
    };
    const QStringList flowControl {u"FlowSchema"_s, u"PriorityLevelConfiguration"_s};
    add(29, u"flowcontrol.apiserver.k8s.io/v1beta2"_s, flowControl);
    add(29, u"networking.k8s.io/v1alpha1"_s, {u"ClusterCIDR"_s});
    add(32, u"flowcontrol.apiserver.k8s.io/v1beta3"_s, flowControl);
    add(32, u"resource.k8s.io/v1alpha3"_s, {u"PodSchedulingContext"_s});
    add(34,
        u"admissionregistration.k8s.io/v1beta1"_s,
        {u"ValidatingAdmissionPolicy"_s, u"ValidatingAdmissionPolicyBinding"_s});
    add(37, u"networking.k8s.io/v1beta1"_s, {u"IPAddress"_s, u"ServiceCIDR"_s});
    add(37, u"storage.k8s.io/v1beta1"_s, {u"VolumeAttributesClass"_s});
    add(37, u"scheduling.k8s.io/v1alpha2"_s, {u"Workload"_s, u"PodGroup"_s});
    return all;
}

/// By lines, so that a file with one broken document still tells of the others.
void findInFile(const QList<RemovedApi> &apis,
    const QString &path,
    const QString &text,
    QList<RemovedApiUse> &uses)
{
    static const QRegularExpression key(uR"(^\x{feff}?(apiVersion|kind): +["']?([\w./]+))"_s);
    QMap<QString, QString> values;
    int number = 0;
    for (const QString &line : text.split(u'\n')) {
        ++number;
        if (line.startsWith(u"---")) {
            values.clear();
        } else if (const auto match = key.match(line); match.hasMatch()) {
            values.insert(match.captured(1), match.captured(2));
            for (const RemovedApi &api : apis) {
                if (values.value(u"apiVersion"_s) == api.apiVersion
                    && values.value(u"kind"_s) == api.kind) {
                    uses.append({api, path + u':' + QString::number(number), true});
                }
            }
        }
    }
}

} // namespace

QList<RemovedApi> apisRemovedBetween(QStringView from, QStringView to)
{
    QList<RemovedApi> apis = allRemovedApis();
    apis.removeIf([begin = minorVersion(from), end = minorVersion(to)](
                      const RemovedApi &api) { return api.minor <= begin || api.minor > end; });
    return apis;
}

QList<RemovedApiUse> findInFiles(
    const QList<RemovedApi> &apis, const QMap<QString, QByteArray> &files)
{
    QList<RemovedApiUse> uses;
    for (const auto &[path, content] : files.asKeyValueRange()) {
        if (!apis.isEmpty() && (path.endsWith(u".yaml") || path.endsWith(u".yml"))) {
            findInFile(apis, path, QString::fromUtf8(content), uses);
        }
    }
    return uses;
}

} // namespace castello
