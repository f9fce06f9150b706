// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Objects in the forms of Kubernetes 1.34, Flux 2.9, cert-manager 1.20 and Longhorn 1.12 that the
// lab does not play; those that it does are in tests/backends/engine/health.
#include "model/health/assess.h"
#include "model/health/castleevent.h"
#include "model/yaml/yamljson.h"
#include "model/yaml/yamlreader.h"
#include "tests/support/says.h"

#include <QTest>

namespace tst_assess {

using namespace castello;
using namespace Qt::StringLiterals;

namespace {

QJsonObject objectOf(const QByteArray &yaml)
{
    return toJson(readYaml(yaml).value()).toObject();
}

/// One machine that is well, at noon.
ObservedCastle atNoon()
{
    ObservedCastle seen {Castle(), timeOf(u"2027-01-05T12:00:00Z"_s)};
    ObservedVm vm;
    vm.isRunning = true;
    seen.machines.insert(u"oak"_s,
        {u"oak"_s, {u"groups.a.machines.oak"_s}, true, {}, vm, {{u"etcd"_s, u"Running"_s, true}}});
    seen.objects[Watched::KubernetesNodes][u"oak"_s]
        = objectOf("status: {conditions: [{type: Ready, status: 'True'}]}");
    return seen;
}

QByteArray podOf(
    const QByteArray &status, const QByteArray &owner = "{kind: ReplicaSet, name: shop-5d8f}")
{
    return "metadata: {namespace: web, name: shop-5d8f-x, creationTimestamp: "
           "'2027-01-05T11:59:00Z', ownerReferences: ["
        + owner
        + "]}\nspec: {nodeName: oak, containers: [{name: side}, {name: shop}]}\nstatus: " + status;
}

QByteArray waiting(
    const QByteArray &reason, const QByteArray &message = {}, const QByteArray &more = {})
{
    return podOf("{containerStatuses: [{name: shop, state: {waiting: {reason: " + reason
        + ", message: '" + message + "'}}" + more + "}]}");
}

HealthItem worstOf(const ObservedCastle &seen)
{
    return nextReport({}, assessHealth(seen), seen.now).items.first();
}

} // namespace

class TestAssess : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void judges_data()
    {
        QTest::addColumn<Watched>("kind");
        QTest::addColumn<QByteArray>("object");
        QTest::addColumn<HealthState>("state");
        QTest::addColumn<QString>("says");
        using enum HealthState;
        const auto row = [](const char *name,
                             Watched kind,
                             const QByteArray &object,
                             HealthState state,
                             const QString &says = {}) {
            QTest::newRow(name) << kind << object << state << says;
        };
        row("a pod that starts", Watched::Pods, waiting("ContainerCreating"), Progressing);
        row("out of memory",
            Watched::Pods,
            waiting("CrashLoopBackOff", {}, ", lastState: {terminated: {reason: OOMKilled}}"),
            Failed,
            u"memory limit"_s);
        row("a private image",
            Watched::Pods,
            waiting("ErrImagePull", "failed to authorize: 403 Forbidden"),
            Failed,
            u"imagePullSecret"_s);
        row("a missing secret",
            Watched::Pods,
            waiting("CreateContainerConfigError", "secret \"db\" not found"),
            Failed,
            u"Secret or ConfigMap"_s);
        const QByteArray unschedulable
            = "{conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, message: "
              "3 Insufficient cpu, lastTransitionTime: '2027-01-05T";
        row("no room for a moment",
            Watched::Pods,
            podOf(unschedulable + "11:59:50Z'}]}"),
            Progressing);
        row("no room for long",
            Watched::Pods,
            podOf(unschedulable + "11:50:00Z'}]}"),
            Failed,
            u"add a worker"_s);
        row("never ready",
            Watched::Pods,
            podOf("{conditions: [{type: Ready, status: 'False', lastTransitionTime: "
                  "'2027-01-05T11:00:00Z'}]}"),
            Failed,
            u"do not become ready"_s);
        const QByteArray restarted
            = "{conditions: [{type: Ready, status: 'True'}], containerStatuses: [{name: shop, "
              "ready: true, restartCount: 9, lastState: {terminated: {finishedAt: "
              "'2027-01-05T11:58:00Z', reason: ";
        row("ready between its deaths",
            Watched::Pods,
            podOf(restarted + "OOMKilled}}}]}"),
            Degraded,
            u"restarted several times"_s);
        row("ready after its machine's restart",
            Watched::Pods,
            podOf(restarted + "Unknown}}}]}"),
            Healthy);
        row("a rollout past its deadline",
            Watched::Deployments,
            "metadata: {namespace: web, name: shop}\nstatus: {conditions: [{type: Progressing, "
            "status: 'False', reason: ProgressDeadlineExceeded}]}",
            Failed);
        row("a pod that was evicted",
            Watched::Pods,
            podOf("{phase: Failed, reason: Evicted}"),
            Healthy);
        row("a job at work",
            Watched::Pods,
            podOf("{phase: Pending}", "{kind: Job, name: nightly}"),
            Healthy);
        row("scaled to nought",
            Watched::Deployments,
            "{metadata: {namespace: web, name: shop}, spec: {replicas: 0}}",
            Healthy);
        row("refused by Pod Security",
            Watched::Deployments,
            "metadata: {namespace: web, name: shop}\nstatus: {conditions: [{type: ReplicaFailure, "
            "status: 'True', reason: FailedCreate, message: 'pods is forbidden: violates "
            "PodSecurity baseline'}]}",
            Failed,
            u"privileged"_s);
        row("Flux on its round",
            Watched::Kustomizations,
            "metadata: {generation: 2}\nstatus: {observedGeneration: 2, lastAppliedRevision: a, "
            "lastAttemptedRevision: a, conditions: [{type: Ready, status: Unknown}]}",
            Healthy);
        row("Flux waits for another part",
            Watched::Kustomizations,
            "status: {conditions: [{type: Ready, status: 'False', reason: DependencyNotReady}]}",
            Progressing);
        row("a broken file in Git",
            Watched::Kustomizations,
            "status: {conditions: [{type: Ready, status: 'False', reason: BuildFailed}]}",
            Failed,
            u"revert"_s);
        row("a refused deploy key",
            Watched::GitRepositories,
            "status: {conditions: [{type: Ready, status: 'False', reason: GitOperationFailed, "
            "message: 'ssh: unable to authenticate'}]}",
            Failed,
            u"deploy-key"_s);
        const QByteArray certificate = "spec: {dnsNames: [a.example]}\nstatus: {conditions: "
                                       "[{type: Ready, status: 'True'}], ";
        row("an end that cert-manager has not noticed",
            Watched::Certificates,
            certificate + "notAfter: '2027-01-05T11:59:59Z'}",
            Failed,
            u"reject HTTPS connections to a.example"_s);
        row("a renewal that is overdue",
            Watched::Certificates,
            certificate + "notAfter: '2027-01-25T12:00:00Z', renewalTime: '2026-12-26T12:00:00Z'}",
            Degraded,
            u"20 day"_s);
        row("a renewal that has just begun",
            Watched::Certificates,
            certificate + "notAfter: '2027-02-04T11:00:00Z', renewalTime: '2027-01-05T11:00:00Z'}",
            Healthy);
        row("a volume that nobody has attached",
            Watched::Volumes,
            "status: {state: detached, robustness: unknown}",
            Healthy);
        row("replicas without a place",
            Watched::Volumes,
            "spec: {numberOfReplicas: 3}\nstatus: {robustness: degraded, conditions: [{type: "
            "Scheduled, status: 'False'}]}",
            Degraded,
            u"reduce the number of replicas"_s);
    }

