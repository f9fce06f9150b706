// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/error.h"
#include "model/plan/plan.h"
#include "model/plan/trouble.h"

namespace castello {

/// What most likely is behind a step that failed, and what to do about it; both translated.
struct Diagnosis
{
    QString cause;
    Remedy remedy;
    friend bool operator==(const Diagnosis &, const Diagnosis &) = default;
};

/// One trouble: which steps meet it, in which words it shows, and what it comes from.
struct FailureSignature
{
    QList<StepKind> steps; ///< empty = any
    /// A regular expression over the other side's words; empty = the step took too long, whatever
    /// was said.
    const char *words;
    const char *cause; ///< to be translated in the context `castello::Diagnosis`, as the remedy
    const char *remedy;
    std::optional<Suggestion> command {};
};

/// Compares a failure with the signatures of troubles that others ran into: what the other side
/// said, and what the step waited for. When none fits, the cause is told to be unknown; nothing is
/// added to a failure whose own message says what to do.
/// Sources: issue threads of Talos, Proxmox providers and Longhorn, named in diagnosis.cpp.
[[nodiscard]] std::optional<Diagnosis> diagnose(
    const Step &step, const Error &error, const CommandScope &scope = {});

/// The same for what does not run in a living castle: a service, a container, an object of Flux.
/// Nothing when no signature fits. The caller sets the scope of the suggested command.
[[nodiscard]] std::optional<Diagnosis> diagnose(const Trouble &trouble);

/// Where Talos's own words begin in the condition of a wait.
inline constexpr QLatin1StringView kTalosWords {"[Talos: "};

/// The condition of a wait with what Talos itself still misses, by its own names: `… [Talos: time,
/// services]`, where `diagnose` finds them again.
[[nodiscard]] QString withTalosWords(const QString &condition, const QStringList &unmetConditions);

} // namespace castello
