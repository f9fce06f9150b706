// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/health/observedcastle.h"

#include "model/edit/itempath.h"

#include <QJsonArray>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

bool ObservedCastle::isDeployed() const
{
    return !providerTroubles.isEmpty()
        || std::ranges::any_of(machines, [this](const InspectedMachine &machine) {
               return machine.vm || isOffline(machine.host);
           });
}

QDateTime ObservedCastle::createdAt() const
{
    QList<ObservedVm> vms;
    for (const InspectedMachine &machine : machines) {
        if (machine.vm) {
            vms.append(*machine.vm);
        }
    }
    return oldestCreation(vms);
}

bool ObservedCastle::isOffline(const HostRef &host) const
{
    return !hosts.value(host).isOnline && !providerTroubles.contains(host.provider);
}

bool ObservedCastle::hasNoPower(const InspectedMachine &machine) const
{
    return machine.services.isEmpty()
        && (isOffline(machine.host) || (machine.vm && !machine.vm->isRunning));
}

bool ObservedCastle::isDown(const QString &machine) const
{
    const auto known = machines.constFind(machine);
    return (known != machines.cend() && hasNoPower(*known))
        || findCondition(kubernetesNode(machine).value(u"status"), u"Ready").status == u"Unknown";
}

QJsonObject ObservedCastle::kubernetesNode(const QString &machine) const
{
    return kubernetesTrouble ? QJsonObject() : objects[Watched::KubernetesNodes].value(machine);
}

QStringList ObservedCastle::itemsIn(const QString &space) const
{
    static const QMap<QString, QString> components {{u"flux-system"_s, u"versions.flux"_s},
        {u"longhorn-system"_s, u"components.longhorn"_s},
        {u"metallb-system"_s, u"components.metallb"_s},
        {u"traefik"_s, u"components.traefik"_s},
        {u"cert-manager"_s, u"components.certManager"_s},
        {u"monitoring"_s, u"components.monitoring"_s}};
    if (castle.apps.contains(space)) {
        return {appPath(space)};
    }
    for (const auto &[key, chart] : castle.charts.asKeyValueRange()) {
        if (space == (chart.space.isEmpty() ? key : chart.space)) {
            return {chartPath(key)};
        }
    }
    return components.contains(space) ? QStringList {components[space]} : QStringList();
}

ObjectCondition findCondition(const QJsonValue &status, QStringView type)
{
    for (const QJsonValue condition : status[u"conditions"].toArray()) {
        if (condition[u"type"].toString() == type) {
            return {condition[u"status"].toString(),
                condition[u"reason"].toString(),
                condition[u"message"].toString(),
                timeOf(condition[u"lastTransitionTime"])};
        }
    }
    return {};
}

QDateTime timeOf(const QJsonValue &text)
{
    return QDateTime::fromString(text.toString(), Qt::ISODateWithMs);
}

} // namespace castello
