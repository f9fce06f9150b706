// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/flux/helmcontroller.h"

#include "backends/lab/guests/flux/charts.h"
#include "backends/lab/guests/flux/longhorn.h"
#include "backends/lab/guests/flux/traefik.h"
#include "backends/lab/guests/objects/conditions.h"

#include <QJsonArray>

#include <algorithm>

namespace castello::lab {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto kUninstallTime = 45s;

/// The release's source, by either way of naming it.
bool hasSource(const ObjectStore &objects, const QJsonObject &release)
{
    const QJsonObject spec = release["spec"_L1].toObject();
    const QJsonObject source = spec.contains("chartRef"_L1)
        ? spec["chartRef"_L1].toObject()
        : spec["chart"_L1]["spec"_L1]["sourceRef"_L1].toObject();
    const QJsonObject *found = objects.find({u"source.toolkit.fluxcd.io/v1"_s,
        source["kind"_L1].toString(),
        release["metadata"_L1]["namespace"_L1].toString(),
        source["name"_L1].toString()});
    return found != nullptr && isTrue(*found);
}

/// Only Helm's legacy wait asks for it. Source: fluxcd/cli-utils, kstatus, serviceConditions.
bool hasItsAddress(const ObjectStore &objects, const QJsonObject &release)
{
    const QJsonValue type = release["spec"_L1]["values"_L1]["service"_L1]["spec"_L1]["type"_L1];
    return type.toString() != u"LoadBalancer"
        || release[u"spec"][u"waitStrategy"][u"name"] != "legacy"_L1
        || !objects.list(u"metallb.io/v1beta1"_s, u"IPAddressPool"_s).isEmpty()
        || !objects.list(u"cilium.io/v2"_s, u"CiliumLoadBalancerIPPool"_s).isEmpty();
}

QString chartVersionOf(const ObjectStore &objects, const QJsonObject &release)
{
    const QJsonObject *source = objects.find({u"source.toolkit.fluxcd.io/v1"_s,
        u"OCIRepository"_s,
        release[u"metadata"][u"namespace"].toString(),
        release[u"spec"][u"chartRef"][u"name"].toString()});
    return (source ? (*source)[u"spec"][u"ref"][u"tag"]
                   : release[u"spec"][u"chart"][u"spec"][u"version"])
        .toString();
}

QString chartOf(const QJsonObject &release)
{
    const QString chart = release["spec"_L1]["chart"_L1]["spec"_L1]["chart"_L1].toString();
    return chart.isEmpty() ? release["spec"_L1]["chartRef"_L1]["name"_L1].toString() : chart;
}

} // namespace

void HelmController::uninstall(
    ObjectStore &objects, const QJsonObject &release, Scheduler::Time now)
{
    const ObjectKey key = keyOf(release);
    Install &install = m_installs[key];
    const bool isLeft = release["spec"_L1]["suspend"_L1].toBool() || !install.isThere;
    if (!isLeft && !install.uninstalled.update(true, now)) {
        return;
    }
    const QString refusal
        = !isLeft && chartOf(release) == u"longhorn" ? uninstallLonghorn(objects) : QString();
    if (refusal.isEmpty()) {
        if (!isLeft && chartOf(release) == u"traefik") {
            removeTraefik(objects);
        }
        m_installs.remove(key);
        objects.letGo(key);
        return;
    }
    install.uninstalled = Delayed(kUninstallTime); // and again
    objects.setStatus(key,
        withCondition(release["status"_L1].toObject(),
            {u"Ready"_s,
                u"False"_s,
                u"UninstallFailed"_s,
                u"Helm uninstall failed for release %1: %2"_s.arg(key.name, refusal)},
            now));
}

Timers HelmController::timers() const
{
    Timers timers;
    for (const Install &install : m_installs) {
        timers << install.done.dueAt() << install.uninstalled.dueAt();
    }
    return timers;
}

void HelmController::tick(ObjectStore &objects, Scheduler::Time now)
{
    for (const QJsonObject &release :
        objects.list(u"helm.toolkit.fluxcd.io/v2"_s, u"HelmRelease"_s)) {
        if (isEnding(release)) {
            uninstall(objects, release, now);
            continue;
        }
        objects.hold(keyOf(release));
        const qint64 generation = release["metadata"_L1]["generation"_L1].toInteger();
        const QString chart = chartOf(release);
        Install &install = m_installs[keyOf(release)];
        if (install.generation != generation) {
            install = {
                generation, Delayed(installTime(chart)), Delayed(kUninstallTime), install.isThere};
            if (chart == u"traefik") {
                keepTraefikDeployment(objects, release, now);
            }
        }
        const bool isDone = install.done.update(
            hasSource(objects, release) && hasItsAddress(objects, release), now);
        install.isThere |= isDone;
        if (isDone && !isTrue(release)) {
            for (const QJsonObject &kind : definitionsOf(chart)) {
                (void)objects.apply(kind, u"helm-controller"_s, true, now);
            }
            if (chart == u"longhorn") {
                setLonghornUp(objects, release["spec"_L1]["values"_L1].toObject(), now);
            }
        }
        if (isDone && chart == u"traefik") {
            keepTraefikService(objects, release, now);
        }
        QJsonObject status = release["status"_L1].toObject();
        status["observedGeneration"_L1] = generation;
        if (isDone) {
            status["history"_L1] = QJsonArray {QJsonObject {{u"chartName"_s, chart},
                {u"chartVersion"_s, chartVersionOf(objects, release)},
                {u"status"_s, u"deployed"_s}}};
        }
        objects.setStatus(keyOf(release),
            withCondition(status,
                isDone ? Condition {u"Ready"_s,
                             u"True"_s,
                             u"InstallSucceeded"_s,
                             u"Helm install succeeded for release"_s}
                       : Condition {u"Ready"_s,
                             u"Unknown"_s,
                             u"Progressing"_s,
                             u"Running 'install' action with timeout of 15m0s"_s},
                now));
    }
}

} // namespace castello::lab
