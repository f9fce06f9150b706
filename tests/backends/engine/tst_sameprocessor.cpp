// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// A processor with flags is deployed once: the next plan finds what it asked for, however the
// server writes it.
#include "model/document/castledocument.h"
#include "tests/backends/engine/castlestage.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/files.h"
#include "tests/support/shared.h"

#include <QTest>

namespace tst_sameprocessor {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

class TestSameProcessor : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void settlesAfterOneDeploy_data();
    void settlesAfterOneDeploy();
    void aUsersCastleSettles();

private:
    /// What the next deploy would do, once the first one is done.
    [[nodiscard]] static QString left(CastleStage &stage)
    {
        const auto planned = stage.plan(Plan::Purpose::Deploy);
        if (!planned || !*planned) {
            return planned ? planned->error().toString() : u"waits for ever"_s;
        }
        QStringList steps;
        for (const Step &step : (*planned)->plan.steps) {
            steps.append(step.id);
        }
        return steps.join(u'\n');
    }
    static void deploy(CastleStage &stage)
    {
        const auto done = stage.run(Plan::Purpose::Deploy);
        QVERIFY(done && *done);
        QVERIFY2((*done)->isComplete(), qPrintable((*done)->words.join(u'\n')));
    }
};

void TestSameProcessor::settlesAfterOneDeploy_data()
{
    QTest::addColumn<QString>("asked");
    QTest::addColumn<QString>("written"); ///< by somebody who saved it in Proxmox's interface
    QTest::newRow("as it was sent") << u"host,flags=+pcid;+aes"_s << u"host,flags=+pcid;+aes"_s;
    QTest::newRow("in another order") << u"host,flags=+pcid;+aes"_s << u"host,flags=+aes;+pcid"_s;
    QTest::newRow("with the type's key") << u"host,flags=+aes"_s << u"cputype=host,flags=+aes"_s;
    QTest::newRow("with the key in the castle")
        << u"cputype=host,flags=+aes"_s << u"host,flags=+aes"_s;
}

void TestSameProcessor::settlesAfterOneDeploy()
{
    QFETCH(QString, asked);
    QFETCH(QString, written);
    Castle castle = CastleBuilder().controlPlanes(1).workers(0).castle();
    castle.groups.first().proxmox.cpuType = asked;
    CastleStage stage(castle);
    deploy(stage);
    if (QTest::currentTestFailed()) {
        return;
    }
    lab::Vm &vm = stage.universe.world.vms.begin()->second;
    QCOMPARE(vm.config.value(u"cpu"_s), asked);
    QCOMPARE(left(stage), QString());
    vm.config[u"cpu"_s] = written;
    QCOMPARE(left(stage), QString());
    vm.config[u"cpu"_s] = u"host"_s; // flags are taken back to what the castle says
    QVERIFY(!left(stage).isEmpty());
}

void TestSameProcessor::aUsersCastleSettles()
{
    CASTELLO_NEED_SHARED(path, "field/small/04-cputype-with-flags.castle.yaml");
    const CastleDocument document = CastleDocument::fromText(contentOf(path));
    QVERIFY(document.castle().has_value());
    QVERIFY(document.castle()->groups.first().proxmox.cpuType.contains(u"flags="_s));
    CastleStage stage(*document.castle());
    deploy(stage);
    QCOMPARE(left(stage), QString());
}

QTEST_GUILESS_MAIN(TestSameProcessor)

} // namespace tst_sameprocessor

#include "tst_sameprocessor.moc"
