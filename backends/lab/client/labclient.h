// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/async.h"
#include "model/secrets/secret.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QList>
#include <QStringList>

#include <memory>
#include <optional>
#include <stop_token>

namespace castello {

/// How a castle's rehearsal reaches the lab's Proxmox and Image Factory.
struct LabCredentials
{
    QString url;
    QString fingerprint; ///< of the server certificate, `AA:BB:…`
    QByteArray authority; ///< PEM of the lab's own authority
    Secret token; ///< `USER@REALM!ID=SECRET`
    QString user; ///< the token's, who may log in as well
    Secret password;
    QString factoryUrl;
    Secret tofuToken {}; ///< with the rights that OpenTofu needs
    QString proxyUrl {}; ///< by which other programs reach its machines
    QByteArray awsKeyId {}; ///< its secret is the password
};

struct LabStorage
{
    QString name;
    QStringList content; ///< `images`, `import`, `iso`
};

/// A template for a castle to clone, as a person would have made it.
struct LabTemplate
{
    QString host;
    QString name; ///< name or VMID
    QString storage; ///< of its disks
    QString bridge;
    QString image; ///< what its disk holds: SCHEMATIC/VERSION/FILE of the lab's Image Factory
};

/// What the lab shall have so that a castle can be rehearsed.
struct LabFurniture
{
    QString castle; ///< its name, for the lab's status
    QStringList hosts;
    QList<LabStorage> storages; ///< on every host
    QStringList bridges;
    QStringList pools;
    QList<LabTemplate> templates {}; ///< where the host has none of that name
    QStringList repositories {}; ///< remotes that its Git server shall have
    QJsonObject aws {}; ///< in place of hosts and the like: lab/shell/cloud.h
    QStringList devices {}; ///< on every host: `pci/gpu`, once for each device
    QStringList extensions {}; ///< that its Image Factory shall list
};

/// A VM of the lab, as its status tells.
struct LabVm
{
    int vmid = 0;
    QString name;
    QString host;
    QString tags;
    QString pool;
    QString address;
    bool isRunning = false;
    QString since; ///< when it was last switched on or off, virtual time
};

struct LabStatus
{
    QString version;
    QString release; ///< of its Proxmox VE: `9.2`
    double speed = 0;
    QString time; ///< virtual, ISO 8601
    QString url;
    QString fingerprint; ///< of the Proxmox certificate
    QString factoryUrl;
    QList<LabVm> vms;
    QList<int> poolMembers; ///< VMIDs in any pool
    QStringList volumes; ///< everything on the storages, `host/storage:volume`
    QStringList castles;
    QStringList aws; ///< ids of all that its AWS holds

    int bootstrapCount = 0; ///< clusters begun in this world
    QList<int> faults; ///< how often each fault of the scenario came
    QJsonObject requests; ///< what the Proxmox API was asked: lab/shell/requesttally.h
};

/// A VM put into the lab that is none of ours.
struct LabForeignVm
{
    int vmid = 0;
    QString name;
    QString host; ///< empty = any
    QString tags;
    QString description;
    QString pool;
    bool isRunning = false;
};

/// A person put into the lab, with the rights of its user.
struct LabPerson
{
    QString user; ///< `alice@pve`
    Secret password;
    Secret oneTimeKey; ///< base32; empty = logs in with the password alone
    QList<Secret> recoveryKeys; ///< each stands in for a one-time code, once
};

/// Talks to a running lab over its control socket: one connection a request. Errors of every call:
/// Unreachable (no lab there), Timeout, Cancelled, InvalidInput (the lab refuses, in its words).
class LabClient
{
public:
    explicit LabClient(QString socketPath)
        : m_socketPath(std::move(socketPath))
    { }

    [[nodiscard]] Async<LabStatus> status(std::stop_token stop) const;
    [[nodiscard]] Async<LabCredentials> credentials(std::stop_token stop) const;
    /// Errors: also NotFound (nobody listens at that address).
    [[nodiscard]] Async<quint16> resolve(QString host, quint16 port, std::stop_token stop) const;
    [[nodiscard]] Async<void> furnish(LabFurniture furniture, std::stop_token stop) const;
    [[nodiscard]] Async<void> addVm(LabForeignVm vm, std::stop_token stop) const;
    [[nodiscard]] Async<void> addUser(LabPerson person, std::stop_token stop) const;
    /// A clone as a person makes it: it carries tag and description along.
    [[nodiscard]] Async<void> cloneVm(
        int source, int newVmid, QString name, std::stop_token stop) const;
    /// Nothing when there is no such secret.
    [[nodiscard]] Async<std::optional<Secret>> readSecret(QString name, std::stop_token stop) const;
    [[nodiscard]] Async<void> writeSecret(QString name, Secret value, std::stop_token stop) const;
    [[nodiscard]] Async<void> removeSecret(QString name, std::stop_token stop) const;
    [[nodiscard]] Async<void> setSpeed(double factor, std::stop_token stop) const;
    /// What shall go wrong from now on, as a scenario file says it; see backends/lab/README.md.
    [[nodiscard]] Async<void> setScenario(QJsonObject scenario, std::stop_token stop) const;
    /// The host loses its power, for so long in the lab's time; 0 = for good.
    [[nodiscard]] Async<void> loseHost(
        QString host, std::chrono::seconds duration, std::stop_token stop) const;
    /// Something goes wrong in its clusters: see guests/mishaps.h.
    [[nodiscard]] Async<void> addMishap(QString kind, QString subject, std::stop_token stop) const;
    /// Makes its AWS difficult: see shell/cloud.h.
    [[nodiscard]] Async<void> setAwsHabit(QString habit, QString value, std::stop_token stop) const;
    /// Adds `NAME:TAG` to the registry that Flux scans.
    [[nodiscard]] Async<void> pushImage(QString image, std::stop_token stop) const;
    /// A new, empty world, whose servers run that release of Proxmox VE (`8.3`); empty = as before.
    [[nodiscard]] Async<void> reset(std::stop_token stop, QString release = {}) const;
    [[nodiscard]] Async<void> stop(std::stop_token stop) const;

private:
    QString m_socketPath;
};

} // namespace castello
