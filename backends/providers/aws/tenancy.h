// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/aws/api/client.h"
#include "backends/providers/aws/api/resources.h"
#include "backends/providers/provider.h"

namespace castello::aws {

/// One castle in one region of one account.
struct Tenancy
{
    Client client;
    Castle castle; ///< a replica
    std::shared_ptr<const Clock> clock;

    [[nodiscard]] QString provider() const { return castle.providers.firstKey(); }

    /// What says of a thing that it is the castle's, and `Name` for people.
    [[nodiscard]] Tags tagsFor(const QString &name) const;
    [[nodiscard]] bool owns(const Tags &tags) const;
    /// Everything of the castle.
    [[nodiscard]] Selection own() const;
    /// The same, also under another name: a castle that was renamed must not be made again.
    [[nodiscard]] Selection ownById() const;

    /// Unique in account and region, of 27 characters at most.
    [[nodiscard]] QString balancerName() const;
};

using TenancyPointer = std::shared_ptr<const Tenancy>;

/// A step while it is carried out.
struct Work
{
    TenancyPointer at;
    StepNotes *notes = nullptr;
    std::stop_token stop;
};

/// Noted before each change: what it made may not be listed yet when the next run looks.
inline constexpr QLatin1StringView kAskedFact {"asked"};

/// What a step does next.
struct Move
{
    QString awaited; ///< a translated phrase, “waiting for the VPC”; empty = the step is done
    std::function<Async<void>()> make {}; ///< none = it comes by itself
};

/// Looks and makes the next move until there is none. AWS lists what is new only after a while, so
/// a move that was made, or may have been, is waited for before it is made again.
/// Errors: those of `look` and of the moves that do not pass, or not in time.
[[nodiscard]] Async<void> converge(Work work, std::function<Async<Move>()> look);

/// For a move whose result is looked for.
template <class T>
[[nodiscard]] Async<void> withoutResult(Async<T> call)
{
    CASTELLO_CO_CHECK(std::move(call));
    co_return {};
}

} // namespace castello::aws
