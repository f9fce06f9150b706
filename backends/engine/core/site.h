// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/clock.h"
#include "backends/engine/core/clusteraccess.h"
#include "backends/engine/core/machinenetwork.h"
#include "backends/engine/core/sitepointer.h"
#include "backends/flux/fluxreleases.h"
#include "backends/git/gitcopy.h"
#include "backends/git/worktree.h"
#include "backends/http/addressmap.h"
#include "backends/imagefactory/imagefactory.h"
#include "backends/providers/provider.h"
#include "backends/secrets/keystores/keystore.h"
#include "model/castle/secretreferences.h"
#include "model/generate/talos/taloscontract.h"
#include "model/generate/talos/talossettings.h"
#include "model/generate/tofu/tofuproject.h"
#include "model/plan/filechange.h"

#include <chrono>
#include <functional>
#include <memory>

namespace castello {

/// The same time in UTC, without its fractions.
[[nodiscard]] QDateTime wholeSeconds(std::chrono::system_clock::time_point time);

/// The secrets of a castle, once they were opened: whoever opened them need not again.
struct OpenedSecrets
{
    std::optional<ClusterAccess> access;
    RegistryLogins logins; ///< see loadMachineSecrets
    PatchSecrets ofPatches; ///< the same
};

/// One cluster of a castle and the means to reach it, as `backends/opening` supplies them. It is
/// constant, except for the secrets, which are decrypted on first use. Used from one thread.
struct Site
{
    Castle castle;
    QUuid castleId;
    std::optional<TalosContract> contract; ///< always set
    /// In which the castle differs from its file: see withVersionsOfGit in flux/workloads.h.
    QList<VersionChange> takenVersions;
    QList<MachineId> migrations; ///< as ObservedWorld::migrations

    std::optional<ConflictSide> conflictWinner; ///< as Plan::conflictWinner
    CommandScope scope; ///< of the commands that errors and notes suggest
    /// The generated files with placeholders for secrets, recorded after a deploy; may be empty.
    std::function<QList<GeneratedFile>()> preview;

    double speed = 1; ///< of `clock`, as a multiple of real time
    std::chrono::seconds leastStepTimeout {0}; ///< raises the shorter deadlines of steps
    int parallelSteps = 100; ///< most steps only wait, and poll a machine every few seconds

    QStringList operators; ///< the age recipients that files are encrypted for
    QString clusterRecipient; ///< the age recipient of the cluster; may be empty
    /// The cluster's identity, written if the castle's folder has none.
    std::optional<Secret> clusterIdentity;
    /// The `known_hosts` lines for the server of an `ssh://` URL; empty = the server is unknown.
    std::function<QByteArray(const QString &)> knownHosts;

    std::optional<LabServerUrls> otherServers; ///< replace the castle's in the OpenTofu project
    bool providersShareServer = false; ///< each provider then lists the VMs of all
    QString filesFolder; ///< where the castle's own file and its encrypted secrets lie
    QString castleFile; ///< its name there; empty if the file is stored elsewhere
    QString stateFolder; ///< the castle's journal
    QString fluxFolder; ///< releases of Flux that we fetched; may be deleted
    QStringList extraSubjectNames; ///< names that server certificates must carry besides their own

    std::shared_ptr<const Clock> clock;
    /// What time it is there, also after this computer slept, which the clock does not count.
    std::function<std::chrono::system_clock::time_point()> time = std::chrono::system_clock::now;
    std::shared_ptr<const AddressMap> addresses;
    std::shared_ptr<const MachineNetwork> network;
    std::shared_ptr<KeyStore> keys;
    std::optional<ImageFactory> factory; ///< always set
    QMap<QString, ProviderPointer> providers; ///< by key in the castle

    std::optional<WorkTree> infrastructure; ///< when the castle says where its files are kept
    QString infrastructureName; ///< what notes call that repository
    std::optional<GitCopy> workloads; ///< when the castle has Flux
    /// Why we are not let into a repository. Everything that does without it goes on.
    std::optional<Error> infrastructureTrouble;
    std::optional<Error> workloadsTrouble;
    Secret dnsToken; ///< where certificates come by DNS
    std::optional<Error> dnsTrouble; ///< why there is none
    std::optional<FluxReleases> fluxReleases; ///< always set
    std::shared_ptr<OpenedSecrets> secrets = std::make_shared<OpenedSecrets>();

    /// What time it is for the castle, the same for every program and computer that asks. In whole
    /// seconds.
    [[nodiscard]] QDateTime now() const;
    [[nodiscard]] SuggestedCommand suggest(Suggestion kind, QStringList arguments = {}) const;
    [[nodiscard]] bool hasAccess() const { return secrets->access.has_value(); }
    /// Precondition: hasAccess.
    [[nodiscard]] const ClusterAccess &access() const { return *secrets->access; }
};

} // namespace castello
