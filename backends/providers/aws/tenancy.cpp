// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/tenancy.h"

#include "backends/providers/aws/claimtags.h"
#include "model/castle/machine.h"

namespace castello::aws {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto kPause = 4s;
constexpr auto kPatienceWhenDone = 3min; ///< Source: EC2 developer guide, "Eventual consistency"
constexpr auto kPatienceWhenLost = 45s;
constexpr auto kLongestTrouble = 4min;

QString idText(const Castle &castle)
{
    return castleIdOrRehearsalId(castle).toString(QUuid::WithoutBraces);
}

bool passes(const Error &error)
{
    const Cause cause = causeOf(error);
    return error.code == ErrorCode::Unreachable || error.code == ErrorCode::Timeout
        || error.code == ErrorCode::UnknownOutcome || cause == Cause::Unknown
        || cause == Cause::InUse || cause == Cause::WrongState || cause == Cause::Exists
        || cause == Cause::TokenReused;
}

} // namespace

Tags Tenancy::tagsFor(const QString &name) const
{
    return {{kCastleTag, idText(castle)}, {kCastleNameTag, castle.name}, {u"Name"_s, name}};
}

bool Tenancy::owns(const Tags &tags) const
{
    return tags.value(kCastleTag) == idText(castle) && tags.value(kCastleNameTag) == castle.name;
}

Selection Tenancy::own() const
{
    return ownById().where("tag:"_L1 + kCastleNameTag, {castle.name});
}

Selection Tenancy::ownById() const
{
    return Selection::tagged(kCastleTag, idText(castle));
}

QString Tenancy::balancerName() const
{
    QString name = castle.name.left(18) + u'-' + idText(castle).left(8);
    return name.startsWith(u"internal-") ? name.replace(0, 1, u'c') : name; // AWS keeps that
}

Async<void> converge(Work work, std::function<Async<Move>()> look)
{
    const Clock &clock = *work.at->clock;
    QHash<QString, std::chrono::system_clock::time_point> notBefore; // by what is awaited
    auto lastGood = clock.now();
    for (;;) {
        const Result<Move> move = co_await look();
        Result<void> outcome = move.transform([](const Move &) { });
        if (move && move->awaited.isEmpty()) {
            co_return {};
        }
        if (move) {
            work.notes->report(move->awaited);
        }
        if (move && move->make && clock.now() >= notBefore.value(move->awaited)) {
            outcome = work.notes->record(kAskedFact, {});
            if (outcome) {
                outcome = co_await move->make();
            }
            if (outcome || outcome.error().code == ErrorCode::UnknownOutcome) {
                notBefore.insert(
                    move->awaited, clock.now() + (outcome ? kPatienceWhenDone : kPatienceWhenLost));
            }
        }
        if (outcome) {
            lastGood = clock.now();
        } else if (!passes(outcome.error()) || clock.now() > lastGood + kLongestTrouble) {
            co_return outcome;
        }
        CASTELLO_CO_CHECK(clock.sleepFor(kPause, work.stop));
    }
}

} // namespace castello::aws
