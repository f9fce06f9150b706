// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/http/addressmap.h"
#include "backends/http/httptransport.h"
#include "backends/kubernetes/kubernetesclient.h"
#include "backends/talos/machineapi.h"
#include "backends/talos/talosaccess.h"
#include "backends/talos/talospresence.h"

#include <memory>

namespace castello {

/// How what runs in a castle's VMs is reached. `SocketNetwork` does it for machines and for the
/// lab's process; tests in virtual time lead straight to the lab's guests.
class MachineNetwork
{
public:
    MachineNetwork() = default;
    MachineNetwork(const MachineNetwork &) = delete;
    MachineNetwork &operator=(const MachineNetwork &) = delete;
    virtual ~MachineNetwork() = default;

    [[nodiscard]] virtual MachineApiPointer talos(SocketAddress endpoint, TalosEntry entry) const
        = 0;
    /// Errors: as probeTalos.
    [[nodiscard]] virtual Async<TalosPresence> presence(
        SocketAddress endpoint, TalosAccess access, std::stop_token stop) const
        = 0;
    /// Errors: as KubernetesClient::create.
    [[nodiscard]] virtual Result<KubernetesClient> kubernetes(KubernetesAccess access) const = 0;
    /// To `https://HOST` at this ingress, wherever the name leads, and with the trust of a browser.
    [[nodiscard]] virtual std::shared_ptr<const HttpTransport> website(
        SocketAddress ingress, QString host) const
        = 0;
};

class SocketNetwork : public MachineNetwork
{
public:
    /// `addresses` leads from the castle's addresses to those that are dialled; must not be null.
    explicit SocketNetwork(std::shared_ptr<const AddressMap> addresses)
        : m_addresses(std::move(addresses))
    { }

    [[nodiscard]] MachineApiPointer talos(SocketAddress endpoint, TalosEntry entry) const override;
    [[nodiscard]] Async<TalosPresence> presence(
        SocketAddress endpoint, TalosAccess access, std::stop_token stop) const override;
    [[nodiscard]] Result<KubernetesClient> kubernetes(KubernetesAccess access) const override;
    [[nodiscard]] std::shared_ptr<const HttpTransport> website(
        SocketAddress ingress, QString host) const override;

private:
    std::shared_ptr<const AddressMap> m_addresses;
};

} // namespace castello
