// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/operations/outage.h"
#include "backends/lab/core/operations/vmpower.h"
#include "backends/lab/guests/objects/conditions.h"
#include "tests/backends/engine/health/livingstage.h"
#include "tests/support/says.h"

#include <QTest>

namespace tst_healthwatch {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

using Cause = std::function<void(LivingStage &)>;

const lab::ObjectKey kBlog {u"apps/v1"_s, u"Deployment"_s, u"blog"_s, u"blog"_s};
const lab::ObjectKey kBlogPart {
    u"kustomize.toolkit.fluxcd.io/v1"_s, u"Kustomization"_s, u"flux-system"_s, u"app-blog"_s};

Cause mishap(lab::Mishap kind, const QString &subject = {})
{
    return [=](LivingStage &stage) { stage.universe.guests.mishaps.add(kind, subject); };
}

void mistypeImage(LivingStage &stage)
{
    stage.universe.guests.mishaps.add(lab::Mishap::MissingImage, u"blgo"_s);
    const QJsonObject container {
        {u"name"_s, u"blog"_s}, {u"image"_s, u"ghcr.io/tazlab/blgo:1.4"_s}};
    const QJsonObject pod {{u"spec"_s, QJsonObject {{u"containers"_s, QJsonArray {container}}}}};
    stage.cluster().objects.patch(kBlog, {{u"spec"_s, QJsonObject {{u"template"_s, pod}}}});
}

/// Flux fetches once a minute, and nobody knows before it has tried.
void loseGit(LivingStage &stage)
{
    stage.universe.guests.mishaps.add(lab::Mishap::GitAway);
    stage.until([&stage] {
        return !lab::isTrue(*stage.cluster().objects.find({u"source.toolkit.fluxcd.io/v1"_s,
            u"GitRepository"_s,
            u"flux-system"_s,
            u"flux-system"_s}));
    });
}

/// The server that is asked goes with it.
void loseEveryHost(LivingStage &stage)
{
    for (const QString &host : stage.universe.world.hosts.keys()) {
        lab::loseHost(stage.universe.world, host, 0s);
    }
    stage.fate = [](const QString &) { return Fate::NeverSent; };
}

QString troublesIn(const HealthReport &report)
{
    QStringList lines;
    for (const HealthItem &item : report.items) {
        if (item.state != HealthState::Healthy) {
            lines << item.id() + u": "_s + item.reason << explanationOf(item);
        }
    }
    return lines.join(u'\n');
}

} // namespace

