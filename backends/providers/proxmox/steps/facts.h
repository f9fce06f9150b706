// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/api/upid.h"
#include "model/castle/castle.h"

#include <QString>
#include <QUuid>

#include <optional>

/// What steps write into the journal, for the run that comes after an interrupted one.

namespace castello::proxmox {

inline constexpr QLatin1StringView kTaskFact("task"); ///< a task that was begun, and where
inline constexpr QLatin1StringView kCreateFact("create"); ///< where a create call was sent
inline constexpr QLatin1StringView kCloneFact("clone"); ///< what a clone call was sent with
inline constexpr QLatin1StringView kTakenFact("taken"); ///< where a hidden VM was in the way
inline constexpr QLatin1StringView kDestroyFact("destroy"); ///< of what a destroy call was sent

/// `home/UPID:pve:…`: the provider stands there because two may each have a host `pve`.
struct TaskFact
{
    QString provider;
    Upid task;

    [[nodiscard]] QString toString() const { return provider + u'/' + task.text; }
    [[nodiscard]] static std::optional<TaskFact> parse(const QString &text)
    {
        const auto task = Upid::parse(text.section(u'/', 1));
        return task ? std::optional(TaskFact {text.section(u'/', 0, 0), *task}) : std::nullopt;
    }
};

/// `home/pve/420`
struct VmPlaceFact
{
    HostRef host;
    int vmid = 0;

    [[nodiscard]] QString toString() const
    {
        return host.toString() + u'/' + QString::number(vmid);
    }
    [[nodiscard]] static std::optional<VmPlaceFact> parse(const QString &text)
    {
        const QStringList parts = text.split(u'/');
        if (parts.size() != 3) {
            return std::nullopt;
        }
        return VmPlaceFact {{parts.at(0), parts.at(1)}, parts.at(2).toInt()};
    }
    friend bool operator==(const VmPlaceFact &, const VmPlaceFact &) = default;
};

/// `home/pve/420/fast,local-lvm`: where a VM is destroyed that has volumes on these storages.
struct DestroyFact
{
    VmPlaceFact place;
    QStringList storages;

    [[nodiscard]] QString toString() const { return place.toString() + u'/' + storages.join(u','); }
    [[nodiscard]] static std::optional<DestroyFact> parse(const QString &text)
    {
        const auto place = VmPlaceFact::parse(text.section(u'/', 0, 2));
        const QStringList storages = text.section(u'/', 3).split(u',', Qt::SkipEmptyParts);
        return place ? std::optional(DestroyFact {*place, storages}) : std::nullopt;
    }
    friend bool operator==(const DestroyFact &, const DestroyFact &) = default;
};

/// `home/pve/420/3f2a…`: where a clone was to come to be, and its OwnershipClaim::clone.
struct CloneFact
{
    VmPlaceFact place;
    QUuid clone;

    [[nodiscard]] QString toString() const
    {
        return place.toString() + u'/' + clone.toString(QUuid::WithoutBraces);
    }
    [[nodiscard]] static std::optional<CloneFact> parse(const QString &text)
    {
        const auto place = VmPlaceFact::parse(text.section(u'/', 0, -2));
        const auto clone = QUuid::fromString(text.section(u'/', -1));
        return place && !clone.isNull() ? std::optional(CloneFact {*place, clone}) : std::nullopt;
    }
};

} // namespace castello::proxmox
