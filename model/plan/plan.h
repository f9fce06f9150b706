// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/machine.h"
#include "model/plan/filechange.h"
#include "model/plan/observed.h"
#include "model/plan/stepkinds.h"

#include <QList>
#include <QString>
#include <QStringList>

#include <chrono>

/// A plan is data: it can be shown, saved, compared and tested without any backend.

namespace castello {

/// Terraform's words.
enum class Action { Create, Update, Replace, Delete, Read, NoOp };

using StepId = QString; ///< `create-vm/worker-4`: stable, readable, unique in its plan

struct Step
{
    StepId id;
    StepKind kind = StepKind::EnsureSecrets;
    QString subject; ///< machine name, host or storage reference, or castle name
    std::optional<MachineId> machine; ///< when the step is about a machine
    std::optional<HostRef>
        host; ///< where the machine's VM is or shall be; of EnsureImage, where the image goes
    /// Of the machine's VM at its provider; empty when the step is about none, or when the provider
    /// gives the VM that it makes an id of its own choice.
    QString vm {};
    QString
        original {}; ///< of CreateVm: id of the template that it clones; empty = it takes an image
    QStringList storages; ///< of DestroyVm: where the VM has volumes
    ImagePath image = ImagePath::Import; ///< of EnsureImage and CreateVm: which; never Auto
    QList<StepId> after; ///< steps that must have succeeded before
    /// Resources that the step holds while it runs: `vm:home/pve/420`,
    /// `storage:home/pve/local-lvm`, `host:home/pve`. See placesOf.
    QStringList locks;
    std::chrono::seconds expected {5}; ///< for the progress display and the critical path
    std::chrono::seconds deadline {300}; ///< the step is given up after this long
    QString version {}; ///< of Talos or Kubernetes, to which an upgrade goes; its id ends in `@`
                        ///< and that
    QString group {}; ///< of EnsureImage: the imageOwner
    friend bool operator==(const Step &, const Step &) = default;
};

/// One attribute of a machine that differs. An empty `before` = is created; empty `after` = goes.
struct AttributeChange
{
    QString attribute;
    QString before;
    QString after;
    friend bool operator==(const AttributeChange &, const AttributeChange &) = default;
};

/// What happens to one machine as a whole; the plan's sum counts these.
struct MachineChange
{
    QString name;
    MachineId id;
    Action action = Action::NoOp;
    QString reason; ///< translated; why it is replaced or deleted, may be empty
    QStringList losses; ///< translated; data that is gone afterwards
    QList<AttributeChange> attributes;
    friend bool operator==(const MachineChange &, const MachineChange &) = default;
};

/// What becomes of the data of one volume.
struct VolumeChange
{
    enum class Fate {
        BackedUp, ///< before anything is destroyed
        Restored,
        LeftAtBackup, ///< what was written since is lost
        Lost,
        LeftBehind, ///< it keeps its data, and no application uses it any more
        Replaced, ///< the same while another volume starts empty, as after a rename
        Saved, ///< an earlier run of this destroy has made its final backup
    };
    QString name; ///< its claim, if it has one
    qint64 bytes = 0;
    Fate fate = Fate::Lost;
    QDateTime backedUpAt {}; ///< for the last time so far; invalid = never
    friend bool operator==(const VolumeChange &, const VolumeChange &) = default;
};

struct PlanSummary
{
    int create = 0;
    int change = 0; ///< updates
    int destroy = 0;
    friend bool operator==(const PlanSummary &, const PlanSummary &) = default;
};

struct Plan
{
    enum class Purpose { Deploy, Destroy };
    Purpose purpose = Purpose::Deploy;
    QUuid castle;
    QString castleName;
    QList<MachineChange> machines; ///< every machine, also unchanged ones (NoOp)
    QList<Step> steps; ///< a checked DAG in an order that respects `after`
    QList<FileChange> files; ///< what is pushed into the workloads repository
    QList<Note> notes; ///< disputed VMs and what else a person should know
    QList<VolumeChange> volumes {};
    bool isWithoutData = false; ///< a person waived the last backup: see withoutData
    bool allowsDataLoss = false; ///< a person accepted lostVolumes; never saved
    QList<GitConflict> conflicts {};
    /// The side that the user chose. Without one, a deploy with conflicts fails at its end.
    std::optional<ConflictSide> conflictWinner {};
    friend bool operator==(const Plan &, const Plan &) = default;

    void addNotes(const QStringList &texts);
    /// Each note with its remedy.
    [[nodiscard]] QStringList noteTexts() const;
    /// Replaced machines count in create and in destroy, as in Terraform.
    [[nodiscard]] PlanSummary summary() const;
    /// True when running the plan would do nothing.
    [[nodiscard]] bool isEmpty() const { return steps.isEmpty(); }
    /// False also when it would only wait for machines that get Ready again by themselves.
    [[nodiscard]] bool hasChanges() const;
    /// Whether it changes nothing but the list of volumes beside the castle.
    [[nodiscard]] bool onlyListsVolumes() const;
    /// The volumes whose data the applications lose as a side effect of a deploy.
    [[nodiscard]] QStringList lostVolumes() const;
    [[nodiscard]] QStringList volumesWith(VolumeChange::Fate fate) const;
    [[nodiscard]] const Step *findStep(const StepId &id) const;
};

/// Unique ids, known predecessors, no cycle, and an order that respects `after`.
/// Errors: Unexpected, naming the step; it is our mistake or a damaged file.
[[nodiscard]] Result<void> checkPlan(const Plan &plan);

/// How many steps may hold a lock at a time: two that move disks on one host, else one.
[[nodiscard]] int placesOf(const QString &lock);

[[nodiscard]] QString toString(Action action); ///< stable name: `create`, `no-op`
[[nodiscard]] QString title(const Step &step); ///< translated: “Create VM worker-4”
[[nodiscard]] QString toString(VolumeChange::Fate fate); ///< stable name: `backed-up`
/// Create for a restore, Delete for a loss, and Update where the data is kept.
[[nodiscard]] Action actionOf(VolumeChange::Fate fate);
/// Translated: its size and its fate.
[[nodiscard]] QString toText(const VolumeChange &change);

/// The sum in words: “1 to create, 0 to change, 0 to destroy”, or that nothing changes.
[[nodiscard]] QString summaryText(const Plan &plan);

} // namespace castello