    void judges()
    {
        QFETCH(const Watched, kind);
        QFETCH(const QByteArray, object);
        ObservedCastle seen = atNoon();
        seen.objects[kind][u"web/shop"_s] = objectOf(object);
        const HealthItem worst = worstOf(seen);
        QTEST(worst.state, "state");
        QFETCH(const QString, says);
        CASTELLO_SAYS(explanationOf(worst).join(u'\n'), says);
        QCOMPARE(worst.needsAttention(),
            !worst.consequence.isEmpty() && !worst.diagnosis.remedy.toString().isEmpty());
    }

    void offersTheLogOfTheContainerThatFails()
    {
        ObservedCastle seen = atNoon();
        seen.objects[Watched::Pods][u"web/shop-5d8f-x"_s] = objectOf(waiting("CrashLoopBackOff"));
        QCOMPARE(worstOf(seen).logs.first().toString(), u"web/shop-5d8f-x/shop"_s);
        QCOMPARE(findWorkload(seen, u"shop"_s)->type, u"Deployment"_s);
        QCOMPARE(findWorkload(seen, u"web/shop-5d8f-x"_s)->type, u"Pod"_s);
        seen.objects[Watched::StatefulSets][u"db/shop"_s]
            = objectOf("metadata: {namespace: db, name: shop}");
        CASTELLO_SAYS(findWorkload(seen, u"shop"_s).error().message,
            u"deployment/web/shop, statefulset/db/shop");
    }

    void namesThePortOfAnApplicationThatDoesNotAnswer()
    {
        ObservedCastle seen = atNoon();
        seen.castle.apps[u"shop"_s].image = u"shop:1"_s;
        seen.objects[Watched::Pods][u"shop/shop-5d8f-x"_s] = objectOf(podOf(
            "{conditions: [{type: Ready, status: 'False', lastTransitionTime: "
            "'2027-01-05T11:00:00Z'}], containerStatuses: [{name: shop, state: {running: {}}}]}")
                .replace("namespace: web", "namespace: shop"));
        const QString text = explanationOf(worstOf(seen)).join(u'\n');
        CASTELLO_SAYS(text, u"do not respond on port 8080");
        CASTELLO_SAYS(text, u"apps.shop.port");
    }

