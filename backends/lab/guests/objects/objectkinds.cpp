// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/objects/objectkinds.h"

#include <QJsonArray>

namespace castello::lab {

using namespace Qt::StringLiterals;

const QList<ObjectKind> &builtInKinds()
{
    static const QString rbac = u"rbac.authorization.k8s.io/v1"_s;
    static const QString net = u"networking.k8s.io/v1"_s;
    static const QList<ObjectKind> kinds {
        {u"v1"_s, u"ConfigMap"_s, u"configmaps"_s},
        {u"v1"_s, u"Event"_s, u"events"_s},
        {u"v1"_s, u"Namespace"_s, u"namespaces"_s, false},
        {u"v1"_s, u"PersistentVolume"_s, u"persistentvolumes"_s, false},
        {u"v1"_s, u"PersistentVolumeClaim"_s, u"persistentvolumeclaims"_s},
        {u"v1"_s, u"ResourceQuota"_s, u"resourcequotas"_s},
        {u"v1"_s, u"Secret"_s, u"secrets"_s},
        {u"v1"_s, u"Service"_s, u"services"_s},
        {u"v1"_s, u"ServiceAccount"_s, u"serviceaccounts"_s},
        {u"apps/v1"_s, u"Deployment"_s, u"deployments"_s},
        {u"apiextensions.k8s.io/v1"_s,
            u"CustomResourceDefinition"_s,
            u"customresourcedefinitions"_s,
            false},
        {u"discovery.k8s.io/v1"_s, u"EndpointSlice"_s, u"endpointslices"_s},
        {net, u"Ingress"_s, u"ingresses"_s},
        {net, u"NetworkPolicy"_s, u"networkpolicies"_s},
        {rbac, u"ClusterRole"_s, u"clusterroles"_s, false},
        {rbac, u"ClusterRoleBinding"_s, u"clusterrolebindings"_s, false},
        {rbac, u"Role"_s, u"roles"_s},
        {rbac, u"RoleBinding"_s, u"rolebindings"_s},
    };
    return kinds;
}

QList<ObjectKind> kindsOf(const QJsonObject &definition)
{
    const QJsonObject spec = definition["spec"_L1].toObject();
    QList<ObjectKind> kinds;
    for (const auto version : spec["versions"_L1].toArray()) {
        if (version["served"_L1].toBool()) {
            kinds.append({spec["group"_L1].toString() + u'/' + version["name"_L1].toString(),
                spec["names"_L1]["kind"_L1].toString(),
                spec["names"_L1]["plural"_L1].toString(),
                spec["scope"_L1].toString() == u"Namespaced"});
        }
    }
    return kinds;
}

} // namespace castello::lab
