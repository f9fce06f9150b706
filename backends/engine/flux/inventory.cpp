// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/flux/inventory.h"

#include "backends/kubernetes/kubernetesobjects.h"
#include "model/generate/flux/generateflux.h"
#include "model/yaml/yamljson.h"

#include <QJsonArray>
#include <QSet>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QString objectName(const QString &kind, const QString &space, const QString &name)
{
    return space.isEmpty() ? kind + u'/' + name : u"%1/%2/%3"_s.arg(kind, space, name);
}

} // namespace

// Source: kustomize-controller 1.9, ResourceRef: `NAMESPACE_NAME_GROUP_KIND`.
QStringList missingObjects(const Castle &castle, const QList<QJsonObject> &kustomizations)
{
    QSet<QString> applied;
    QMap<QString, bool> isReady;
    for (const QJsonObject &kustomization : kustomizations) {
        isReady.insert(refOf(kustomization).name, hasCondition(kustomization, u"Ready"_s));
        for (const QJsonValue entry :
            kustomization[u"status"][u"inventory"][u"entries"].toArray()) {
            const QStringList id = entry[u"id"].toString().split(u'_');
            applied.insert(objectName(id.last(), id.first(), id.value(1)));
        }
    }
    const QString system = u"flux-system"_s;
    FluxPart root;
    root.name = system;
    root.objects = fluxSyncObjects(castle);
    root.objects.append(
        kubernetesObject(u"apps/v1"_s, u"Deployment"_s, u"kustomize-controller"_s, system));
    QStringList missing;
    for (const FluxPart &part : QList {root} + fluxParts(castle).value_or(QList<FluxPart>())) {
        if (!isReady.contains(part.name)) {
            missing.append(objectName(u"Kustomization"_s, system, part.name));
        }
        for (const YamlValue &object :
            isReady.value(part.name) ? part.objects : QList<YamlValue>()) {
            const KubernetesRef ref = refOf(toJson(object).toObject());
            if (const QString name = objectName(ref.kind, ref.space, ref.name);
                !applied.contains(name)) {
                missing.append(name);
            }
        }
    }
    return missing;
}

} // namespace castello
