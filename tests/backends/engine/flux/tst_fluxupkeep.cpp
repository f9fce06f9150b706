// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// A repository over the years: Renovate, people and newer releases of Castello all write into it.
#include "backends/engine/flux/plantedsecrets.h"
#include "backends/engine/health/healthwatch.h"
#include "backends/engine/secrets/fluxkeys.h"
#include "backends/git/gitupdate.h"
#include "backends/secrets/age/agekeys.h"
#include "model/document/castledocument.h"
#include "model/edit/newcastle.h"
#include "tests/backends/engine/castlestage.h"
#include "tests/backends/git/person.h"
#include "tests/support/await.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/places.h"
#include "tests/support/says.h"
#include "tests/support/virtualclock.h"

#include <QDirIterator>
#include <QTest>

namespace tst_fluxupkeep {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

const QString kTraefik = u"infrastructure/tazlab/controllers/traefik/traefik.yaml"_s;
const QString kLonghorn = u"infrastructure/tazlab/controllers/longhorn/longhorn.yaml"_s;

/// A castle that has a file, and its repositories.
class Home : public CastleStage
{
public:
    explicit Home(const Castle &wanted)
        : CastleStage(wanted)
    {
        castle.gitops = wanted.gitops;
        castleFile = u"tazlab.castle.yaml"_s;
        QDir().mkpath(open()->filesFolder);
        save();
    }

    [[nodiscard]] QString file() { return open()->filesFolder + u'/' + castleFile; }
    void save() { QVERIFY(writeFile(file(), castleText(castle))); }
    void reopen() { castle = CastleDocument::open(file()).value().castle().value(); }
    [[nodiscard]] Person anna() { return Person(open()->workloads->remote.url); }
    [[nodiscard]] QByteArray inGit(const QString &path)
    {
        return anna().run({u"show"_s, u"origin/main:"_s + path});
    }
    [[nodiscard]] lab::ObjectStore &objects()
    {
        return universe.guests.machines().begin()->second->disk().cluster->objects;
    }

    /// By hand, in Git; Flux follows.
    void replace(const QString &path, const QByteArray &before, const QByteArray &after)
    {
        QByteArray text = inGit(path);
        QVERIFY2(text.contains(before), text.constData());
        anna().change({{path, text.replace(before, after)}});
        (void)runInVirtualTime(
            universe.scheduler, VirtualClock(universe.scheduler).sleepFor(20min, {}));
    }

    void pushTheFirstReleasesFiles()
    {
        const SitePointer site = open();
        const QDir released(
            sourcePath(u"tests/data/released/f583555/castle/generated/workloads"_s));
        GeneratedTree tree {site->castleId, u"tazlab"_s, {}};
        for (QDirIterator it(released.path(),
                 {u"*.yaml"_s, u".sourceignore"_s},
                 QDir::Files | QDir::Hidden,
                 QDirIterator::Subdirectories);
            it.hasNext();) {
            QFile file(it.next());
            QVERIFY(file.open(QIODevice::ReadOnly));
            tree.files.append(
                {released.relativeFilePath(file.fileName()), file.readAll(), Sensitivity::Public});
        }
        QVERIFY(await(pushBranch(
            *site->workloads, await(prepareUpdate(*site->workloads, tree, {})).value().after, {})));
    }

    /// The notes of its plan, or what kept it from its end.
    [[nodiscard]] QString deploy()
    {
        const Result<StageOutcome> outcome = run(Plan::Purpose::Deploy).value();
        if (!outcome || !outcome->isComplete()) {
            return u"failed: "_s
                + (outcome ? outcome->run.rootFailures.first().second : outcome.error()).toString();
        }
        return outcome->plan.noteTexts().join(u'\n');
    }

    [[nodiscard]] bool isSettled()
    {
        return plan(Plan::Purpose::Deploy).value().value().plan.isEmpty();
    }
    [[nodiscard]] ObservedGitOps seen()
    {
        return plan(Plan::Purpose::Deploy).value().value().cluster->world.gitOps.value();
    }
};

CastleBuilder small()
{
    return CastleBuilder().controlPlanes(1).workers(1);
}

} // namespace

#define DEPLOYED(home, wanted)                                                                     \
    Home home(wanted);                                                                             \
    const QString firstNotes = (home).deploy();                                                    \
    QVERIFY2(!firstNotes.startsWith(u"failed"), qPrintable(firstNotes))