    void missesAStatefulPodThatCannotEnd()
    {
        ObservedCastle seen = atNoon();
        seen.objects[Watched::KubernetesNodes][u"oak"_s]
            = objectOf("status: {conditions: [{type: Ready, status: Unknown}]}");
        seen.objects[Watched::Pods][u"web/db-0"_s]
            = objectOf("{metadata: {namespace: web, name: db-0, deletionTimestamp: x, "
                       "ownerReferences: [{kind: StatefulSet, name: db}]}, spec: {nodeName: oak}}");
        QCOMPARE(healthOf(seen, findWorkload(seen, u"db"_s).value()).reason, u"MachineDown"_s);
    }

    void promisesNoNewPodWhereAVolumeHoldsItBack()
    {
        ObservedCastle seen = atNoon();
        seen.objects[Watched::KubernetesNodes][u"oak"_s]
            = objectOf("status: {conditions: [{type: Ready, status: Unknown}]}");
        Workload workload;
        workload.type = u"Deployment"_s;
        workload.pods = {objectOf("spec: {nodeName: oak}")};
        workload.object = objectOf("spec: {replicas: 1}");
        CASTELLO_SAYS(healthOf(seen, workload).diagnosis.remedy.text, u"after five minutes");
        workload.object = objectOf(
            "spec: {replicas: 1, template: {spec: {volumes: [{persistentVolumeClaim: {}}]}}}");
        CASTELLO_SAYS(healthOf(seen, workload).diagnosis.remedy.text, u"does not move by itself");
    }

    void warnsOfTheLastGoodReplica()
    {
        ObservedCastle seen = atNoon();
        seen.objects[Watched::Volumes][u"v"_s]
            = objectOf("{metadata: {name: v}, status: {robustness: degraded}}");
        for (const QByteArray &name : {"oak"_ba, "elm"_ba}) {
            seen.objects[Watched::LonghornMachines][QString::fromLatin1(name)]
                = objectOf("{metadata: {name: " + name
                    + "}, status: {diskStatus: {d: {scheduledReplica: {v-r-1: 1}}}}}");
        }
        CASTELLO_SAYS(
            consequenceOfLosing(seen, {u"oak"_s}), u"may lose their last healthy replica: v");
    }

    void keepsNeitherSecretsNorEscapes()
    {
        const CastleEvent event = kubernetesEvent(atNoon(),
            objectOf("{message: \"login with password=hunter2 \\e[31mfailed\\a\", involvedObject: "
                     "{kind: Node, name: oak}, series: {count: 7, lastObservedTime: "
                     "'2027-01-05T11:00:00.123456Z'}}"));
        QCOMPARE(messageOf(event), u"login with password=<redacted> failed (×7)"_s);
        QCOMPARE(event.time, timeOf(u"2027-01-05T11:00:00.123Z"_s));
        QVERIFY(concerns(event.items, u"groups.a"_s));
        QVERIFY(!concerns(event.items, u"groups.a.machines.oa"_s));
        QCOMPARE(eventFromJson(toJson(event)), event);
    }

    void keepsADayOfUsage()
    {
        UsageHistory history;
        QDateTime now = atNoon().now;
        for (int minute = 0; minute < 2 * 24 * 60; ++minute) {
            now = now.addSecs(60);
            const QByteArray cards = "[{name: cni0, rxBytes: 5}, {name: ens18, rxBytes: "
                + QByteArray::number(minute * 6000) + "}]";
            const auto all
                = readStatsSummary(objectOf("{'node': {nodeName: oak, memory: {workingSetBytes: "
                                            "1024, availableBytes: 3072}, network: {interfaces: "
                                       + cards + "}}}"),
                    now);
            addUsage(history, all.first());
            thinOut(history, now);
        }
        const UsageSeries oak = history.value(u"machine/oak"_s);
        QCOMPARE(oak.points.size(), 23 * 12 + 61);
        QCOMPARE(oak.points.last().time - oak.points.first().time, 24 * 3600);
        QCOMPARE(oak.trafficAt(1)->first, 100);
        CASTELLO_SAYS(oak.textsAt(0).at(1), u"(25%)");
        QCOMPARE(usageFromJson(toJson(oak)), oak);
    }

    void aSlowProviderIsNoOutageOfItsHosts()
    {
        ObservedCastle seen = atNoon();
        InspectedMachine &machine = seen.machines.first();
        machine.host = {u"home"_s, u"pve"_s};
        machine.services.clear();
        seen.providerTroubles.insert(u"home"_s, {ErrorCode::Timeout, u"slow"_s, {}, {}});
        const QList<HealthItem> items = assessHealth(seen);
        const auto host = std::ranges::find(items, HealthKind::Host, &HealthItem::kind);
        QVERIFY(host != items.end());
        QCOMPARE(host->state, HealthState::Unknown);
    }
};

QTEST_GUILESS_MAIN(TestAssess)

} // namespace tst_assess

#include "tst_assess.moc"
