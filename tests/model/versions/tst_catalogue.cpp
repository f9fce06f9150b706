// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/edit/newcastle.h"
#include "model/validate/validate.h"
#include "model/versions/catalogue.h"
#include "tests/model/plan/worldbuilder.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/says.h"

#include <QTest>

namespace tst_catalogue {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

/// The refusal or the notes of a plan for machines that run these versions.
QString toldWith(const Castle &castle,
    const QString &talos,
    const QString &kubernetes = {},
    const Castle &before = makeCastle())
{
    ObservedWorld world = healthyWorld(before);
    for (ObservedMachine &machine : world.machines) {
        machine.talosVersion = talos;
        machine.kubernetesVersion = kubernetes;
    }
    const auto plan = planDeploy(castle, world);
    return plan ? plan->noteTexts().join(u'\n') : u"refused: "_s + plan.error().toString();
}

} // namespace

/// The catalogue of versions, and the plans that read it.
class TestCatalogue : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void isWhole()
    {
        const QStringList known
            = u"longhorn addressPool charts dataDisks encryptedUpgrade diskGrowth"_s.split(u' ');
        for (int i = 0; i <= int(Product::GatewayApi); ++i) {
            const ProductVersions &product = catalogue(Product(i));
            QVERIFY(!product.title.isEmpty() && product.findRelease(product.usual));
            QVERIFY(product.advisoriesOf(product.usual, known).isEmpty());
            for (const Advisory &advisory : product.advisories) {
                QVERIFY(known.contains(advisory.with) && !advisory.source.isEmpty()
                    && !advisory.reasons.values().contains(QString()));
                QVERIFY(product.advisoriesOf(product.cureOf(advisory), {advisory.with}).isEmpty());
            }
        }
        QCOMPARE(
            catalogue(Product::Talos).releases.size(), kNewestTalosMinor - kOldestTalosMinor + 1);
    }

    void theSampleHasTheUsualVersions()
    {
        Versions usual = usualVersions();
        usual.flux = catalogue(Product::Flux).usual;
        usual.longhorn = catalogue(Product::Longhorn).usual;
        QVERIFY(usual == CastleBuilder().castle().versions);
    }

    void suggestsWhatGoesTogether()
    {
        QCOMPARE(suggestedVersions(u"kubernetes", u"v1.10.2").join(u' '), u"v1.33.6 v1.32.4");
        Castle castle = CastleBuilder().castle();
        castle.versions.kubernetes = u"v1.37.0"_s;
        const auto findings = validate(castle);
        CASTELLO_SAYS(
            std::ranges::find(findings, u"kubernetes-unsupported"_s, &Diagnostic::rule)->detail,
            u"Talos v1.14.0");
    }

    void plansSkipNoMinorVersion()
    {
        Castle castle = makeCastle();
        CASTELLO_SAYS(toldWith(castle, u"v1.10.3"_s, u"v1.33.6"_s),
            u"Talos v1.11.6 → Talos v1.12.11 → Talos v1.13.9");
        CASTELLO_SAYS(toldWith(castle, u"v1.13.9"_s, u"v1.34.0"_s),
            u"Kubernetes v1.35.4 → Kubernetes v1.36.2");
        CASTELLO_SAYS(
            toldWith(castle, u"v1.10.3"_s, u"v1.36.2"_s), u"refused: there is no upgrade path");
        castle.versions.talos = u"v1.11.6"_s;
        CASTELLO_SAYS(toldWith(castle, u"v1.13.9"_s), u":v1.12.11”");
    }

    void aContractWaitsForItsTalos()
    {
        Castle castle = makeCastle();
        castle.versions.contract = u"v1.13"_s;
        CASTELLO_SAYS(
            toldWith(castle, u"v1.12.6"_s), u"refused: controlplane-1 runs Talos v1.12.6");
    }

    void warnsOfBadSteps()
    {
        Castle castle = makeCastle();
        QVERIFY(!toldWith(castle, u"v1.11.6"_s, u"v1.34.1"_s).contains(u'#'));
        castle.cluster.diskEncryption = kKeyOfMachine;
        CASTELLO_SAYS(toldWith(castle, u"v1.11.6"_s, u"v1.34.1"_s), u"#12516");
        castle.groups[1].dataDisks.first() = Mebibytes::fromGibibytes(200);
        CASTELLO_SAYS(toldWith(castle, u"v1.12.4"_s), u"#12991");
        QVERIFY(!toldWith(castle, u"v1.13.9"_s).contains(u'#'));
    }
};

QTEST_GUILESS_MAIN(TestCatalogue)

} // namespace tst_catalogue

#include "tst_catalogue.moc"
