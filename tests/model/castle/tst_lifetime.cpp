// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/castle/lifetime.h"
#include "model/plan/lifespan.h"

#include <QTest>

namespace tst_lifetime {

using namespace castello;
using namespace Qt::StringLiterals;

class TestLifetime : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void reads_data();
    void reads();
    void refuses_data();
    void refuses();
    void endsWhereTimeGoesFaster();
};

void TestLifetime::reads_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<int>("minutes");
    QTest::addColumn<QString>("canonical");
    QTest::newRow("minutes") << u"90m"_s << 90 << u"90m"_s;
    QTest::newRow("minutes that make whole hours") << u"120m"_s << 120 << u"2h"_s;
    QTest::newRow("hours") << u"12h"_s << 720 << u"12h"_s;
    QTest::newRow("hours that make whole days") << u"48h"_s << 2880 << u"2d"_s;
    QTest::newRow("days") << u"7d"_s << 10080 << u"7d"_s;
}

void TestLifetime::reads()
{
    QFETCH(QString, text);
    const auto lifetime = Lifetime::parse(text);
    QVERIFY(lifetime.has_value());
    QTEST(int(lifetime->length.count()), "minutes");
    QTEST(lifetime->toString(), "canonical");
}

void TestLifetime::refuses_data()
{
    QTest::addColumn<QString>("text");
    for (const QString &text :
        {u""_s, u"h"_s, u"12"_s, u"0h"_s, u"-3h"_s, u"1.5h"_s, u"3 weeks"_s, u"9999999d"_s}) {
        QTest::newRow(qPrintable(u"“%1”"_s.arg(text))) << text;
    }
}

void TestLifetime::refuses()
{
    QFETCH(QString, text);
    const auto lifetime = Lifetime::parse(text);
    QVERIFY(!lifetime.has_value());
    QVERIFY(lifetime.error().message.contains(u"12h"_s));
}

void TestLifetime::endsWhereTimeGoesFaster()
{
    const QDateTime born = QDateTime::fromSecsSinceEpoch(1'795'368'000, QTimeZone::UTC);
    Castle castle;
    QVERIFY(!endOfLife(castle, born, 1));
    castle.lifetime = Lifetime {std::chrono::hours(2)};
    QCOMPARE(endOfLife(castle, born, 1), born.addSecs(7200));
    QCOMPARE(endOfLife(castle, born, 20), born.addSecs(360));
}

QTEST_APPLESS_MAIN(TestLifetime)

} // namespace tst_lifetime

#include "tst_lifetime.moc"
