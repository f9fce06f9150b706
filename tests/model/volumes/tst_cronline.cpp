// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0

#include "model/volumes/cronline.h"

#include <QTest>

namespace tst_cronline {

using namespace castello;
using namespace Qt::StringLiterals;

class TestCronLine : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void findsTheNextTime_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("next"); // after Monday, 5 January 2026, 03:00 UTC
        QTest::newRow("daily") << u"0 3 * * *"_s << u"2026-01-06T03:00:00Z"_s;
        QTest::newRow("a step") << u"*/20 * * * *"_s << u"2026-01-05T03:20:00Z"_s;
        QTest::newRow("a start with a step") << u"0 1/6 * * *"_s << u"2026-01-05T07:00:00Z"_s;
        QTest::newRow("a list and a range") << u"5,10 8-9 * * *"_s << u"2026-01-05T08:05:00Z"_s;
        QTest::newRow("Sunday") << u"0 0 * * 0"_s << u"2026-01-11T00:00:00Z"_s;
        QTest::newRow("a day or a weekday") << u"0 0 7 * 5"_s << u"2026-01-07T00:00:00Z"_s;
        QTest::newRow("a leap day") << u"0 0 29 2 *"_s << u"2028-02-29T00:00:00Z"_s;
        QTest::newRow("never") << u"0 0 31 2 *"_s << QString();
    }

    void findsTheNextTime()
    {
        QFETCH(const QString, line);
        QFETCH(const QString, next);
        const QDateTime now = QDateTime::fromString(u"2026-01-05T04:00:00+01:00"_s, Qt::ISODate);
        QCOMPARE(CronLine::parse(line).value().next(now).toString(Qt::ISODate), next);
    }

    void refusesOtherTexts()
    {
        for (const QString &line :
            u"|@daily|* * * *|60 * * * *|* * 0 * *|5-3 * * * *|*/0 * * * *|* * * JAN *"_s.split(
                u'|')) {
            QVERIFY2(!CronLine::parse(line), qPrintable(line));
        }
    }
};

QTEST_GUILESS_MAIN(TestCronLine)

} // namespace tst_cronline

#include "tst_cronline.moc"
