// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/async/gate.h"
#include "tests/support/await.h"
#include "tests/support/timeouts.h"

#include <QCoreApplication>
#include <QTest>

#include <vector>

namespace tst_gate {

using namespace castello;

namespace {

/// Somebody who comes, and what became of it.
struct Guest
{
    std::stop_source patience;
    std::optional<Result<Gate::Place>> place;

    [[nodiscard]] bool isInside() const { return place && place->has_value(); }
    void leave() { place.reset(); }
};

QCoro::Task<> come(Gate gate, Guest *guest)
{
    guest->place.emplace(co_await gate.enter(guest->patience.get_token()));
}

/// Who is inside, by number.
QList<int> insideOf(const std::vector<Guest> &guests)
{
    QCoreApplication::processEvents();
    QList<int> inside;
    for (size_t i = 0; i < guests.size(); ++i) {
        if (guests[i].isInside()) {
            inside.append(int(i));
        }
    }
    return inside;
}

} // namespace

class TestGate : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void letsInAsManyAsItHasPlaces();
    void whoIsTiredGoesAtOnce();
    void whoWasLetInTooLateGivesThePlaceOn();
};

void TestGate::letsInAsManyAsItHasPlaces()
{
    const Gate gate(2);
    std::vector<Guest> guests(5);
    for (Guest &guest : guests) {
        come(gate, &guest);
    }
    QCOMPARE(insideOf(guests), (QList<int> {0, 1}));
    guests[1].leave();
    QCOMPARE(insideOf(guests), (QList<int> {0, 2})); // first come, first served
    guests[0].leave();
    guests[2].leave();
    QCOMPARE(insideOf(guests), (QList<int> {3, 4}));
    guests[3].leave();
    guests[4].leave();
    Guest late;
    come(gate, &late);
    QVERIFY(late.isInside()); // without waiting
}

void TestGate::whoIsTiredGoesAtOnce()
{
    const Gate gate(1);
    std::vector<Guest> guests(3);
    for (Guest &guest : guests) {
        come(gate, &guest);
    }
    guests[1].patience.request_stop();
    QCOMPARE(insideOf(guests), (QList<int> {0}));
    QVERIFY(guests[1].place.has_value());
    QCOMPARE(test::codeOf(*guests[1].place), ErrorCode::Cancelled);
    guests[0].leave();
    QCOMPARE(insideOf(guests), (QList<int> {2}));
}

void TestGate::whoWasLetInTooLateGivesThePlaceOn()
{
    const Gate gate(1);
    std::vector<Guest> guests(3);
    for (Guest &guest : guests) {
        come(gate, &guest);
    }
    guests[0].leave(); // the place is the second one's, who has not heard of it yet
    guests[1].patience.request_stop();
    QTRY_COMPARE(insideOf(guests), (QList<int> {2}));
    QCOMPARE(test::codeOf(*guests[1].place), ErrorCode::Cancelled);
}

QTEST_GUILESS_MAIN(TestGate)

} // namespace tst_gate

#include "tst_gate.moc"
