// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/plan.h"
#include "model/plan/trouble.h"

#include <optional>

namespace castello {

/// What a running step may say and remember.
class StepNotes
{
public:
    StepNotes() = default;
    StepNotes(const StepNotes &) = delete;
    StepNotes &operator=(const StepNotes &) = delete;
    virtual ~StepNotes() = default;

    /// Names the condition that the step waits for now, translated.
    virtual void report(const QString &condition) = 0;
    /// Passes on what somebody else's log says, line by line; the last one is what the step waits
    /// for now. Precondition: not empty.
    virtual void relay(const QStringList &lines) = 0;
    /// What the layer below says now. While that gets on, the step is given more time.
    virtual void explain(const QList<Trouble> &) { }
    /// Says what a person should know although the step goes on; it is told at the end once more.
    virtual void warn(const QString &warning) = 0;
    /// Journals a fact (the id of a task) and returns when it is on the disk. Never a secret.
    [[nodiscard]] virtual Result<void> record(const QString &key, const QString &value) = 0;
    /// What this step recorded in an earlier run of the same castle that did not end.
    [[nodiscard]] virtual std::optional<QString> recorded(const QString &key) const = 0;
};

/// Something that a step remembered and that no later success made obsolete.
struct JournalFact
{
    StepId step;
    QString key;
    QString value;
    friend bool operator==(const JournalFact &, const JournalFact &) = default;
};

} // namespace castello
