// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/machinenetwork.h"
#include "tests/backends/engine/guestwire.h"

namespace castello::test {

/// Leads from the engine straight to what runs in the lab's VMs, in virtual time: each call
/// arrives and is answered after a while, and is lost where a test wants it. Certificates are not
/// looked at but for whose they are; errors are those of the clients.
class GuestNetwork : public MachineNetwork
{
public:
    explicit GuestNetwork(GuestWirePointer wire)
        : m_wire(std::move(wire))
    { }

    [[nodiscard]] MachineApiPointer talos(SocketAddress endpoint, TalosEntry entry) const override;
    [[nodiscard]] Async<TalosPresence> presence(
        SocketAddress endpoint, TalosAccess access, std::stop_token stop) const override;
    [[nodiscard]] Result<KubernetesClient> kubernetes(KubernetesAccess access) const override;
    [[nodiscard]] std::shared_ptr<const HttpTransport> website(
        SocketAddress ingress, QString host) const override;

private:
    GuestWirePointer m_wire;
};

} // namespace castello::test