class TestHealthWatch : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void namesTroubleInTime_data()
    {
        QTest::addColumn<Cause>("cause");
        QTest::addColumn<QString>("id");
        QTest::addColumn<QStringList>("says"); // cause, consequence, remedy
        const auto row
            = [](const char *name, const Cause &cause, const QString &id, const QString &says) {
                  QTest::newRow(name) << cause << id << says.split(u'|');
              };
        using lab::Mishap;
        row(
            "a host loses its power",
            [](LivingStage &stage) { lab::loseHost(stage.universe.world, u"pve1"_s, 0s); },
            u"host/home/pve1"_s,
            u"lost its power|2 of 3 votes|Power on the host"_s);
        row("every host does",
            loseEveryHost,
            u"host/home/pve2"_s,
            u"lost its power|no quorum|Power on the host"_s);
        row("a full disk",
            mishap(Mishap::FullDisk, u"worker-2"_s),
            u"disk/worker-2/system"_s,
            u"is full|evicts pods|systemDisk"_s);
        row("a full disk of Longhorn",
            mishap(Mishap::FullLonghornDisk, u"worker-2"_s),
            u"disk/worker-2/longhorn"_s,
            u"is full|No new replicas|enlarge"_s);
        row("a volume without replicas",
            mishap(Mishap::LostReplicas),
            u"volume/blog/posts"_s,
            u"Every replica|cannot be read|Salvage"_s);
        row(
            "a volume without copies",
            [](LivingStage &stage) {
                lab::guestWentDown(stage.universe.world, 420);
                lab::guestWentDown(stage.universe.world, 421);
            },
            u"volume/blog/posts"_s,
            u"worker-1, worker-2|no redundancy|do not destroy"_s);
        row("a container that cannot start",
            mishap(Mishap::CrashingImage, u"blog"_s),
            u"deployment/blog/blog"_s,
            u"exits|is unavailable|previous run"_s);
        row("a wrong image name",
            mistypeImage,
            u"deployment/blog/blog"_s,
            u"no image of this name|old replicas are still available|Correct the image"_s);
        row(
            "a suspended Flux",
            [](LivingStage &stage) {
                stage.cluster().objects.patch(
                    kBlogPart, {{u"spec"_s, QJsonObject {{u"suspend"_s, true}}}});
            },
            u"kustomization/flux-system/app-blog"_s,
            u"suspended|does not apply changes|flux resume"_s);
        row("an unreachable repository",
            loseGit,
            u"gitrepository/flux-system/flux-system"_s,
            u"cannot reach|does not apply changes|Git server"_s);
        row("an expired certificate",
            mishap(Mishap::ExpiredCertificate),
            u"certificate/blog/blog-tls"_s,
            u"expired|blog.example.org|DNS token"_s);
        row(
            "etcd fails on one",
            [](LivingStage &stage) {
                stage.universe.guests.troubles.append(
                    {u"controlplane-2"_s, u"etcd"_s, u"Failed"_s, u"Error running etcd"_s});
            },
            u"etcd/tazlab"_s,
            u"controlplane-2|lost if one more member fails|before another"_s);
    }

    void namesTroubleInTime()
    {
        QFETCH(const Cause, cause);
        QFETCH(const QString, id);
        QFETCH(const QStringList, says);
        LivingStage stage;
        stage.watch();
        stage.universe.scheduler.advance(20'100ms); // right after a pulse
        QCOMPARE(troublesIn(stage.report), QString());
        cause(stage);
        const QDateTime begun = stage.lookout->site->now();
        const auto took = stage.until([&] { return stage.item(id).needsAttention(); });
        QVERIFY2(took, qPrintable(troublesIn(stage.report)));
        qInfo("named after %d s", int(took->count()));
        QCOMPARE_LE(*took, 15s);
        const HealthItem item = stage.item(id);
        CASTELLO_SAYS(item.diagnosis.cause, says.at(0));
        CASTELLO_SAYS(item.consequence, says.at(1));
        CASTELLO_SAYS(item.diagnosis.remedy.toString(), says.at(2));
        QVERIFY(item.isSinceExact && qAbs(begun.secsTo(item.since)) <= 15);
        QVERIFY(std::ranges::contains(stage.events, id, &CastleEvent::subject));

        stage.report = stage.lookOnce().report; // as cron would
        QCOMPARE(stage.item(id).state, item.state);
    }

    void givesNoFalseAlarmAndStaysLight()
    {
        LivingStage stage;
        stage.watch();
        QStringList calls;
        stage.arrived = [&calls](const QString &call) { calls << call; };
        stage.onNews = [](const HealthNews &news) { QCOMPARE(troublesIn(news.report), QString()); };
        stage.universe.scheduler.advance(1000 * WatchPace::kInFront + 30s);
        const qsizetype looks = calls.filter(u"/cluster/resources"_s).size();
        qInfo("%d looks, %d calls", int(looks), int(calls.size()));
        QCOMPARE_GE(looks, 1000);
        QCOMPARE_LE(calls.size(), 2 * looks);
        QCOMPARE(calls.filter(u"limit=500"_s).filter(u"/pods"_s), QStringList());
        QCOMPARE(stage.events, QList<CastleEvent>());
        CASTELLO_SAYS(stage.report.summary(), u"healthy for at least 1 h 23 min");

        int count = 0;
        stage.fate = [&count](const QString &) {
            return ++count % 37 == 0 ? Fate::AnswerLost : Fate::Answered;
        };
        stage.universe.scheduler.advance(30min);

        stage.fate = {};
        stage.pace->pulse = WatchPace::kBehind;
        stage.universe.scheduler.advance(1min);
        calls.clear();
        stage.universe.scheduler.advance(10min + 1s);
        QCOMPARE(calls.filter(u"/cluster/resources"_s).size(), 20);
    }

    void tellsInTheMorningWhatHappenedOvernight()
    {
        LivingStage stage;
        stage.watch();
        lab::loseHost(stage.universe.world, u"pve2"_s, 10min);
        QVERIFY(stage.until([&] { return stage.report.needsAttention(); }));
        QCOMPARE(stage.report.items.first().id(),
            u"host/home/pve2"_s); // before all that follows from it
        CASTELLO_SAYS(
            stage.report.items.first().consequence, u"Volumes with fewer replicas: blog/posts");
        stage.universe.scheduler.advance(10min);
        QVERIFY2(stage.until([&] { return !stage.report.needsAttention(); }),
            qPrintable(troublesIn(stage.report)));
        stage.universe.scheduler.advance(65min); // Kubernetes has forgotten it
        QCOMPARE(stage.cluster().objects.list(u"v1"_s, u"Event"_s).size(), 0);

        const HealthNews morning = stage.lookOnce();
        QStringList lines;
        for (const CastleEvent &event : morning.events) {
            lines << u"%1 %2 %3"_s.arg(stableName(event.source), event.subject, event.reason);
        }
        for (const QString &line : {u"castello host/home/pve2 Offline"_s,
                 u"castello host/home/pve2 Recovered"_s,
                 u"provider worker-2 qmstart"_s,
                 u"talos worker-2/kubelet Running"_s,
                 u"kubernetes node/worker-2 NodeNotReady"_s,
                 u"flux kustomization/flux-system/app-blog ReconciliationSucceeded"_s}) {
            CASTELLO_SAYS(lines.join(u'\n'), line);
        }
        QCOMPARE(lines.filter(u"longhorn volume/"_s).filter(u"Degraded"_s).size(), 1);
        QVERIFY(std::ranges::is_sorted(morning.events, {}, &CastleEvent::time));
        QCOMPARE_GT(morning.usage->value(u"machine/worker-1"_s).points.size(), 50);
    }

    void aPodOnTheHostNetworkHasNoTrafficOfItsOwn()
    {
        LivingStage stage;
        stage.lookOnce();
        ObservedCastle &seen = stage.lookout->seen;
        const auto podTraffic = [&] {
            seen.usage.clear();
            qint64 received = 0;
            std::ignore = stage.wait(lookAtUsage(stage.lookout, {u"worker-1"_s}, {}));
            for (const UsageSeries &series : std::as_const(seen.usage)) {
                received
                    += series.kind == UsageSeries::Kind::Pod ? series.points.last().received : 0;
            }
            return received;
        };
        QCOMPARE_GT(podTraffic(), 0);
        for (QJsonObject &pod : seen.objects[Watched::Pods]) {
            pod[u"spec"] = QJsonObject {{u"hostNetwork"_s, true}};
        }
        QCOMPARE(podTraffic(), 0);
    }

    void tellsACutOffHostFromADeadOne()
    {
        LivingStage stage;
        stage.watch();
        lab::cutOffHost(stage.universe.world, u"pve3"_s, 0s);
        QVERIFY(stage.until([&] { return stage.report.needsAttention(); }));
        CASTELLO_SAYS(
            stage.report.summary(), u"1 item(s) need attention, first: Host home/pve3 (CutOff)");
    }

    void bearsWithABusyProviderAndDoesNotInsistOnARefusingOne()
    {
        LivingStage stage(smallCastle());
        stage.watch();
        stage.fate = [](const QString &call) {
            return call.startsWith(u"GET /api2") ? Fate::NeverSent : Fate::Answered;
        };
        QCOMPARE_GE(stage.until([&] { return stage.report.needsAttention(); }), 60s);
        QCOMPARE(stage.item(u"host/home/pve"_s).state, HealthState::Unknown);
        QCOMPARE(stage.item(u"machine/worker-1"_s).state, HealthState::Healthy);

        stage.fate = {};
        stage.universe.world.access.addToken(lab::labToken(), Secret("another"));
        int asked = 0;
        stage.arrived
            = [&asked](const QString &call) { asked += call.startsWith(u"GET /api2") ? 1 : 0; };
        stage.universe.scheduler.advance(20min);
        QCOMPARE(stage.item(u"provider/home"_s).reason, u"Refused"_s);
        QCOMPARE(asked, 1);
    }

    void doesNotTakeItsOwnLostNetworkForALostQuorum()
    {
        LivingStage stage(smallCastle());
        stage.fate = [](const QString &) { return Fate::NeverSent; };
        stage.report = stage.lookOnce().report;
        QCOMPARE(stage.report.items.first().kind, HealthKind::Provider);
        QCOMPARE(stage.item(u"etcd/tazlab"_s).state, HealthState::Unknown);
    }

    void looksPastADeadApiServer()
    {
        LivingStage stage(smallCastle());
        stage.universe.guests.troubles.append(
            {{}, u"kube-apiserver"_s, u"CrashLoopBackOff"_s, u"unknown flag"_s});
        stage.universe.scheduler.advance(5s);
        stage.report = stage.lookOnce().report;
        QCOMPARE(stage.report.items.first().kind, HealthKind::KubernetesApi);
        QCOMPARE(stage.item(u"service/controlplane-1/kube-apiserver"_s).words, u"unknown flag"_s);
    }

    void saysWhenNothingIsDeployed()
    {
        LivingStage stage(smallCastle());
        stage.watch();
        QVERIFY(stage.run(Plan::Purpose::Destroy).value()->isComplete());
        QVERIFY(stage.until([&] { return stage.report.items.isEmpty(); }));
        QCOMPARE(stage.lookOnce().summary, u"This castle is not deployed."_s);
    }
};

QTEST_GUILESS_MAIN(TestHealthWatch)

} // namespace tst_healthwatch

#include "tst_healthwatch.moc"
