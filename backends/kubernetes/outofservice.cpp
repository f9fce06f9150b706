// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/kubernetes/outofservice.h"

#include <QJsonArray>

namespace castello {

using namespace Qt::StringLiterals;

Async<void> setOutOfService(
    KubernetesObjects objects, QString kubernetesNode, bool isOut, std::stop_token stop)
{
    const QString key = u"node.kubernetes.io/out-of-service"_s;
    const KubernetesRef which {u"v1"_s, u"Node"_s, {}, kubernetesNode};
    CASTELLO_CO_TRY(found, objects.read(which, stop));
    const QJsonObject object = found.value_or(QJsonObject());
    const QJsonArray before = object[u"spec"][u"taints"].toArray();
    QJsonArray taints;
    for (const QJsonValue taint : before) {
        if (taint[u"key"] != key) {
            taints.append(taint);
        }
    }
    if (isOut == (taints.size() < before.size())) {
        co_return {};
    }
    if (isOut) {
        taints.append(QJsonObject {
            {u"key"_s, key}, {u"value"_s, u"nodeshutdown"_s}, {u"effect"_s, u"NoExecute"_s}});
    }
    // The list is replaced as a whole, and so only as it was read.
    const QJsonObject patch {
        {u"metadata"_s,
            QJsonObject {{u"resourceVersion"_s, object[u"metadata"][u"resourceVersion"]}}},
        {u"spec"_s, QJsonObject {{u"taints"_s, taints}}}};
    co_return co_await objects.patch(which, patch, stop);
}

} // namespace castello
