// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/core/castleage.h"

#include "backends/engine/core/site.h"
#include "model/plan/lifespan.h"

namespace castello {

using namespace std::chrono;

std::optional<QDateTime> bornAt(const Site &site, const Ownership &ownership)
{
    std::optional<QDateTime> oldest;
    for (const ObservedVm &vm : ownership.ours.values() + ownership.unfinished.values()) {
        const auto claim = vm.claim;
        if (claim && claim->bornAt && (!oldest || *claim->bornAt < *oldest)) {
            oldest = claim->bornAt;
        }
    }
    if (!oldest) {
        return oldest;
    }
    const duration<double> age = site.now() - *oldest;
    return wholeSeconds(system_clock::now()).addDuration(-round<seconds>(age / site.speed));
}

std::optional<QDateTime> endOfLife(const Site &site, const Ownership &ownership)
{
    const auto born = bornAt(site, ownership);
    return born ? endOfLife(site.castle, *born, site.speed) : std::nullopt;
}

} // namespace castello
