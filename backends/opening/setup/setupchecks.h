// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/opening/opensite.h"

#include <functional>

namespace castello {

/// The checks of the set-up checklist: what a deploy to a real target needs.

enum class SetupTopic {
    CastleFile,
    KeyStore,
    Provider,
    Image,
    Addresses,
    AgeKey,
    Git,
    DeployKey,
    Secrets,
    Publishing
};

/// From good to bad. A warning does not stop a deploy.
enum class SetupState { Ready, Warning, Unchecked, ToDo, Failed };

/// What the user can do about a row. The comments name SetupRow::argument.
enum class SetupFix {
    SaveCastle,
    ShowProblems,
    ReplaceExamples,
    UsePassphraseFile,
    Connect, ///< the provider's key
    UploadImage,
    EditItem, ///< a path in the castle
    CreateAgeKey,
    ImportAgeKey,
    AddOperator, ///< the user's recipient
    BackUpAgeKey,
    CreateClusterKey,
    EditRepository, ///< `workloads` or `infrastructure`
    TrustServer, ///< the same
    CreateDeployKey,
    CopyPublicKey, ///< the key
    EnterSecret, ///< the entry
    WriteSiteFiles, ///< the application's name
    CheckAgain,
};

/// It never holds a secret.
struct SetupRow
{
    QString label; ///< translated, or a name
    SetupState state = SetupState::Unchecked;
    QString text {}; ///< translated
    QList<SetupFix> fixes {}; ///< the most useful one first
    QString argument {};
    friend bool operator==(const SetupRow &, const SetupRow &) = default;
};

struct SetupCheck
{
    SetupTopic topic = SetupTopic::Provider;
    QList<SetupRow> rows {}; ///< none = not checked yet
    bool isOutdated = false; ///< the rows are those of the last check, and a new one runs

    /// That of its worst row.
    [[nodiscard]] SetupState state() const;
    /// Whether it counts in the progress.
    [[nodiscard]] bool isStep() const { return topic != SetupTopic::Publishing; }
    /// Publishing is a list of reminders, which no deploy waits for.
    [[nodiscard]] bool isReady() const
    {
        return topic == SetupTopic::Publishing || state() <= SetupState::Warning;
    }
    friend bool operator==(const SetupCheck &, const SetupCheck &) = default;
};

/// The topics that apply to the castle, without CastleFile, which the window checks.
[[nodiscard]] QList<SetupTopic> setupTopicsOf(const Castle &castle);

/// Reports each topic when its check ends. It changes nothing on a server or beside the castle.
/// Credentials that were never used are tried only if `request.logins` can ask the user. Errors: as
/// openRealFiles; Cancelled.
[[nodiscard]] Async<void> checkSetup(
    SiteRequest request, std::function<void(const SetupCheck &)> report, std::stop_token stop);

} // namespace castello