class TestFluxUpkeep : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void bringsWhatEverybodyHas()
    {
        DEPLOYED(home, small().allComponents().extras().castle());
        QVERIFY(home.isSettled());
        const ObservedGitOps seen = home.seen();
        QVERIFY(std::ranges::all_of(seen.kustomizations, &ObservedKustomization::isReady));
        QCOMPARE(seen.missing, QStringList());
        QVERIFY(seen.findings.isEmpty());
        QVERIFY(
            home.objects().find({u"v1"_s, u"Secret"_s, u"flux-system"_s, u"castello-alerts"_s}));
        QVERIFY(home.objects().findKind(u"gateway.networking.k8s.io/v1"_s, u"httproutes"_s));
    }

    void pushesNoAlertsWithoutAnAddress()
    {
        Home home(small().extras().allComponents().castle());
        QVERIFY(await(home.open()->keys->write(u"alerts"_s, Secret("hunter2"))));
        const QString said = home.deploy();
        CASTELLO_SAYS(said, u"is not a webhook URL");
        QVERIFY(!said.contains(u"hunter2") && home.universe.guests.machines().empty());
    }

    void namesAWebhookThatTheKeyStoreLacks()
    {
        DEPLOYED(home, small().allComponents().extras().castle());
        const auto site = std::make_shared<Site>(*home.open());
        const ClusterPointer cluster
            = runInVirtualTime(home.universe.scheduler, inspect(site, {})).value().value()->cluster;
        cluster->castle.components.alerts->credentials = u"alerts-new"_s;
        ObservedGitOps seen;
        seen.isConnected = true;
        QVERIFY(runInVirtualTime(home.universe.scheduler, observePlantedSecrets(cluster, &seen, {}))
                .value());
        CASTELLO_SAYS(seen.reasons.join(u'\n'), u"has no entry “alerts-new”");
    }

    void takesVersionsOver_data()
    {
        QTest::addColumn<QString>("path");
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QByteArray>("after");
        QTest::newRow("a tag that the castle did not lock")
            << kTraefik << "41.3.0"_ba << "42.0.0"_ba;
        QTest::newRow("a release's version") << kLonghorn << "1.12.1"_ba << "1.13.0"_ba;
        QTest::newRow("a chart that is rolled back")
            << u"infrastructure/tazlab/charts/notes/notes.yaml"_s << "1.0.0"_ba << "0.9.0"_ba;
        QTest::newRow("Flux itself")
            << u"clusters/tazlab/flux-system/gotk-components.yaml"_s << "v2.9.4"_ba << "v2.9.5"_ba;
    }

    void takesVersionsOver()
    {
        QFETCH(const QString, path);
        QFETCH(const QByteArray, before);
        QFETCH(const QByteArray, after);
        DEPLOYED(home, small().allComponents().extras().castle());
        home.replace(path, before, after);
        const QByteArray changed = home.inGit(path);
        QVERIFY(!home.isSettled());
        QVERIFY(
            !CastleDocument::open(home.file())->text().contains(after)); // a plan writes nothing
        CASTELLO_SAYS(
            home.deploy(), QString::fromLatin1("changed from " + before + " to " + after));
        QVERIFY(CastleDocument::open(home.file())->text().contains(after));
        QCOMPARE(home.inGit(path), changed);
        QVERIFY(Person(home.open()->infrastructure->remote.url)
                .run({u"show"_s, u"origin/main:"_s + home.castleFile})
                .contains(after));
        home.reopen();
        QVERIFY(home.isSettled());
    }

    void theCastleOverrulesGitAndKeepsTheRest()
    {
        DEPLOYED(home, small().allComponents().castle());
        home.replace(kTraefik, "41.3.0", "41.4.0");
        home.replace(kTraefik, "timeout: 15m", "timeout: 20m");
        home.castle.versions.traefik = u"41.5.0"_s;
        CASTELLO_SAYS(home.deploy(), u"(to 41.5.0); the version in the castle file is used");
        QVERIFY(home.inGit(kTraefik).contains("41.5.0") && home.inGit(kTraefik).contains("20m"));
        QVERIFY(home.isSettled());
    }

    void leavesARangeToItsPerson()
    {
        DEPLOYED(home, small().castle());
        home.replace(kLonghorn, "1.12.1", "1.12.x");
        QVERIFY(home.isSettled());
    }

    void refusesWhatLonghornCannotDo()
    {
        Castle castle = small().castle();
        castle.versions.longhorn = u"1.9.2"_s;
        DEPLOYED(home, castle);
        const auto with = [&home](const QString &version) {
            home.castle.versions.longhorn = version;
            return home.deploy();
        };
        CASTELLO_SAYS(with(u"1.12.1"_s), u"1.10.2 → 1.11.3 → 1.12.1");
        CASTELLO_SAYS(with(u"1.9.1"_s), u"cannot be downgraded");
        const auto convertBy = [&home](const QString &strategy) {
            home.objects().patch({u"apiextensions.k8s.io/v1"_s,
                                     u"CustomResourceDefinition"_s,
                                     {},
                                     u"volumes.longhorn.io"_s},
                QJsonObject {{u"spec"_s,
                    QJsonObject {{u"conversion"_s, QJsonObject {{u"strategy"_s, strategy}}}}}});
        };
        convertBy(u"Webhook"_s);
        CASTELLO_SAYS(with(u"1.10.2"_s), u"#12812");
        convertBy(u"None"_s);
        QVERIFY(!with(u"1.10.2"_s).startsWith(u"failed"));
        // The index is read again, in which that version may be new.
        const QJsonObject *index = home.objects().find({u"source.toolkit.fluxcd.io/v1"_s,
            u"HelmRepository"_s,
            u"longhorn-system"_s,
            u"longhorn"_s});
        QVERIFY(
            (*index)[u"metadata"][u"annotations"][u"reconcile.fluxcd.io/requestedAt"].isString());
    }

    void tellsWhatIsMissing()
    {
        DEPLOYED(home, small().allComponents().castle());
        home.replace(u"infrastructure/tazlab/controllers/longhorn/kustomization.yaml"_s,
            "longhorn.yaml",
            "../../../../apps/base");
        QVERIFY(home.seen().missing.contains(u"HelmRelease/longhorn-system/longhorn"));
        home.replace(u"clusters/tazlab/infrastructure.yaml"_s,
            "\n  name: infra-traefik\n",
            "\n  name: mine\n");
        QVERIFY(home.seen().missing.contains(u"Kustomization/flux-system/infra-traefik"));
        const Diagnostic finding = home.seen().findings.value(0);
        QCOMPARE(finding.rule, u"flux-dependency");
        QCOMPARE(finding.severity, Severity::Warning);
        CASTELLO_SAYS(home.deploy(), u"apps depends on infra-traefik, which was removed");
    }

    void waitsForNoFolderThatIsGone()
    {
        DEPLOYED(home, small().castle());
        home.replace(u"clusters/tazlab/apps.yaml"_s, "./apps/tazlab", "./apps/gone");
        CASTELLO_SAYS(home.deploy(), u"Flux cannot read a file");
    }

    void ownAppsOutliveAPartThatTheyDoNotNeed()
    {
        DEPLOYED(home, small().allComponents().castle());
        home.replace(u"clusters/tazlab/infrastructure.yaml"_s,
            "\n  name: infra-cert-manager-config\n",
            "\n  name: mine\n");
        const QList<ObservedKustomization> parts = home.seen().kustomizations;
        QVERIFY(std::ranges::find(parts, u"apps"_s, &ObservedKustomization::name)->isReady);
    }

    void aRepositoryOfTheFirstReleaseKeepsItsPeoplesChanges()
    {
        Home home(small().castle());
        home.pushTheFirstReleasesFiles();
        home.replace(kLonghorn, "timeout: 15m", "timeout: 20m");
        home.replace(u"clusters/tazlab/apps.yaml"_s, "retryInterval: 1m", "retryInterval: 3m");
        const QMap<QString, QByteArray> own {
            {u"apps/base/kustomization.yaml"_s, "resources: [mine.yaml]\n"},
            {u"apps/base/mine.yaml"_s,
                "{apiVersion: v1, kind: Namespace, metadata: {name: mine}}\n"},
            {u"renovate.json"_s, "{}\n"}};
        home.anna().change(own);

        const QString notes = home.deploy();
        for (const QString &reason : {u"which schema to use"_s,
                 u"Markdown"_s,
                 u"no longer prunes"_s,
                 u"every hour"_s,
                 u"10 %"_s}) {
            CASTELLO_SAYS(notes, reason);
        }
        QVERIFY2(!notes.contains(u"left unchanged") && !notes.contains(u"not overwritten")
                && !notes.contains(u"Renovate"),
            qPrintable(notes));
        for (const auto &[path, text] : own.asKeyValueRange()) {
            QCOMPARE(home.inGit(path), text);
        }
        QVERIFY(
            home.inGit(kLonghorn).contains("20m") && !home.inGit(kLonghorn).contains("jobEnabled"));
        QVERIFY(home.inGit(u"clusters/tazlab/apps.yaml"_s).contains("3m"));
        QVERIFY(home.isSettled());
        QCOMPARE(home.seen().reasons, QStringList());
    }

    /// Git merges them without a conflict, into a file with that key twice.
    void patchesOfAPersonsOwnStayAndAreWarnedOf()
    {
        Home home(small().castle());
        home.pushTheFirstReleasesFiles();
        const QString path = u"clusters/tazlab/apps.yaml"_s;
        home.replace(path, "  sourceRef:\n", "  patches: []\n  sourceRef:\n");
        const QString notes = home.deploy();
        CASTELLO_SAYS(
            notes, u"(clusters/tazlab/apps.yaml, Kustomization/flux-system/apps, spec.patches)");
        QVERIFY(!notes.contains(u"no longer prunes"));
        QCOMPARE(home.inGit(path).count("patches:"), 1);
        QVERIFY(home.inGit(path).contains("patches: []"));
        QCOMPARE(home.seen().findings.value(0).rule, u"flux-prune");
    }

    void theClustersKeyIsAsStrongAsTheOperators()
    {
        const QString strong = AgeIdentity::create(AgeKeyType::PostQuantum)->recipient().toString();
        for (const QString &flux : {u"v2.9.4"_s, u"v2.8.8"_s}) {
            Home home(small().castle());
            home.castle.versions.flux = flux;
            const auto site = home.open();
            site->operators = {strong};
            site->clusterIdentity.reset();
            const QString recipient = await(ensureClusterIdentity(site, {})).value();
            QCOMPARE(recipient.startsWith(u"age1pq1"), flux == u"v2.9.4");
        }
    }
};

QTEST_GUILESS_MAIN(TestFluxUpkeep)

} // namespace tst_fluxupkeep

#include "tst_fluxupkeep.moc"
