// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

#include <optional>

namespace castello {

/// What a suggested command needs so that it addresses the cluster that the suggestion is about.
struct CommandScope
{
    QString file {}; ///< the castle file; empty = it is not saved
    QString provider {}; ///< the value of `--provider`; may be empty
    QString keys {}; ///< the value of `--keys`; may be empty

    friend bool operator==(const CommandScope &, const CommandScope &) = default;
};

/// The commands that Castello suggests for a cluster. Texts never spell them out, because a text
/// does not know the target. Each has a row in remedy.cpp.
enum class Suggestion {
    AddImage,
    Adopt,
    AttachVolume,
    Backup,
    Backups,
    Deploy,
    DeployKey,
    Destroy,
    DestroyWithoutData,
    Events,
    FluxDoctor,
    FluxReconcile,
    FluxResume,
    Health,
    HealthOfAll,
    Kubeconfig,
    ListVolumes,
    Logs,
    NewClusterIdentity,
    OutOfService,
    Plan,
    PreviousLogs,
    Recover,
    RecoverFromSnapshot,
    RenewCertificate,
    ResolveConflicts,
    Restart,
    Restore,
    Scale,
    Status,
    Top,
    TopOfAll,
    Uncordon,
    Upkeep,
    Count, ///< not a command
};

struct SuggestedCommand
{
    Suggestion kind = Suggestion::Health;
    CommandScope scope {};
    /// The positional arguments after the file. A missing one appears as a placeholder: `MACHINE`.
    QStringList arguments {};

    /// The words after `castello`.
    [[nodiscard]] QStringList words() const;
    /// The whole command, quoted for a POSIX shell.
    [[nodiscard]] QString toString() const;

    friend bool operator==(const SuggestedCommand &, const SuggestedCommand &) = default;
};

/// What the user can do about a problem.
struct Remedy
{
    Remedy() = default;
    Remedy(QString advice, std::optional<SuggestedCommand> suggested = {});

    QString text; ///< translated; before a command it has no full stop
    std::optional<SuggestedCommand> command;

    /// The text, followed by the command.
    [[nodiscard]] QString toString() const;
    /// The sentence about the problem, followed by toString().
    [[nodiscard]] QString after(const QString &problem) const;

    friend bool operator==(const Remedy &, const Remedy &) = default;
};

/// Information that is not an error, with its remedy if it has one.
struct Note
{
    Note() = default;
    Note(QString information, Remedy advice = {});

    QString text; ///< translated
    Remedy remedy;

    [[nodiscard]] QString toString() const { return remedy.after(text); }

    friend bool operator==(const Note &, const Note &) = default;
};

} // namespace castello
