// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// What the castle's releases are told. What the real charts make of it: tests/conformance/realflux.
#include "model/generate/flux/changereasons.h"
#include "model/generate/flux/fluxmanifest.h"
#include "model/generate/flux/fluxparts.h"
#include "model/generate/flux/generateflux.h"
#include "model/generate/flux/renovate.h"
#include "model/versions/locks.h"
#include "model/yaml/yamlpath.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/shared.h"

#include <QFile>
#include <QJsonDocument>
#include <QTest>

namespace tst_fluxvalues {

using namespace castello;
using namespace Qt::StringLiterals;

namespace {

/// What stands at a path of the spec; `-` = nothing.
QString specOf(const Castle &castle, QStringView kind, QStringView name, const QString &path)
{
    const QList<FluxPart> parts = fluxParts(castle).value();
    for (const FluxPart &part : parts) {
        for (const YamlValue &object : part.objects) {
            if (object.find(u"kind")->text() == kind
                && object.find(u"metadata", u"name")->text() == name) {
                const YamlValue *value = findYamlValue(*object.find(u"spec"), path.split(u'.'));
                return value ? value->text() : u"-"_s;
            }
        }
    }
    return u"no such object"_s;
}

} // namespace

class TestFluxValues : public QObject
{
    Q_OBJECT
    Castle m_castle;

    [[nodiscard]] QString release(QStringView name, const QString &path) const
    {
        return specOf(m_castle, u"HelmRelease", name, path);
    }

private Q_SLOTS:
    void init() { m_castle = test::CastleBuilder().allComponents().extras().castle(); }

    void redirectsOnlyToACertificate()
    {
        const QString path = u"values.ports.web.http.redirections.entryPoint.permanent"_s;
        QCOMPARE(release(u"traefik", path), u"false"_s);
        m_castle.components.certManager->issuer = AcmeIssuer::Production;
        QCOMPARE(release(u"traefik", path), u"true"_s);
        m_castle.components.certManager.reset();
        QCOMPARE(release(u"traefik", u"values.ports.web.http"_s), u"-"_s);
    }

    void allowsLongUploads()
    {
        QCOMPARE(release(u"traefik",
                     u"values.ports.websecure.transport.respondingTimeouts.readTimeout"_s),
            u"30m");
    }

    void servesTraefiksDashboardOnlyWhenAsked()
    {
        QCOMPARE(release(u"traefik", u"values.ingressRoute"_s), u"-"_s);
        m_castle.components.traefik->hasDashboard = true;
        QCOMPARE(release(u"traefik", u"values.ingressRoute.dashboard.enabled"_s), u"true"_s);
    }

    void findsWhatPrunesClaimsHoweverItIsWritten()
    {
        const QString file = clusterFolder(m_castle) + u"/apps.yaml"_s;
        const auto prunes = [&](const QByteArray &text) {
            return fileThatPrunesClaims(m_castle, {{file, text}}) == file;
        };
        QVERIFY(prunes("metadata:\r\n  name: 'apps'\r\nspec:\r\n  prune: true\r\n"));
        QVERIFY(prunes("# PersistentVolumeClaim\nmetadata: {name: apps}\nspec: {prune: true}\n"));
        QVERIFY(
            !prunes("metadata:\n  name: apps\nspec: {prune: false}\n---\nspec: {prune: true}\n"));
        QVERIFY(
            !prunes("metadata: {name: apps}\n"
                    "spec: {prune: true, patches: [{target: {kind: PersistentVolumeClaim}}]}\n"));
    }

    void waitsForAddressesInWordsThatFluxKnows()
    {
        QCOMPARE(release(u"traefik", u"waitStrategy.name"_s), u"legacy"_s);
        QCOMPARE(release(u"notes", u"waitStrategy.name"_s), u"legacy"_s);
        m_castle.versions.flux = u"v2.7.5"_s;
        QCOMPARE(release(u"traefik", u"waitStrategy"_s), u"-"_s);
    }

    void checksDnsChallengesOutsideTheHouse()
    {
        const QString path = u"values.dns01RecursiveNameserversOnly"_s;
        QCOMPARE(release(u"cert-manager", path), u"-"_s);
        m_castle.components.certManager->challenge = AcmeChallenge::Cloudflare;
        QCOMPARE(release(u"cert-manager", path), u"true"_s);
    }

    void longhornChecksUpgradesAndDeletesNoPods()
    {
        QCOMPARE(release(u"longhorn", u"values.preUpgradeChecker"_s), u"-"_s);
        QCOMPARE(
            release(u"longhorn", u"values.defaultSettings.nodeDownPodDeletionPolicy"_s), u"-"_s);
        QCOMPARE(release(u"longhorn",
                     u"values.defaultSettings.storageReservedPercentageForDefaultDisk"_s),
            u"10");
        m_castle.groups[1].dataDisks.clear(); // then it shares the system disk
        QCOMPARE(
            release(u"longhorn", u"values.defaultSettings.storageMinimalAvailablePercentage"_s),
            u"-");
    }

