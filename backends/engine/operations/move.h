// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/workflow/workflow.h"
#include "model/preview/impact.h"

namespace castello {

/// Takes a castle from one provider to another with the data of its volumes: docs/aws.md. Each
/// stage follows from what lives, so that a move that was interrupted goes on where it was.

enum class MoveStage {
    Departure, ///< the last backup at the source, whose machines are switched off
    Arrival, ///< a deploy at the target, which restores
    Clearing, ///< a destroy at the source
    Done,
};

/// What a person has to know before the first stage.
struct MoveOutlook
{
    bool hasArrived = false; ///< nothing is left to do at either place
    bool canGoBack = false; ///< the source still has all its machines
    bool isSourceEmpty = false;
    bool carriesData = false;
    QStringList
        forgotten {}; ///< claims whose volumes the target lists, and will not restore any more
    Plan leaving {}; ///< destroys the source
    Plan arriving {}; ///< deploys the target, without the restores
    QList<Impact> impacts {};
};

/// Translated paragraphs for the confirmation. `source` and `target` are the clusters' names.
[[nodiscard]] QStringList explanationOf(
    const MoveOutlook &outlook, const QString &source, const QString &target);

/// Changes nothing. Errors: NotFound (nothing lives at the source), Conflict (both live;
/// the source is protected; its data cannot move, and `isWithoutData` is not set); those of
/// makePlan at the target.
[[nodiscard]] Async<MoveOutlook> checkMove(
    SitePointer source, SitePointer target, bool isWithoutData, std::stop_token stop);

/// The source is cleared only when the target's plan is empty (every machine is Ready, every volume
/// is restored, Flux finds every application healthy) and no Ingress host fails (flux/websites.h).
/// Errors: as checkMove and makePlan; Conflict (a volume has not arrived); Unreachable (a host
/// fails).
class MoveWorkflow : public Workflow
{
public:
    MoveWorkflow(const SitePointer &source, const SitePointer &target, bool isWithoutData);

    /// For a front end that has shown the result of checkMove, and asked about it.
    void setConfirmed(const MoveOutlook &confirmed) { m_confirmed = confirmed; }
    [[nodiscard]] bool exceedsConfirmation() const override;

    MoveOutlook outlook;
    std::optional<MoveStage> stage; ///< the one that began last

    /// What the user can do about a move that ended like this; may be empty.
    [[nodiscard]] QString adviceAfter(const Result<End> &end) const;

protected:
    [[nodiscard]] Async<void> propose() override;
    [[nodiscard]] bool needsConfirmation() const override { return !outlook.hasArrived; }
    void markConfirmed() override { m_confirmed = outlook; }
    [[nodiscard]] Async<bool> run() override;
    void record() override;

private:
    bool m_isWithoutData;
    std::optional<MoveOutlook> m_confirmed;
};

} // namespace castello
