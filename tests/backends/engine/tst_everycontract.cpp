// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// A castle's whole life with the machine configs of each Talos version.
#include "model/generate/talos/taloscontract.h"
#include "tests/backends/engine/castlestage.h"
#include "tests/support/castlebuilder.h"

#include <QTest>

namespace tst_everycontract {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

class TestEveryContract : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void livesAndDies_data();
    void livesAndDies();
};

void TestEveryContract::livesAndDies_data()
{
    QTest::addColumn<QString>("contract");
    for (const QString &contract : TalosContract::supportedNames()) {
        QTest::newRow(qPrintable(contract)) << contract;
    }
}

void TestEveryContract::livesAndDies()
{
    QFETCH(QString, contract);
    Castle castle = CastleBuilder().castle();
    castle.versions.contract = contract;
    castle.versions.talos = contract + u".1"_s;
    castle.versions.kubernetes = u"v1.32.0"_s; // the only one that all of them run
    CastleStage stage(castle);
    const auto deployed = stage.run(Plan::Purpose::Deploy);
    QVERIFY(deployed && *deployed);
    QVERIFY2((*deployed)->isComplete(), qPrintable((*deployed)->words.join(u'\n')));

    const auto again = stage.plan(Plan::Purpose::Deploy);
    QVERIFY(again && *again);
    QVERIFY((*again)->plan.steps.isEmpty());

    stage.castle.groups[1].count = 4;
    const auto grown = stage.run(Plan::Purpose::Deploy);
    QVERIFY(grown && *grown && (*grown)->isComplete());

    const auto destroyed = stage.run(Plan::Purpose::Destroy);
    QVERIFY(destroyed && *destroyed && (*destroyed)->isComplete());
    QVERIFY(stage.universe.world.vms.empty());
}

QTEST_GUILESS_MAIN(TestEveryContract)

} // namespace tst_everycontract

#include "tst_everycontract.moc"
