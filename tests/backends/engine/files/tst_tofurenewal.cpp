// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/export/tofu.h"
#include "tests/backends/engine/castlestage.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/files.h"

#include <QProcess>
#include <QTest>

namespace tst_tofurenewal {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

/// A castle whose deploys renew its project.
struct TofuStage : CastleStage
{
    explicit TofuStage(bool hasTofu = true)
        : CastleStage(CastleBuilder().controlPlanes(1).workers(2).withoutLonghorn().castle())
    {
        castle.gitops.infrastructure = CastleBuilder().castle().gitops.infrastructure;
        castle.gitops.infrastructure->hasTofu = hasTofu;
    }

    [[nodiscard]] bool runs(Plan::Purpose purpose = Plan::Purpose::Deploy)
    {
        const auto outcome = run(purpose).value();
        return outcome && outcome->isComplete();
    }
    [[nodiscard]] Plan next() { return plan(Plan::Purpose::Deploy).value().value().plan; }
    [[nodiscard]] QString variables()
    {
        return usualTofuFolder(*open()) + u"/castle.auto.tfvars"_s;
    }
    /// What git says in the remote.
    [[nodiscard]] QString git(const QStringList &words)
    {
        QProcess process;
        process.start(
            u"git"_s, QStringList {u"--git-dir"_s, open()->infrastructure->remote.url} + words);
        process.waitForFinished();
        return QString::fromUtf8(process.readAllStandardOutput());
    }
    [[nodiscard]] QString kept(const QString &file)
    {
        return git({u"show"_s, "main:tofu/"_L1 + file});
    }
    /// As the project describes a VM that it makes.
    void passOffAsTofus(int vmid)
    {
        QString &description = universe.world.vms.at(vmid).config[u"description"_s];
        OwnershipClaim claim = readOwnershipClaim(description).value();
        claim.configDigest = unknownConfigDigest();
        description
            = withOwnershipClaim(u"x of the castle tazlab, made by OpenTofu. The next"_s, claim);
    }
};

} // namespace

class TestTofuRenewal : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void followsTheCastleThroughItsLife()
    {
        TofuStage stage;
        QVERIFY(stage.runs());
        QVERIFY(stage.kept(u"takeover.auto.tfvars"_s).contains(u"worker-2"));
        QVERIFY(stage.kept(u"talos/secrets.sops.yaml"_s).contains(u"ENC["));
        QVERIFY(stage.next().isEmpty());

        stage.castle.groups.last().count = 3;
        QVERIFY(stage.runs());
        QCOMPARE(stage.git({u"show"_s,
                     u"--format="_s,
                     u"--name-only"_s,
                     u"main"_s,
                     u"--"_s,
                     u":!tofu/.castello"_s}),
            u"tofu/castle.auto.tfvars\ntofu/takeover.auto.tfvars\n"_s);

        QVERIFY(stage.runs(Plan::Purpose::Destroy));
        QCOMPARE(stage.kept(u"takeover.tf"_s), QString());
        QVERIFY(!stage.kept(u"machines.tf"_s).isEmpty());
    }

    void beingAskedForIsAChange()
    {
        TofuStage stage(false);
        QVERIFY(stage.runs());
        QVERIFY(!QFile::exists(stage.variables()));
        stage.castle.gitops.infrastructure->hasTofu = true;
        QVERIFY(stage.next().hasChanges());
        QVERIFY(stage.runs());
        QVERIFY(stage.next().isEmpty());
    }

    void variablesThatSomebodyChangedStayAndAreToldOf()
    {
        TofuStage stage;
        QVERIFY(stage.runs());
        const QByteArray edited = readIfThere(stage.variables()).value().replace("8GiB", "16GiB");
        QVERIFY(writeFile(stage.variables(), edited));
        QCOMPARE(
            stage.next()
                .noteTexts()
                .filter(
                    u"groups.worker.memory is 16GiB in the OpenTofu file and 8GiB in the castle"_s)
                .size(),
            1);
        stage.castle.groups.last().count = 3;
        QVERIFY(stage.runs());
        QCOMPARE(readIfThere(stage.variables()).value(), edited);
        QVERIFY(!stage.kept(u"castle.auto.tfvars"_s).contains(u"16GiB"));
        QVERIFY(stage.next().isEmpty());
    }

    void aMachineOfTofuIsOursAndIsNamed()
    {
        TofuStage stage(false);
        QVERIFY(stage.runs());
        stage.passOffAsTofus(421);
        QVERIFY(stage.next().isEmpty());

        stage.castle.cluster.sysctls.insert(u"vm.swappiness"_s, u"1"_s);
        QCOMPARE(stage.next().summary().change, 3);
        QCOMPARE(stage.next().noteTexts().filter(u"OpenTofu created worker-2;"_s).size(), 1);

        stage.castle.groups.last().count = 1;
        QCOMPARE(stage.next()
                     .noteTexts()
                     .filter(u"OpenTofu created and that are not in the castle: worker-2."_s)
                     .size(),
            1);
    }

    // Quotes and the order of keys are no change to Talos.
    void aConfigInOtherWordsIsTheSame()
    {
        TofuStage stage(false);
        QVERIFY(stage.runs());
        Secret &text = stage.universe.guests.machine(420)->disk().config->text;
        text = Secret(text.reveal().toByteArray().replace("type: worker", "type: 'worker'"));
        QVERIFY(stage.next().isEmpty());
    }
};

QTEST_GUILESS_MAIN(TestTofuRenewal)

} // namespace tst_tofurenewal

#include "tst_tofurenewal.moc"
