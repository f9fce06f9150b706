// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/core/machinenetwork.h"

#include "backends/http/httpclient.h"
#include "backends/talos/talosclient.h"

namespace castello {

namespace {

/// As curl's `--connect-to`.
class ConnectTo : public AddressMap
{
public:
    ConnectTo(SocketAddress target, std::shared_ptr<const AddressMap> addresses)
        : m_target(std::move(target))
        , m_addresses(std::move(addresses))
    { }

    [[nodiscard]] Async<SocketAddress> resolve(SocketAddress, std::stop_token stop) const override
    {
        return m_addresses->resolve(m_target, std::move(stop));
    }

private:
    SocketAddress m_target;
    std::shared_ptr<const AddressMap> m_addresses;
};

} // namespace

MachineApiPointer SocketNetwork::talos(SocketAddress endpoint, TalosEntry entry) const
{
    return std::make_shared<const TalosClient>(std::move(endpoint), std::move(entry), m_addresses);
}

Async<TalosPresence> SocketNetwork::presence(
    SocketAddress endpoint, TalosAccess access, std::stop_token stop) const
{
    return probeTalos(std::move(endpoint), std::move(access), m_addresses, std::move(stop));
}

Result<KubernetesClient> SocketNetwork::kubernetes(KubernetesAccess access) const
{
    return KubernetesClient::create(std::move(access), m_addresses);
}

std::shared_ptr<const HttpTransport> SocketNetwork::website(
    SocketAddress ingress, QString host) const
{
    return std::make_shared<const HttpClient>(SocketAddress {std::move(host), 443},
        TlsTrust(),
        std::make_shared<const ConnectTo>(std::move(ingress), m_addresses));
}

} // namespace castello
