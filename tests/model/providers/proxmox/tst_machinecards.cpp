// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/providers/proxmox/machinecards.h"

#include <QTest>

namespace tst_machinecards {

using namespace castello;
using namespace Qt::StringLiterals;

class TestMachineCards : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void matches_data();
    void matches();
};

namespace {

const QUuid kMachine(u"6f1b0c52-3f5e-5a53-9d0a-0f3c1f2b4a01"_s);

/// `0` to `3`: cards that the machine may be given; `x`: one that Proxmox made up; `-`: none.
QList<MacAddress> cards(const QString &text)
{
    QList<MacAddress> list;
    for (const QChar c : text) {
        list.append(c == u'-' ? MacAddress()
                : c == u'x'   ? MacAddress::parse(u"BC:24:11:00:00:01").value()
                              : MacAddress::derive(kMachine, c.digitValue() * 1000));
    }
    return list;
}

} // namespace

void TestMachineCards::matches_data()
{
    QTest::addColumn<QString>("asked");
    QTest::addColumn<QString>("found");
    QTest::addColumn<CardMatch>("match");
    const auto row
        = [](const char *name, const QString &asked, const QString &found, const CardMatch &match) {
              QTest::newRow(name) << asked << found << match;
          };
    row("as asked", u"012"_s, u"012"_s, {{0, 1, 2}, {}, {}});
    row("one more", u"01"_s, u"0"_s, {{0, 1}, {1}, {}});
    row("one between two", u"012"_s, u"02"_s, {{0, 2, 1}, {2}, {}});
    row("one less, in the middle", u"02"_s, u"012"_s, {{0, 2}, {}, {1}});
    row("a person's own card stays", u"01"_s, u"0x"_s, {{0, 2}, {2}, {}});
    row("a person's own card is no drift", u"0"_s, u"0x"_s, {{0}, {}, {}});
    row("the first one is another", u"0"_s, u"x"_s, {{0}, {0}, {}});
    row("the place of a surplus one", u"02"_s, u"01"_s, {{0, 1}, {1}, {}});
    row("a gap", u"01"_s, u"0-1"_s, {{0, 2}, {}, {}});
    row("in the wrong places", u"01"_s, u"10"_s, {{0, 1}, {0, 1}, {}});
}

void TestMachineCards::matches()
{
    QFETCH(QString, asked);
    QFETCH(QString, found);
    QFETCH(CardMatch, match);
    const CardMatch result = matchCards(kMachine, cards(asked), cards(found));
    QCOMPARE(result.places, match.places);
    QCOMPARE(result.missing, match.missing);
    QCOMPARE(result.surplus, match.surplus);
}

QTEST_GUILESS_MAIN(TestMachineCards)

} // namespace tst_machinecards

#include "tst_machinecards.moc"