    /// Those of the first release, whatever new castles get by now.
    void castlesWithoutALockKeepTheirVersions()
    {
        QCOMPARE(versionOf(m_castle, Product::MetalLb), u"0.16.1"_s);
        QCOMPARE(versionOf(m_castle, Product::Traefik), u"41.3.0"_s);
        QCOMPARE(versionOf(m_castle, Product::CertManager), u"v1.21.1"_s);
        QCOMPARE(versionOf(m_castle, Product::MetricsServer), u"3.13.1"_s);
        QCOMPARE(versionOf(m_castle, Product::Monitoring), u"88.5.3"_s);
        QCOMPARE(versionOf(m_castle, Product::GatewayApi), u"v1.5.1"_s);
        m_castle.versions.traefik = u"42.0.0"_s;
        QCOMPARE(specOf(m_castle, u"OCIRepository", u"traefik", u"ref.tag"_s), u"42.0.0"_s);
    }

    void findsAChartHoweverItIsWritten()
    {
        HelmChart &chart = m_castle.charts[u"agenda"_s];
        chart.chart = u"agenda"_s;
        const QString whole = chart.repository;
        for (const QString &written : {whole, whole + u'/', whole.section(u'/', 0, -2)}) {
            chart.repository = written;
            QCOMPARE(specOf(m_castle, u"OCIRepository", u"agenda", u"url"_s), whole);
        }
    }

    void tellsRenovateAllControllers()
    {
        CASTELLO_NEED_SHARED(path, "gitops/flux-install/install-v2.9.4.yaml");
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray manifest = fluxManifestFile(u"v2.9.4"_s, file.readAll()).value();
        const QByteArray line = manifest.split('\n').at(2);
        QVERIFY(line.startsWith("# Components: ") && line.contains("image-automation-controller"));
        QCOMPARE(line.split(',').size(), 7);
        QCOMPARE(withControllersNamed(manifest), manifest);
    }

    void leavesRenovateToThoseWhoHaveIt()
    {
        QVERIFY(QJsonDocument::fromJson(renovateConfiguration()).isObject());
        QVERIFY(!hasOtherRenovateFile({kRenovateFile, u"apps/renovate.json"_s}));
        QVERIFY(hasOtherRenovateFile({u".renovaterc.json5"_s}));
        QVERIFY(hasOtherRenovateFile({u".github/renovate.json5"_s}));
    }

    void spreadsTraefikOverHosts()
    {
        m_castle.cluster.hasZoneLabels = true;
        QCOMPARE(release(u"traefik", u"values.deployment.replicas"_s), u"2"_s);
        QCOMPARE(release(u"traefik", u"values.podDisruptionBudget.maxUnavailable"_s), u"1"_s);
        QCOMPARE(release(u"traefik", u"values.topologySpreadConstraints.0.topologyKey"_s),
            u"topology.kubernetes.io/zone"_s);
        m_castle = test::CastleBuilder().workers(1).allComponents().castle();
        QCOMPARE(release(u"traefik", u"values.deployment"_s), u"-"_s);
    }

    void keepsGrafanasDataOnLonghorn()
    {
        const QString path = u"values.grafana.persistence.enabled"_s;
        QCOMPARE(release(u"kube-prometheus-stack", path), u"true"_s);
        m_castle.components.longhorn.reset();
        m_castle.components.backups.reset();
        QCOMPARE(release(u"kube-prometheus-stack", path), u"-"_s);
    }

    void dropsLonghornsPoliciesOnlyWithCilium()
    {
        const QString path = u"values.networkPolicies.restrictInternalTraffic"_s;
        m_castle.versions.longhorn = u"1.12.1"_s;
        m_castle.cluster.cni = Cni::Flannel;
        QCOMPARE(release(u"longhorn", path), u"-"_s);
        m_castle.cluster.cni = Cni::Cilium;
        m_castle.versions.cilium = u"1.19.0"_s;
        QCOMPARE(release(u"longhorn", path), u"false"_s);
    }

    void imageUpdatesDoNotStartWorkflows()
    {
        m_castle.apps[u"blog"_s].image = u"ghcr.io/you/blog"_s;
        m_castle.apps[u"blog"_s].follow = u"main"_s;
        QVERIFY(specOf(
            m_castle, u"ImageUpdateAutomation", m_castle.name, u"git.commit.messageTemplate"_s)
                .contains(u"[skip ci]"));
    }
};

QTEST_GUILESS_MAIN(TestFluxValues)

} // namespace tst_fluxvalues

#include "tst_fluxvalues.moc"
