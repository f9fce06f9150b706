// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/talos/taloscontract.h"

#include <QTest>

namespace tst_taloscontract {

using namespace castello;
using namespace Qt::StringLiterals;

class TestTalosContract : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void namesThoseThatExist();
    void isUnderstoodByLaterReleases_data();
    void isUnderstoodByLaterReleases();
};

void TestTalosContract::namesThoseThatExist()
{
    QCOMPARE(TalosContract::find(u"v1.13")->name(), u"v1.13"_s);
    const auto unknown = TalosContract::find(u"1.13");
    QVERIFY(!unknown);
    QCOMPARE(unknown.error().code, ErrorCode::InvalidInput);
    for (const QString &name : TalosContract::supportedNames()) {
        QVERIFY(unknown.error().message.contains(name));
        QVERIFY(TalosContract::find(name));
    }
}

void TestTalosContract::isUnderstoodByLaterReleases_data()
{
    QTest::addColumn<QString>("version");
    QTest::addColumn<bool>("isUnderstood");
    QTest::newRow("a patch release of its minor version") << u"v1.13.9"_s << true;
    QTest::newRow("an older Talos") << u"v1.12.4"_s << false;
    QTest::newRow("a later Talos, not yet released") << u"v1.14.0-rc.1"_s << true;
    QTest::newRow("no version") << u"latest"_s << false;
    QTest::newRow("a version without v") << u"1.13.9"_s << false;
}

void TestTalosContract::isUnderstoodByLaterReleases()
{
    QFETCH(QString, version);
    const auto contract = TalosContract::find(u"v1.13");
    QVERIFY(contract);
    QTEST(contract->isUnderstoodBy(version), "isUnderstood");
}

QTEST_GUILESS_MAIN(TestTalosContract)

} // namespace tst_taloscontract

#include "tst_taloscontract.moc"
