// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/delayed.h"
#include "backends/lab/guests/flux/gitsource.h"
#include "backends/lab/guests/objects/objectstore.h"

namespace castello::lab {

/// Looks at Git repositories each minute and when it is asked to; every other source is there at
/// once. Source: Flux source-controller 1.9, its conditions and their reasons.
class SourceController
{
public:
    /// `house`: the only hosts that are reached; nothing = all are.
    void tick(ObjectStore &objects,
        const GitSource *git,
        const std::optional<QStringList> &house,
        Scheduler::Time now);
    [[nodiscard]] Timers timers() const;

private:
    struct Look
    {
        QString request; ///< that it answers
        qint64 generation = 0;
        Scheduler::Time next {};
    };
    QMap<ObjectKey, Look> m_looks;
};

} // namespace castello::lab
