// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/site.h"
#include "backends/engine/workflow/deployworkflow.h"
#include "backends/lab/shell/universe.h"
#include "tests/support/labtransport.h"
#include "tests/support/memorykeystore.h"

#include <QTemporaryDir>

namespace castello::test {

struct GuestWire;

/// A run that was planned at once before.
struct StageOutcome
{
    Plan plan;
    RunOutcome run;
    QString objection; ///< of the verification after a complete run; empty = none
    QStringList words; ///< what each step came to, in the order of their ends
    QHash<StepId, std::chrono::milliseconds> times; ///< of each step
    std::chrono::milliseconds took {0};
    /// Everything that steps said, errors too, with the time on the stage.
    QList<std::pair<std::chrono::system_clock::time_point, QString>> said;

    [[nodiscard]] bool isComplete() const { return run.isComplete(); }
};

/// A castle's whole life in virtual time: the real engine, runner and journal on one side, the
/// lab's Talos machines and their Kubernetes on the other, and between them
/// no socket but a place where every call passes. The castle's secrets are the same on every stage.
class Stage
{
    QTemporaryDir m_folder;

public:
    /// Without its repositories: Flux has tests of its own, which give them back.
    explicit Stage(Castle castle);
    virtual ~Stage() = default;

    lab::Universe universe;
    Castle castle; ///< what the next run shall make of the world
    QString cloud; ///< the provider of its replica; empty = where its groups say
    /// Nobody sleeps longer than a moment between two looks, so that each step ends when what it
    /// waits for has come.
    bool isHasty = false;
    /// The folder of the journal; another one is another computer's, on which the same castle lies.
    QString journal = QStringLiteral("journal");
    QList<MachineId> migrations; ///< as Site::migrations
    std::optional<ConflictSide> conflictWinner; ///< as --resolve
    bool allowsDataLoss = false; ///< as --allow-data-loss
    bool isWithoutData = false; ///< as --without-data
    /// Sees each plan of run() before it is carried out; may be none.
    std::function<void(const Plan &)> confirmed;
    QString castleFile; ///< its name in Site::filesFolder; empty = none, as in a rehearsal
    QStringList messages; ///< what the workflows of run() said outside their plans

    /// What becomes of a call that is made now (`POST /api2/json/nodes/pve/qemu`, `192.168.1.151
    /// Bootstrap`); may be none.
    std::function<Fate(const QString &)> fate;
    /// Told of a call right before it is carried out; may be none.
    std::function<void(const QString &)> arrived;
    /// Whether this computer reaches an Image Factory, or releases of Flux; may be none.
    std::function<bool(const QUrl &)> reaches;
    /// What the user has stored. The site adds placeholders for missing credentials, as in the lab.
    std::shared_ptr<MemoryKeyStore> keys = std::make_shared<MemoryKeyStore>();

    /// The steps that run() has started and not yet ended.
    QMap<StepId, StepKind> runningSteps;

    /// The application, newly started: knows what lies in the folder and nothing else.
    [[nodiscard]] std::shared_ptr<Site> open();
    /// Performs the deploy workflow in a newly started application. Nothing = it waits for ever.
    [[nodiscard]] std::optional<Result<StageOutcome>> run(
        Plan::Purpose purpose, std::stop_token stop = {});
    /// What would be done now.
    [[nodiscard]] std::optional<Result<PlannedWorld>> plan(Plan::Purpose purpose);

    /// Everything that the application keeps on its computer, by path; locks left out.
    using Files = QMap<QString, QByteArray>;
    [[nodiscard]] Files files() const;
    void restore(const Files &files);
    [[nodiscard]] QString pathOf(const QString &name) const { return m_folder.filePath(name); }

    /// What the world has come to, a line each, without what differs from life to life.
    [[nodiscard]] virtual QStringList state() = 0;

protected:
    /// Gives the site its providers, whose calls pass where those of the wire do.
    virtual void connect(const std::shared_ptr<Site> &site, GuestWire &wire) = 0;
};

} // namespace castello::test
