// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/operations/move.h"
#include "backends/engine/operations/takeback.h"
#include "model/plan/diagnosis.h"
#include "tests/backends/engine/volumes/datastage.h"
#include "tests/backends/providers/aws/awsstage.h"
#include "tests/support/await.h"
#include "tests/support/says.h"

#include <QTest>

namespace tst_awsmove {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

const QString kBucket = u"s3://castles@eu-central-1/tazlab/"_s;
const QString kCloud = u"cloud"_s;

/// Two claims with data, at home.
class MovingStage : public DataStage
{
public:
    explicit MovingStage(const QString &target = kBucket)
        : DataStage(2, castleWith(target))
    { }

    SitePointer at(const QString &provider)
    {
        cloud = provider;
        journal = u"journal"_s + provider;
        return open();
    }

    /// As the command does it; what it says of a failure. `stages`: how many at most.
    QString move(const QString &from, const QString &to, int stages = 3)
    {
        const SitePointer source = at(from);
        const SitePointer target = at(to);
        MoveWorkflow workflow(source, target, isWithoutData);
        std::stop_source stop;
        QString words;
        WorkflowView view;
        view.say = [this](const QString &line) { said += line + u'\n'; };
        view.runBegins = [&](const PlannedWorld &) {
            if (stages-- == 0) {
                stop.request_stop();
            }
        };
        view.onEvent = [&words](const RunEvent &event) {
            if (event.error) {
                const auto why = diagnose(makeStep(StepKind::AwaitFlux, {}), *event.error);
                words += event.error->toString() + why.value_or(Diagnosis()).cause;
            }
        };
        const auto end = wait(workflow.perform(view, stop.get_token()));
        if (stop.stop_requested()) {
            return u"not done"_s;
        }
        if (!end) {
            return end.error().toString();
        }
        return end == Workflow::End::Complete ? QString() : u"not complete: "_s + words;
    }

    /// The `page` at page.example.org, behind Traefik.
    void publish()
    {
        castle.components.metallb
            = MetalLb {parsed<AddressRange>(u"192.168.1.240-192.168.1.250"_s)};
        castle.components.traefik = Traefik();
        castle.apps[u"page"_s].host = u"page.example.org"_s;
        QCOMPARE(failureOf(*this), QString());
    }

    /// A person's own Ingress. Flux finds it healthy, whatever it leads to.
    void pushIngress(const QByteArray &spec)
    {
        Person(open()->workloads->remote.url)
            .change({{u"apps/tazlab/ingress.yaml"_s,
                         "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {namespace: "
                         "shop, name: shop}, spec: "
                             + spec + "}\n"},
                {u"apps/tazlab/kustomization.yaml"_s, "resources: [shop.yaml, ingress.yaml]\n"}});
        pass(3min);
    }

    QString said;

private:
    static Castle castleWith(const QString &target)
    {
        Castle wanted = dataCastle();
        wanted.components.backups->target = target;
        wanted.providers.insert(kCloud, AwsSettings {.region = u"eu-central-1"_s});
        return wanted;
    }
};

} // namespace

