// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

#include <array>

namespace castello {

/// How Talos finds itself at a kind of provider. Source: Talos v1.13
/// internal/app/machined/pkg/runtime/v1alpha1/platform.
struct TalosPlatform
{
    QString name; ///< of images and installers: `aws`, `hcloud`
    QStringList extensions {}; ///< for the provider's sake, as a guest agent; machines work without
    /// A VM is made with its machine config and runs at once. Else it is made switched off, and
    /// gets its config in maintenance mode, at the castle's address and with its MachineId as UUID.
    bool readsUserData = false;
    /// ObservedVm::address says where a machine is reached, and DHCP tells the machine. Only with
    /// readsUserData.
    bool assignsAddresses = false;
    /// A machine's SMBIOS UUID is not its MachineId: see ObservedVm::createdAs and kMachineLabel.
    /// Only with readsUserData.
    bool assignsUuids = false;
    /// Machines start from an image without the castle's extensions, and install them then.
    bool startsFromOfficialImage = false;
    /// The provider's own load balancer leads to the API, and to the ingress at kIngressPorts.
    bool hasBalancer = false;

    /// The disk that Talos installs itself on, whose name is a matter of chance; empty = it never
    /// does.
    struct InstallDisk
    {
        QString busPath; ///< a pattern, for contracts before v1.14
        QString match; ///< an expression, from then on
    };
    InstallDisk installDisk {};
    /// Where data disk number %1 (from 1) is linked; empty = disks are told apart by size alone.
    QString dataDiskLink {};
};

/// Of a Kubernetes node whose UUID was assigned: its MachineId, which it tells even when the
/// machine is dead.
inline constexpr QLatin1StringView kMachineLabel {"castello/machine"};

/// Where a provider's load balancer finds the ingress: NodePorts.
struct IngressPort
{
    int outer;
    int inner;
    const char *entryPoint; ///< Traefik's
};
inline constexpr std::array<IngressPort, 2> kIngressPorts {
    {{80, 30080, "web"}, {443, 30443, "websecure"}}};

} // namespace castello
