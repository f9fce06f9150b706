// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/model/plan/worldbuilder.h"

#include <QTest>

namespace tst_observed {

using namespace castello;
using namespace castello::test;

class TestObserved : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void claimSurvivesWritingAndReading();
    void claimIsTheLastLineAndTextBeforeItStays_data();
    void claimIsTheLastLineAndTextBeforeItStays();
    void refusesWhatIsNoClaim_data();
    void refusesWhatIsNoClaim();
    void tagIsLowerCase();
};

namespace {
OwnershipClaim claim()
{
    const Castle castle = makeCastle();
    return claimFor(castle, machinesOf(castle).first());
}
} // namespace

void TestObserved::claimSurvivesWritingAndReading()
{
    const QString line = writeOwnershipClaim(claim());
    QVERIFY(!line.contains(u'\n'));
    QVERIFY(line.startsWith(u"{\"castello\":{"_s));
    QCOMPARE(readOwnershipClaim(line), claim());
    OwnershipClaim fresh = claim();
    fresh.configDigest.clear();
    QCOMPARE(readOwnershipClaim(writeOwnershipClaim(fresh)), fresh);
    fresh.lease = Lease {QUuid::createUuid(),
        u"anna@workshop"_s,
        QDateTime::fromSecsSinceEpoch(1'795'368'000, QTimeZone::UTC),
        QDateTime::fromSecsSinceEpoch(1'795'371'600, QTimeZone::UTC)};
    fresh.bornAt = fresh.lease->since;
    QCOMPARE(readOwnershipClaim(writeOwnershipClaim(fresh)), fresh);
}

void TestObserved::claimIsTheLastLineAndTextBeforeItStays_data()
{
    QTest::addColumn<QString>("before");
    QTest::addColumn<QString>("expected");
    const QString line = writeOwnershipClaim(claim());
    OwnershipClaim older = claim();
    older.configDigest.clear();
    const QString olderLine = writeOwnershipClaim(older);
    QTest::newRow("nothing") << u""_s << line;
    QTest::newRow("a person's text")
        << u"Mine, please keep.\n\nMore"_s << u"Mine, please keep.\n\nMore\n"_s + line;
    QTest::newRow("an older claim") << olderLine << line;
    QTest::newRow("an older claim with Proxmox VE's newline") << olderLine + u'\n' << line;
    QTest::newRow("text and an older claim") << u"Mine\n"_s + olderLine << u"Mine\n"_s + line;
    QTest::newRow("text below an older claim") << olderLine + u"\nMine"_s << u"Mine\n"_s + line;
}

void TestObserved::claimIsTheLastLineAndTextBeforeItStays()
{
    QFETCH(QString, before);
    const QString written = withOwnershipClaim(before, claim());
    QTEST(written, "expected");
    QCOMPARE(readOwnershipClaim(written), claim());
    QCOMPARE(withOwnershipClaim(written, claim()), written);
}

void TestObserved::refusesWhatIsNoClaim_data()
{
    QTest::addColumn<QString>("description");
    const QString good = writeOwnershipClaim(claim());
    const auto changed = [&good](const QString &what, const QString &with) {
        QString text = good;
        text.replace(what, with);
        return text;
    };
    const QString castle = claim().castle.toString(QUuid::WithoutBraces);
    QTest::newRow("nothing") << u""_s;
    QTest::newRow("prose") << u"a VM"_s;
    QTest::newRow("text on the same line") << good + u" and then some"_s;
    QTest::newRow("torn") << good.chopped(1);
    QTest::newRow("another key beside ours")
        << changed(u"{\"castello\""_s, u"{\"a\":1,\"castello\""_s);
    QTest::newRow("an unknown field") << changed(u"\"castle\""_s, u"\"a\":1,\"castle\""_s);
    QTest::newRow("a field too few") << changed(u"\"name\":\"tazlab\""_s, u"\"nam\":\"tazlab\""_s);
    QTest::newRow("a UUID in braces") << changed(castle, u'{' + castle + u'}');
    QTest::newRow("a UUID in upper case") << changed(castle, castle.toUpper());
    QTest::newRow("no UUID") << changed(castle, u"mine"_s);
    QTest::newRow("a name with an escape sequence") << changed(u"tazlab"_s, u"\\u001b[31m"_s);
    QTest::newRow("a name with a path") << changed(u"controlplane-1"_s, u"../x"_s);
    QTest::newRow("a digest that is none") << changed(QString(64, u'a'), u"abc"_s);
    QTest::newRow("a birth that is none")
        << changed(u"\"machine\""_s, u"\"born\":\"once\",\"machine\""_s);
    QTest::newRow("a lease that is none")
        << changed(u"\"machine\""_s, u"\"lease\":{\"who\":\"me\"},\"machine\""_s);
    QTest::newRow("a digest that is no text") << changed(u'"' + QString(64, u'a') + u'"', u"7"_s);
}

void TestObserved::refusesWhatIsNoClaim()
{
    QFETCH(QString, description);
    QVERIFY(!readOwnershipClaim(description));
}

void TestObserved::tagIsLowerCase()
{
    QCOMPARE(ownershipTag(kCastleId), u"castello-0b5c7a10"_s);
}

QTEST_GUILESS_MAIN(TestObserved)

} // namespace tst_observed

#include "tst_observed.moc"