class TestAwsMove : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    /// Stage by stage, each by a program that was started for it.
    void thereAndBackWithItsData()
    {
        MovingStage stage;
        for (const auto &[from, to] : {std::pair(QString(), kCloud), {kCloud, QString()}}) {
            QCOMPARE(stage.move(from, to, 1), u"not done"_s);
            const DataStage::Contents left = stage.last;
            QCOMPARE(left.size(), 2);
            QVERIFY(left != stage.first);
            QCOMPARE(stage.move(from, to, 1), u"not done"_s);
            QCOMPARE(stage.first, left);
            QCOMPARE(stage.universe.guests.machines().size(), 4);
            QCOMPARE(stage.move(from, to, 1), QString());
            QCOMPARE(stage.universe.world.vms.empty(), to == kCloud);
            QCOMPARE(stage.universe.cloud.things().isEmpty(), to != kCloud);
            stage.pass(3min);
        }
    }

    void homeStaysWhileAnApplicationCrashes()
    {
        MovingStage stage;
        QCOMPARE(stage.move({}, kCloud, 1), u"not done"_s);
        stage.universe.guests.mishaps.add(lab::Mishap::CrashingImage, u"ghcr.io/tazlab/page:1"_s);
        const QString why = stage.move({}, kCloud);
        CASTELLO_SAYS(why, u"not complete");
        CASTELLO_SAYS(why, u"The container exits right after it starts");
        QCOMPARE(stage.universe.world.vms.size(), 2);
        stage.universe.guests.mishaps = {};
        QCOMPARE(stage.move({}, kCloud), QString());
        QVERIFY(stage.universe.world.vms.empty());
    }

    void theApplicationsAreAskedThroughTheBalancerAndAtTraefiksAddress()
    {
        MovingStage stage;
        stage.publish();
        QCOMPARE(stage.move({}, kCloud), QString());
        CASTELLO_SAYS(stage.said, u".elb.eu-central-1.invalid: page.example.org");
        QCOMPARE(stage.move(kCloud, {}), QString());
        CASTELLO_SAYS(stage.said, u"respond at 192.168.1.240: page.example.org");
    }

    /// Traefik says 404 then, which alone would be an answer.
    void homeStaysWhileAnIngressLeadsToNoService()
    {
        MovingStage stage;
        stage.publish();
        const QByteArray rules = "rules: [{host: shop.example.org, http: {paths: [{path: /cart, "
                                 "backend: {service: {name: typo}}}]}}]}";
        stage.pushIngress('{' + rules);
        const QString why = stage.move({}, kCloud);
        CASTELLO_SAYS(why, u"shop.example.org (there is no Service shop/typo)");
        CASTELLO_SAYS(why, u"destroy tazlab yourself (“castello destroy FILE --provider lab”)");
        QCOMPARE(stage.said.count(u"Waiting"), 1);
        QCOMPARE(stage.universe.world.vms.size(), 2);
        stage.pushIngress("{ingressClassName: nginx, " + rules); // which is not Traefik's to serve
        QCOMPARE(stage.move({}, kCloud), QString());
        QVERIFY(stage.universe.world.vms.empty());
    }

    void homeStaysWhileAnApplicationAnswersWith500()
    {
        MovingStage stage;
        stage.publish();
        stage.universe.guests.mishaps.add(lab::Mishap::FailingWebsite, u"page.example.org"_s);
        CASTELLO_SAYS(stage.move({}, kCloud), u"page.example.org (HTTP 500)");
        QCOMPARE(stage.universe.world.vms.size(), 2);
        stage.universe.guests.mishaps = {};
        QCOMPARE(stage.move({}, kCloud), QString());
        QVERIFY(stage.universe.world.vms.empty());
    }

    /// The lab's Traefik has no router for a backend that is not a Service.
    void traefiksOwn404IsNoAnswer()
    {
        MovingStage stage;
        stage.publish();
        stage.pushIngress("{rules: [{host: shop.example.org, http: {paths: [{path: /, backend: "
                          "{resource: {kind: Bucket, name: b}}}]}}]}");
        CASTELLO_SAYS(stage.move({}, kCloud), u"shop.example.org (Traefik's own 404 page)");
        QCOMPARE(stage.universe.world.vms.size(), 2);
    }

    void hostsThatAreNotCheckedAreNamed()
    {
        MovingStage stage;
        stage.publish();
        stage.pushIngress("{rules: [{host: '*.example.org'}]}");
        const MoveOutlook outlook
            = stage.wait(checkMove(stage.at({}), stage.at(kCloud), false, {})).value();
        CASTELLO_SAYS(
            explanationOf(outlook, u"a"_s, u"b"_s).join(u' '), u"HTTPRoutes, IngressRoutes");
        QCOMPARE(stage.move({}, kCloud), QString());
        CASTELLO_SAYS(stage.said, u"not checked: *.example.org (Ingress)");
    }

    void homeStaysWhileTheBalancerLetsNoVisitorThrough()
    {
        MovingStage stage;
        stage.publish();
        QCOMPARE(stage.move({}, kCloud, 1), u"not done"_s);
        const auto loseVisits = [](const QString &call) {
            return call.startsWith(u"https://") ? Fate::NeverSent : Fate::Answered;
        };
        stage.fate = loseVisits;
        CASTELLO_SAYS(stage.move({}, kCloud), u"page.example.org (no response)");
        QCOMPARE(stage.universe.world.vms.size(), 2);
        stage.at({}); // as the error says, where they need not answer
        QCOMPARE(failureOf(stage, Plan::Purpose::Destroy), QString());
        QCOMPARE(stage.move({}, kCloud), QString());
        QVERIFY(loadVolumeList(*stage.at({}))->volumes.isEmpty());
    }

    void homeStaysWhenSomebodySwitchesItOnWhileTheMoveWaits()
    {
        MovingStage stage;
        stage.publish();
        QCOMPARE(stage.move({}, kCloud, 1), u"not done"_s);
        stage.arrived = [&stage](const QString &call) {
            if (call.startsWith(u"https://")) {
                stage.universe.world.vms.begin()->second.isRunning = true;
            }
        };
        CASTELLO_SAYS(stage.move({}, kCloud), u"both have machines");
        QCOMPARE(stage.universe.world.vms.size(), 2);
    }

    void homeStaysWhenTheTargetWasDeployedWithoutItsData()
    {
        MovingStage stage;
        QCOMPARE(stage.move({}, kCloud, 1), u"not done"_s);
        QVERIFY(
            QFile::remove(stage.at(kCloud)->filesFolder + u"/at-cloud/bootstrap/volumes.yaml"_s));
        QCOMPARE(failureOf(stage), QString());
        CASTELLO_SAYS(stage.move({}, kCloud),
            u"does not have the data of the PVC shop/data-1, "
            u"so the remaining resources of the old cluster tazlab are "
            u"not destroyed. Destroy tazlab-cloud (“castello destroy FILE --provider lab/cloud”)");
        QCOMPARE(stage.universe.world.vms.size(), 2);
        QCOMPARE(loadVolumeList(*stage.at({}))->volumes.size(), 2);
    }

    void afterGivingUpTheCloudGetsNoVolumeThatLivesAtHome()
    {
        MovingStage stage;
        QCOMPARE(stage.move({}, kCloud, 2), u"not done"_s);
        QCOMPARE(failureOf(stage, Plan::Purpose::Destroy), QString());
        stage.at({});
        const QString why = failureOf(stage);
        QVERIFY2(why.isEmpty(), qPrintable(why));
        stage.at(kCloud);
        CASTELLO_SAYS(failureOf(stage), u"is in use in another cluster");
    }

    void givingUpAsTheManualSaysBringsHomeBackWithItsData()
    {
        MovingStage stage;
        QCOMPARE(stage.move({}, kCloud, 2), u"not done"_s);
        QVERIFY(stage.wait(checkMove(stage.at({}), stage.at(kCloud), false, {})).value().canGoBack);
        const QString list = stage.at(kCloud)->filesFolder + u"/at-cloud/bootstrap/volumes.yaml"_s;
        QVERIFY(stage.destroyWithoutData());
        stage.at({});
        CASTELLO_SAYS(failureOf(stage), u"If that cluster has been destroyed, delete that file");
        QVERIFY(QFile::remove(list));
        QCOMPARE(failureOf(stage), QString());
        QCOMPARE(stage.answering(u"shop"_s), 2);
        QCOMPARE(stage.move({}, kCloud), QString());
        QVERIFY(
            !stage.wait(checkMove(stage.at({}), stage.at(kCloud), false, {})).value().canGoBack);
    }

    void aRestoreDoesNotChooseTheOtherClustersBackup()
    {
        MovingStage stage;
        stage.at(kCloud);
        QCOMPARE(failureOf(stage), QString());
        stage.pass(3min);
        QCOMPARE(failureOf(stage, Plan::Purpose::Destroy), QString());
        stage.pass(10min);
        const QString claim = u"shop/data-1"_s;
        const auto backups = stage.wait(backupsByClaim(stage.at({}), {})).value().first().backups;
        QCOMPARE(backups.size(), 1);
        QCOMPARE(
            codeOf(stage.wait(proposeTakeBack(stage.open(), claim, {}, {}))), ErrorCode::NotFound);
        QVERIFY(stage.wait(proposeTakeBack(stage.open(), claim, backups.first().name, {})));
    }

    void dataOnNfsStopsItBeforeAnythingIsDone()
    {
        MovingStage stage(DataStage::kTarget);
        CASTELLO_SAYS(stage.move({}, kCloud), u"cannot be moved");
        QCOMPARE(stage.answering(u"shop"_s), 2);
        QVERIFY(stage.universe.cloud.things().isEmpty());
    }

    void withoutDataNoVolumeIsRestoredAndTheListAtHomeStays()
    {
        MovingStage stage;
        QCOMPARE(failureOf(stage, Plan::Purpose::Destroy), QString()); // which lists them
        QCOMPARE(failureOf(stage), QString());
        stage.isWithoutData = true;
        QCOMPARE(stage.move({}, kCloud), QString());
        QVERIFY(stage.universe.world.vms.empty());
        QCOMPARE(stage.answering(u"shop"_s), 2);
        const QList<KeptVolume> atHome = loadVolumeList(*stage.at({}))->volumes;
        QCOMPARE(atHome.size(), 2);
        const QList<KeptVolume> inCloud = loadVolumeList(*stage.at(kCloud))->volumes;
        for (const KeptVolume &volume : inCloud) {
            QVERIFY(!std::ranges::contains(atHome, volume.volume, &KeptVolume::volume));
        }
        const MoveOutlook back
            = stage.wait(checkMove(stage.at(kCloud), stage.at({}), false, {})).value();
        QCOMPARE(back.forgotten.size(), 2);
    }

    void aDeployAtHomeAfterAMoveSaysWhereTheDataLives()
    {
        MovingStage stage;
        QCOMPARE(stage.move({}, kCloud), QString());
        stage.at({});
        CASTELLO_SAYS(stage.plan(Plan::Purpose::Deploy)->value().plan.noteTexts().join(u'\n'),
            QDir::toNativeSeparators(
                u"stored in another cluster, according to at-cloud/bootstrap/volumes.yaml"_s));
    }

    void aHintNamesTheReplicasOwnList()
    {
        MovingStage stage;
        CASTELLO_SAYS(displacedNote(stage.at(kCloud)->castle, {}, {}).toString(),
            u"at-cloud/bootstrap/volumes.yaml");
    }

    void aReplicaThatLivesIsNotOverwritten()
    {
        MovingStage stage;
        stage.at(kCloud);
        QCOMPARE(failureOf(stage), QString());
        CASTELLO_SAYS(stage.move({}, kCloud), u"both have machines");
    }
};

QTEST_GUILESS_MAIN(TestAwsMove)

} // namespace tst_awsmove

#include "tst_awsmove.moc"
