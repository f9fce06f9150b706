// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/volumes/longhorn.h"

#include "model/base/text.h"
#include "model/base/units.h"

#include <QJsonArray>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QString kLonghorn = u"longhorn.io/v1beta2"_s;
const QString kSpace = u"longhorn-system"_s;

/// `photos/library (10GiB)`; a volume that nobody claims has only its own name.
QString nameOf(const QJsonObject &volume)
{
    const QJsonObject claim = volume["status"_L1]["kubernetesStatus"_L1].toObject();
    const QString name = claim["pvcName"_L1].toString();
    const qint64 bytes = volume["spec"_L1]["size"_L1].toString().toLongLong();
    return u"%1 (%2)"_s.arg(
        name.isEmpty() ? refOf(volume).name : claim["namespace"_L1].toString() + u'/' + name,
        Mebibytes {bytes / (1024 * 1024)}.toString());
}

} // namespace

KubernetesRef longhornRelease()
{
    return {u"helm.toolkit.fluxcd.io/v2"_s, u"HelmRelease"_s, kSpace, u"longhorn"_s};
}

bool isOfCastle(const QJsonObject &release)
{
    const QJsonValue labels = release["metadata"_L1]["labels"_L1];
    return labels["kustomize.toolkit.fluxcd.io/name"_L1].toString() == u"infra-longhorn";
}

Async<void> allowLonghornsEnd(KubernetesObjects objects, bool isAllowed, std::stop_token stop)
{
    const KubernetesRef flag {kLonghorn, u"Setting"_s, kSpace, u"deleting-confirmation-flag"_s};
    const QString value = isAllowed ? u"true"_s : u"false"_s;
    CASTELLO_CO_TRY(setting, objects.read(flag, stop));
    if (setting && (*setting)["value"_L1].toString() != value) {
        const QJsonObject told {{u"apiVersion"_s, flag.apiVersion},
            {u"kind"_s, flag.kind},
            {u"metadata"_s, QJsonObject {{u"name"_s, flag.name}, {u"namespace"_s, flag.space}}},
            {u"value"_s, value}};
        CASTELLO_CO_CHECK(objects.apply(told, u"castello"_s, stop));
    }
    co_return {};
}

Async<QString> longhornVolumes(KubernetesObjects objects, std::stop_token stop)
{
    CASTELLO_CO_TRY(volumes, objects.list({kLonghorn, u"Volume"_s, kSpace}, stop));
    QStringList names;
    for (const QJsonObject &volume : std::as_const(volumes)) {
        names.append(nameOf(volume));
    }
    names.sort();
    co_return names.isEmpty() ? Text::tr("no volume") : names.join(", "_L1);
}

Async<QStringList> volumesLackingReplicas(KubernetesObjects objects, std::stop_token stop)
{
    CASTELLO_CO_TRY(volumes, objects.list({kLonghorn, u"Volume"_s, kSpace}, stop));
    QStringList names;
    for (const QJsonObject &volume : std::as_const(volumes)) {
        const QString robustness = volume[u"status"][u"robustness"].toString();
        if (robustness == u"degraded" || robustness == u"faulted") {
            names.append(nameOf(volume));
        }
    }
    co_return names;
}

Async<bool> hasOldLonghornApi(KubernetesObjects objects, std::stop_token stop)
{
    const KubernetesRef kind {u"apiextensions.k8s.io/v1"_s, u"CustomResourceDefinition"_s};
    CASTELLO_CO_TRY(definitions, objects.list(kind, stop));
    co_return std::ranges::any_of(definitions, [](const QJsonObject &definition) {
        return definition[u"spec"][u"group"] == "longhorn.io"_L1
            && (definition[u"spec"][u"conversion"][u"strategy"] == "Webhook"_L1
                || definition[u"status"][u"storedVersions"].toArray().contains(u"v1beta1"_s));
    });
}

} // namespace castello
