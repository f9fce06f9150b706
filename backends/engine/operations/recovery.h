// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/etcd/etcdkeeping.h"
#include "backends/engine/workflow/workflow.h"

#include <functional>

/// Gives a cluster its etcd back that lost more than half of its members for good. Where a majority
/// lives, a deploy takes the dead ones out, and nothing of this is to be done.

namespace castello {

/// What would be done.
struct EtcdRecovery
{
    ClusterPointer cluster {}; ///< what carries it out
    /// Whose data is taken, the newest there is; nothing = `snapshot`.
    std::optional<Machine> survivor {};
    QString snapshot {}; ///< path of the file
    std::optional<QDateTime> takenAt {}; ///< of the file, as far as that is known
    QList<Machine> wiped {}; ///< they answer, and have data of the etcd that was
    QList<Machine> empty {}; ///< they answer, and have none
    /// Their host cannot be asked. They may still have data, and must not come back with it.
    QStringList lost {};
    /// An earlier run did all but the waiting.
    bool isRestored = false;
};

/// Looks, and changes nothing. `from` is a snapshot that a person chose, may be empty: it also
/// takes the place of members that are all there and do not work, after some minutes. Errors:
/// Conflict (a majority lives, or may live: says what to do instead); NotFound (nothing to recover
/// from, or nobody to recover on: says what makes them); as openSnapshot of the file.
[[nodiscard]] Async<EtcdRecovery> proposeRecovery(
    SitePointer site, QString from, std::stop_token stop);

/// Translated paragraphs for the confirmation: the source of the data, and what is lost.
[[nodiscard]] QStringList explanationOf(const EtcdRecovery &recovery);

/// The workers that have seen a newer state than the snapshot. Talos restores etcd without raising
/// its revision, so their watches miss changes until they restart. Source:
/// kubernetes/kubernetes#118501.
[[nodiscard]] QStringList workersToRestart(const EtcdRecovery &recovery);

/// Does it. Killed at any moment it goes on when it is proposed and carried out again: what is
/// taken from a machine is kept beside the castle before that is wiped. `say` names what is waited
/// for. Precondition: the journal is taken. Errors: as takeLease, saveEtcdData; Timeout.
[[nodiscard]] Async<void> recoverEtcd(
    EtcdRecovery recovery, std::function<void(const QString &)> say, std::stop_token stop);

class RecoveryWorkflow : public Workflow
{
public:
    /// `from`: as for proposeRecovery.
    RecoveryWorkflow(const SitePointer &site, QString from);

    /// For a front end that has shown the result of proposeRecovery, and asked about it.
    void setConfirmed(const EtcdRecovery &confirmed) { m_confirmed = confirmed; }
    [[nodiscard]] bool exceedsConfirmation() const override;

    EtcdRecovery recovery;

protected:
    [[nodiscard]] Async<void> propose() override;
    [[nodiscard]] bool needsConfirmation() const override { return !recovery.isRestored; }
    void markConfirmed() override { m_confirmed = recovery; }
    [[nodiscard]] Async<bool> run() override;

private:
    QString m_from;
    std::optional<EtcdRecovery> m_confirmed;
};

} // namespace castello
