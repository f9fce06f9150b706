// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/health/publishingstate.h"
#include "backends/engine/operations/renewal.h"
#include "backends/opening/setup/publishingsteps.h"
#include "model/generate/flux/generateflux.h"
#include "tests/backends/engine/health/livingstage.h"
#include "tests/backends/engine/told.h"
#include "tests/backends/git/person.h"
#include "tests/support/await.h"
#include "tests/support/says.h"

#include <QTest>

namespace tst_blog {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

const QString kImage = u"ghcr.io/tazlab/site"_s;
const QString kFirst = kImage + u":main-1a2b3c4-1800000000"_s;
const QString kSecond = kImage + u":main-5d6e7f8-1800000100"_s;
const QString kHost = u"blog.tazlab.net"_s;

Castle blogCastle()
{
    Castle castle = CastleBuilder().controlPlanes(1).workers(1).withoutLonghorn().castle();
    castle.components = {};
    castle.components.metallb = MetalLb {parsed<AddressRange>(u"192.168.1.240-192.168.1.250"_s)};
    castle.components.traefik = Traefik();
    castle.components.certManager = CertManager {AcmeIssuer::Production, u"me@tazlab.net"_s};
    castle.apps = {{u"site"_s, App {.image = kImage, .host = kHost, .follow = u"main"_s}}};
    return castle;
}

class BlogStage : public LivingStage
{
public:
    BlogStage()
        : LivingStage(blogCastle())
    { }

    void settle() { universe.scheduler.advance(12min); }
    void push(const QString &image)
    {
        universe.guests.containerImages.append(image);
        settle();
    }
    void inject(lab::Mishap mishap)
    {
        universe.guests.mishaps.add(mishap);
        settle();
    }
    [[nodiscard]] HealthItem item(const QString &id)
    {
        const QList<HealthItem> items = lookOnce().report.items;
        const auto found = std::ranges::find(items, id, &HealthItem::id);
        return found == items.cend() ? HealthItem {{}, u"missing"_s} : *found;
    }
    [[nodiscard]] HealthItem publishing() { return item(u"flux/site"_s); }
    [[nodiscard]] HealthItem certificate() { return item(u"certificate/site/site-tls"_s); }
    [[nodiscard]] bool isAtRest() { return plan(Plan::Purpose::Deploy)->value().plan.isEmpty(); }
    [[nodiscard]] QByteArray filesInGit()
    {
        return Person(open()->workloads->remote.url).run({u"ls-tree"_s, u"-r"_s, u"origin/main"_s});
    }
    /// Deploys with a host name that needs a new certificate, and returns what the steps said.
    QString deployAnotherHost()
    {
        castle.apps[u"site"_s].host = u"www.tazlab.net"_s;
        return everythingSaid(run(Plan::Purpose::Deploy)->value());
    }
};

QString explained(const HealthItem &item)
{
    return explanationOf(item).join(u'\n');
}

} // namespace

