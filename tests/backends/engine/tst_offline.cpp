// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/preflight/imagecheck.h"
#include "model/providers/proxmox/proxmoxkind.h"
#include "model/validate/validate.h"
#include "tests/backends/engine/told.h"
#include "tests/support/says.h"
#include "tests/support/virtualclock.h"

#include <QTest>

namespace tst_offline {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

const QByteArray kAuthority
    = certificatesAsPem(QString::fromLatin1(QByteArray(120, '0').toBase64()));

/// The sample with Flux and Longhorn, and Harbor, Image Factory, Git and time of its own.
class ClosedHouse : public CastleStage
{
public:
    ClosedHouse()
        : CastleStage(smallCastle())
    {
        castle.gitops.workloads
            = GitRepository {u"ssh://git@git.lan/a/b"_s, u"main"_s, u"clusters/tazlab"_s};
        castle.networks.first().ntp = {u"192.168.1.1"_s};
        const QString authority = QString::fromLatin1(kAuthority);
        castle.sources = {true,
            u"https://factory.lan"_s,
            u"https://files.lan/flux"_s,
            {{u"longhorn"_s, u"oci://harbor.lan/charts/longhorn"_s}},
            {{u"harbor.lan"_s, authority}, {u"factory.lan"_s, authority}},
            {{u"harbor.lan"_s, u"registry"_s}}};
        auto &registries = universe.guests.closedHouse.emplace();
        registries.insert(u"https://factory.lan/v2"_s, {kAuthority, {}});
        registries.insert(u"ssh://git.lan"_s, {});
        for (const QString &name :
            {u"ghcr.io"_s, u"gcr.io"_s, u"docker.io"_s, u"registry.k8s.io"_s}) {
            castle.cluster.registryMirrors.insert(name, u"https://harbor.lan/v2/"_s + name);
            registries.insert(
                u"https://harbor.lan/v2/"_s + name, {kAuthority, u"rehearsal:rehearsal"_s});
        }
        castle.cluster.registryMirrors.insert(u"*"_s, u"https://harbor.lan/v2/has-no-installer"_s);
        arrived = [this](const QString &call) {
            if (call.contains(u"download-url")) {
                refused << call;
            }
        };
        reaches = [this](const QUrl &url) {
            const bool isInside = url.host().endsWith(u".lan");
            if (!isInside) {
                refused << url.host();
            }
            return isInside;
        };
    }

    QStringList refused;
};

} // namespace

/// A house in which every address outside is refused.
class TestOffline : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void deploys_data()
    {
        QTest::addColumn<QString>("talos");
        QTest::addColumn<bool>("isFromIso");
        QTest::newRow("the machine section") << u"v1.11.6"_s << true;
        QTest::newRow("documents") << u"v1.13.9"_s << false;
        QTest::newRow("v1.14") << u"v1.14.0"_s << true;
    }

    void deploys()
    {
        QFETCH(QString, talos);
        QFETCH(bool, isFromIso);
        ClosedHouse stage;
        stage.castle.versions.talos = talos;
        stage.castle.versions.contract = talos.section(u'.', 0, 1);
        stage.castle.versions.kubernetes = u"v1.34.1"_s;
        proxmoxOf(stage.castle.providers.first()).image
            = isFromIso ? ImagePath::Iso : ImagePath::Import;
        QVERIFY(!std::ranges::contains(
            validate(stage.castle), u"offline-incomplete"_s, &Diagnostic::rule));
        QCOMPARE(deployFailure(stage), QString());
        QVERIFY(planOf(stage).isEmpty());
        QCOMPARE(stage.refused, QStringList());
        const lab::MachineDisk &disk = stage.universe.guests.machine(400)->disk();
        const QByteArray config = disk.config->text.reveal().toByteArray().simplified();
        QVERIFY(config.contains("skipFallback: true") && !config.contains("talos.dev")
            && !config.contains("discovery: enabled: true"));
        const QString api = u"source.toolkit.fluxcd.io/v1"_s;
        QVERIFY(disk.cluster->objects.list(api, u"HelmRepository"_s).isEmpty());
        const QJsonObject source = disk.cluster->objects.list(api, u"OCIRepository"_s).value(0);
        QCOMPARE(source[u"spec"][u"url"].toString(), u"oci://harbor.lan/charts/longhorn");
        QVERIFY(disk.cluster->objects.find({u"v1"_s,
            u"Secret"_s,
            u"longhorn-system"_s,
            source[u"spec"][u"certSecretRef"][u"name"].toString()}));
    }

    void withTheImageOnTheStorageNoFactoryIsAsked()
    {
        ClosedHouse stage;
        QCOMPARE(deployFailure(stage), QString());
        QVERIFY(stage.run(Plan::Purpose::Destroy).value().value().isComplete());
        stage.castle.sources.imageFactory.clear();
        QVERIFY(
            runInVirtualTime(stage.universe.scheduler, checkImage(stage.open(), planOf(stage), {}))
                .value()
                .value()
                .isEmpty());
        QCOMPARE(deployFailure(stage), QString());
        QCOMPARE(stage.refused, QStringList());
    }

    void anImageThatWasJustUploadedNeedsNoFactory()
    {
        ClosedHouse stage;
        QCOMPARE(deployFailure(stage), QString());
        QVERIFY(stage.run(Plan::Purpose::Destroy).value().value().isComplete());
        stage.castle.sources.imageFactory.clear();
        lab::World &world = stage.universe.world;
        for (lab::Volume &image : world.findStorage(u"pve"_s, u"local"_s)->volumes) {
            image.created = world.nowSeconds();
        }
        QVERIFY(std::ranges::contains(planOf(stage).steps, StepKind::EnsureImage, &Step::kind));
        QCOMPARE(deployFailure(stage), QString());
        QCOMPARE(stage.refused, QStringList());
    }

    void eachPieceIsNeeded()
    {
        const auto without = [](void (*takeAway)(Castle &)) {
            ClosedHouse stage;
            takeAway(stage.castle);
            return deployFailure(stage);
        };
        CASTELLO_SAYS(without([](Castle &it) { it.sources.imageFactory.clear(); }),
            u"the Image Factory could not be queried");
        CASTELLO_SAYS(without([](Castle &it) { it.sources.fluxReleases.clear(); }), u"github.com");
        CASTELLO_SAYS(
            without([](Castle &it) { it.cluster.registryMirrors.clear(); }), u"connection refused");
        CASTELLO_SAYS(without([](Castle &it) { it.sources.authorities.remove(u"harbor.lan"_s); }),
            u"unknown authority");
        CASTELLO_SAYS(without([](Castle &it) { it.sources.charts.clear(); }), u"infra-longhorn");
        CASTELLO_SAYS(without([](Castle &it) {
            it.gitops.workloads->remote = u"ssh://git@github.com/a/b"_s;
        }),
            u"github.com: connection refused");
        CASTELLO_SAYS(without([](Castle &it) { it.sources.credentials.clear(); }), u"401");
        CASTELLO_SAYS(without([](Castle &it) { it.networks.first().ntp.clear(); }), u"clock");
    }
};

QTEST_GUILESS_MAIN(TestOffline)

} // namespace tst_offline

#include "tst_offline.moc"
