// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/error.h"

#include <QString>
#include <QStringList>

namespace castello {

/// What machine configs of one Talos version look like. Everything that differs between versions is
/// asked here, by what it means. Source: Talos pkg/machinery/config/contract.go, read at
/// v1.14.0-rc.1, and the documents that each version registers.
class TalosContract
{
public:
    /// The contract of a name such as `v1.13`. Errors: InvalidInput, naming those that exist.
    [[nodiscard]] static Result<TalosContract> find(QStringView name);
    /// `v1.9` to `v1.14`, upwards.
    [[nodiscard]] static QStringList supportedNames();

    [[nodiscard]] QString name() const;
    /// Whether a Talos release (`v1.13.9`) understands configs of this contract: its own minor
    /// version or later.
    [[nodiscard]] bool isUnderstoodBy(QStringView talosVersion) const;

    /// Data disks are user volumes; before, partitions that the machine section lists.
    [[nodiscard]] bool hasUserVolumes() const { return m_minor >= 10; }
    /// The volumes of the system disk have documents of their own; before, what encrypts them
    /// stands in the machine section.
    [[nodiscard]] bool hasSystemVolumes() const { return m_minor >= 11; }
    /// Names, addresses, resolvers, clocks and registry mirrors have documents of their own;
    /// before, they stand in the machine section.
    [[nodiscard]] bool hasNetworkDocuments() const { return m_minor >= 12; }
    /// A user volume may be a folder on the system disk.
    [[nodiscard]] bool hasFolderVolumes() const { return m_minor >= 12; }
    /// The main document says `network: {}` where nothing is said about the network.
    [[nodiscard]] bool writesEmptyNetwork() const { return m_minor <= 12; }
    /// Programs may not be run from the volume for data, nor devices opened there.
    [[nodiscard]] bool securesVolumes() const { return m_minor >= 14; }
    /// Pods can be kept from the machine's own processes.
    [[nodiscard]] bool isolatesWorkloads() const { return m_minor >= 14; }
    /// Everything about Kubernetes has documents of its own; the kubelet can then no longer be
    /// given extra mounts.
    [[nodiscard]] bool hasKubernetesDocuments() const { return m_minor >= 14; }

    friend bool operator==(const TalosContract &, const TalosContract &) = default;

private:
    explicit TalosContract(int minor)
        : m_minor(minor)
    { }
    int m_minor;
};

} // namespace castello