class TestBlog : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aNewImageReachesTheBlogAndThePlanStaysEmpty()
    {
        BlogStage stage;
        QCOMPARE(stage.publishing().caption, u"Empty until you publish your Hugo site"_s);
        stage.push(kSecond);
        stage.push(kFirst);
        QCOMPARE(stage.publishing().caption, u"Runs 5d6e7f8, the newest"_s);
        QCOMPARE(stage.publishing().state, HealthState::Healthy);
        const PlannedWorld planned = stage.plan(Plan::Purpose::Deploy)->value();
        QVERIFY(planned.plan.isEmpty());
        const Publishing status
            = stage.wait(observePublishing(planned.cluster, {})).value().first();
        QCOMPARE(status.running, kSecond);
        QVERIFY(!status.isPlaceholder);
    }

    void aTagOfAnotherBranchIsNamed()
    {
        BlogStage stage;
        stage.push(kImage + u":latest"_s);
        QCOMPARE(stage.publishing().state, HealthState::Degraded);
        CASTELLO_SAYS(explained(stage.publishing()), u"has the form main-COMMIT-SECONDS");
        CASTELLO_SAYS(explained(stage.publishing()), u"apps.site.follow");
    }

    void aReadOnlyDeployKeyIsNamed()
    {
        BlogStage stage;
        stage.inject(lab::Mishap::ReadOnlyKey);
        stage.push(kFirst);
        const HealthItem item = stage.publishing();
        QCOMPARE(item.caption, u"Placeholder runs, newest is 1a2b3c4"_s);
        CASTELLO_SAYS(explained(item), u"the deploy key is read-only");
        CASTELLO_SAYS(item.words, u"ImageUpdateAutomation "_s + stage.castle.name);
        QCOMPARE(item.diagnosis.remedy.command->kind, Suggestion::DeployKey);
        stage.universe.guests.mishaps = {};
        stage.settle();
        QCOMPARE(stage.publishing().state, HealthState::Healthy);
    }

    void aPrivateImageIsNamedAndGetsItsLogin()
    {
        BlogStage stage;
        stage.inject(lab::Mishap::PrivateImage);
        stage.push(kFirst);
        CASTELLO_SAYS(explained(stage.publishing()), u"is private");
        CASTELLO_SAYS(explained(stage.publishing()), u"apps.site.credentials");
        CASTELLO_SAYS(stage.publishing().words, u"ImageRepository site");
        stage.castle.secrets.cluster
            = u"age1qglrhuy9luggpjvygmf3kk9fnlr87yawae94rn32mhykptu74vhsjcgw2m"_s;
        stage.castle.apps[u"site"_s].credentials = u"registry-site"_s;
        stage.keys->entries.insert(u"registry-site"_s, Secret("me:canary"));
        QCOMPARE(deployFailure(stage), QString());
        stage.settle();
        QCOMPARE(stage.publishing().caption, u"Runs 1a2b3c4, the newest"_s);
        QVERIFY(stage.isAtRest());
        const lab::ObjectStore &objects = stage.cluster().objects;
        const QJsonObject workload
            = *objects.find({u"apps/v1"_s, u"Deployment"_s, u"site"_s, u"site"_s});
        const QString name
            = workload[u"spec"][u"template"][u"spec"][u"imagePullSecrets"][0][u"name"].toString();
        const QJsonObject secret = *objects.find({u"v1"_s, u"Secret"_s, u"site"_s, name});
        const QByteArray config = secret[u"data"][u".dockerconfigjson"].toString().toLatin1();
        QCOMPARE(
            QByteArray::fromBase64(config), R"({"auths":{"ghcr.io":{"auth":"bWU6Y2FuYXJ5"}}})");
        const QByteArray history
            = Person(stage.open()->workloads->remote.url).run({u"log"_s, u"-p"_s, u"--all"_s});
        QVERIFY(history.contains("registry-scan.sops.yaml") && !history.contains(config));
    }

    void alertsCoverTheImageObjects()
    {
        Castle castle = blogCastle();
        castle.components.alerts = Alerts();
        QByteArray all;
        const auto files = generateFlux(castle, {}).value();
        for (const GeneratedFile &file : files) {
            all += file.path.contains(u"alerts") ? file.content : QByteArray();
        }
        for (const char *kind : {"ImageRepository", "ImagePolicy", "ImageUpdateAutomation"}) {
            QVERIFY2(all.contains(kind), kind);
        }
    }

    void removingTheAppDeletesAFileThatOnlyFluxChanged()
    {
        BlogStage stage;
        stage.push(kFirst);
        QVERIFY(stage.filesInGit().contains("site/site.yaml"));
        stage.castle.apps.clear();
        QCOMPARE(deployFailure(stage), QString());
        QVERIFY(!stage.filesInGit().contains("site/site.yaml"));
    }

    void aRedeployedAppStartsWhileLetsEncryptIsUnreachable()
    {
        BlogStage stage;
        QVERIFY(stage.run(Plan::Purpose::Destroy)->value().isComplete());
        stage.universe.guests.mishaps.add(lab::Mishap::AcmeAway);
        CASTELLO_SAYS(deployFailure(stage), u"cert-manager"); // the issuer is not ready
        QCOMPARE(stage.item(u"deployment/site/site"_s).name, u"site/site"_s);
        QCOMPARE(stage.item(u"deployment/site/site"_s).state, HealthState::Healthy);
        QCOMPARE(stage.certificate().state, HealthState::Healthy);
    }

    void aMissingNatLoopbackIsNamed()
    {
        BlogStage stage;
        stage.inject(lab::Mishap::NoLoopback);
        CASTELLO_SAYS(stage.deployAnotherHost(), u"The cluster cannot connect to www.tazlab.net");
        CASTELLO_SAYS(explained(stage.certificate()), u"NAT loopback");
        CASTELLO_SAYS(explained(stage.certificate()), u"DNS-01");
    }

    void aClosedPortIsNamedAndTheOrderIsRetried()
    {
        BlogStage stage;
        stage.inject(lab::Mishap::ClosedPort);
        CASTELLO_SAYS(
            stage.deployAnotherHost(), u"castello renew FILE site/site-tls --provider lab");
        stage.universe.guests.mishaps = {};
        stage.settle();
        QCOMPARE(stage.certificate().state, HealthState::Failed);
        CASTELLO_SAYS(explained(stage.certificate()), u"cannot connect to it from the internet");
        QCOMPARE(
            codeOf(stage.wait(renewCertificates(stage.open(), u"x"_s, {}))), ErrorCode::NotFound);
        CASTELLO_SAYS(
            stage.wait(renewCertificates(stage.open(), {}, {})).value(), u"site/site-tls");
        stage.universe.scheduler.advance(2min);
        QCOMPARE(stage.certificate().state, HealthState::Healthy);
    }

    /// A real cert-manager adds annotations that the lab does not know.
    void theLabKeepsACertificateWithOtherAnnotations()
    {
        BlogStage stage;
        lab::ObjectStore &objects = stage.cluster().objects;
        const lab::ObjectKey key {u"v1"_s, u"Secret"_s, u"site"_s, u"site-tls"_s};
        const QJsonObject annotations {{u"annotations"_s, QJsonObject {{u"other"_s, u"x"_s}}}};
        const QJsonObject before = objects.patch(key, {{u"metadata"_s, annotations}});
        stage.settle();
        QCOMPARE(*objects.find(key), before);
        QVERIFY(!before.contains(u"spec"));
    }

    void theChecklistNamesEveryHostForDns()
    {
        Castle castle = blogCastle();
        castle.apps.insert(u"wiki"_s, App {.image = u"wiki:1"_s, .host = u"wiki.tazlab.net"_s});
        castle.components.gatewayApi.emplace().hosts = {kHost, u"api.tazlab.net"_s};
        const QList<SetupRow> rows = publishingSteps(castle).rows;
        const auto dns = std::ranges::find(rows, u"DNS record"_s, &SetupRow::label);
        QVERIFY(dns != rows.cend());
        CASTELLO_SAYS(dns->text, kHost + u", wiki.tazlab.net, api.tazlab.net at"_s);
    }

    void theChecklistNamesWhatIsLeft()
    {
        QString text;
        for (const SetupRow &row : publishingSteps(blogCastle()).rows) {
            text += row.text;
        }
        for (const QString &part : {kHost, u"ports 80 and 443"_s, u"image of site public"_s}) {
            CASTELLO_SAYS(text, part);
        }
    }
};

QTEST_GUILESS_MAIN(TestBlog)

} // namespace tst_blog

#include "tst_blog.moc"
