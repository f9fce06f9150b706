// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/error.h"
#include "model/net/macaddress.h"
#include "model/secrets/secret.h"

#include <QList>
#include <QString>
#include <QStringList>

#include <functional>
#include <optional>

/// What a Talos machine tells about itself, in our words.

namespace castello {

struct TalosVersion
{
    QString tag; ///< `v1.13.9`
    QString platform; ///< `nocloud`
    friend bool operator==(const TalosVersion &, const TalosVersion &) = default;
};

struct TalosStage
{
    enum class Stage {
        Unknown,
        Booting,
        Installing,
        Maintenance,
        Running,
        Rebooting,
        ShuttingDown,
        Resetting,
        Upgrading
    };
    Stage stage = Stage::Unknown;
    bool isReady = false;
    QStringList unmetConditions; ///< `name: reason`, Talos's own words
    friend bool operator==(const TalosStage &, const TalosStage &) = default;
};

struct TalosDisk
{
    QString id; ///< `sda`
    QString path; ///< `/dev/sda`
    quint64 bytes = 0;
    QString transport;
    bool isReadOnly = false;
    bool isOptical = false;
    bool isSystemDisk = false;
    friend bool operator==(const TalosDisk &, const TalosDisk &) = default;
};

struct TalosLink
{
    QString name; ///< `eth0`
    std::optional<MacAddress> hardwareAddress; ///< what it uses now; none for tunnels
    std::optional<MacAddress> permanentAddress; ///< of the card itself; none for virtual links
    friend bool operator==(const TalosLink &, const TalosLink &) = default;
};

struct EtcdMember
{
    quint64 id = 0;
    QString hostname;
    bool isLearner = false; ///< joining; has no vote yet
    friend bool operator==(const EtcdMember &, const EtcdMember &) = default;
};

/// What one etcd member reports about itself. It needs no quorum for that.
struct EtcdStatus
{
    quint64 appliedIndex = 0; ///< the higher, the newer is its data
    bool hasLeader = false;
};

/// A container of a pod. The runtime also lists containers that have exited.
struct TalosContainer
{
    QString pod; ///< `NAMESPACE/NAME`
    QString name;
    QString id;
    bool hasExited = false;
};

/// When a machine shall take the config that it is sent.
enum class ApplyTime {
    /// It only says what it would make of it, and the rollback of somebody's `--mode=try` stays
    /// due. Where a restart is
    /// needed it names only what needs it. Source: Talos v1.9.6 to v1.14.0-rc.1 machined,
    /// ApplyConfiguration.
    Never,
    Soon, ///< as Never, but names all that differs, and calls that rollback off as sending it will
    Now,
    NextStart, ///< of a machine that has one
};

[[nodiscard]] constexpr bool isDryRun(ApplyTime when)
{
    return when == ApplyTime::Never || when == ApplyTime::Soon;
}

/// What a machine makes of a config.
struct AppliedConfig
{
    enum class Mode { Reboot, Auto, NoReboot, Staged, Try, Unknown };
    Mode mode = Mode::Unknown; ///< up to v1.13 AUTO can still become Reboot
    QStringList warnings; ///< Talos's own words
    /// With ApplyTime::Never, of a machine that has a config: whether it is the same. An older
    /// Talos does not say.
    bool isSame = false;
    /// The same: keys in which they differ, each once. Never their values, which may be secrets.
    QStringList changedSettings {};
    friend bool operator==(const AppliedConfig &, const AppliedConfig &) = default;
};

/// Gets something long in pieces, in order. An error ends the call that it comes from.
using TakePiece = std::function<Result<void>(QByteArrayView)>;
/// Gives something long in pieces of at most a mebibyte; an empty one is the end.
using GivePiece = std::function<Result<Secret>()>;

/// The namespace of containerd in which an image is looked for.
enum class ImageSpace {
    System = 1, ///< installer, kubelet
    Cri = 2, ///< pods
};

struct InstallerOutcome
{
    int exitCode = 0;
    QString lastWords {};
};

enum class BootstrapOutcome {
    Started,
    AlreadyDone, ///< etcd has data: this machine was bootstrapped, or had joined, before
};

/// The image that a machine runs.
struct InstalledImage
{
    QString schematic; ///< its id; empty if the image is not from an Image Factory
    QStringList extensions; ///< official names, sorted
};

} // namespace castello
