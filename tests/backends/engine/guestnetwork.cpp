// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/backends/engine/guestnetwork.h"

#include "backends/http/httpclient.h"
#include "backends/lab/guests/face/ingressserver.h"
#include "backends/lab/guests/face/kuberneteswatch.h"
#include "tests/backends/engine/guestmachine.h"

namespace castello::test {

using namespace Qt::StringLiterals;

namespace {

/// The Kubernetes API at an address, whoever holds that at the time.
class GuestKubernetes : public HttpTransport
{
public:
    GuestKubernetes(GuestWirePointer wire, SocketAddress endpoint)
        : m_wire(std::move(wire))
        , m_endpoint(std::move(endpoint))
    { }

    [[nodiscard]] SocketAddress endpoint() const override { return m_endpoint; }
    [[nodiscard]] Async<HttpResponse> send(
        HttpRequest request, std::chrono::milliseconds, std::stop_token stop) const override
    {
        const Effect effect = request.isRead() ? Effect::Reads : Effect::Changes;
        const QString call = u"%1 %2 %3"_s.arg(m_endpoint.host,
            QString::fromLatin1(request.method),
            QString::fromLatin1(request.target));
        const auto answer = [self = *this, request] { return self.answer(request); };
        return takeIn(
            m_wire, carry<lab::HttpResponse>(m_wire, call, effect, answer, stop), request, stop);
    }

private:
    static Async<HttpResponse> takeIn(GuestWirePointer wire,
        Async<lab::HttpResponse> asked,
        HttpRequest request,
        std::stop_token stop)
    {
        CASTELLO_CO_TRY(answer, std::move(asked));
        const HttpResponse response {
            answer.status, QString::fromLatin1(answer.reason), {}, answer.body};
        const bool isStreamed = request.onBody && response.isSuccess();
        for (std::optional<QByteArray> piece = answer.body; isStreamed && piece;
            piece = answer.more ? answer.more() : std::nullopt) {
            request.onBody(*piece);
            co_await Nap(wire->scheduler, std::chrono::seconds(answer.more ? 1 : 0), stop);
            if (stop.stop_requested()) {
                co_return failure(ErrorCode::Cancelled, u"cancelled"_s);
            }
        }
        co_return response;
    }

    [[nodiscard]] Result<lab::HttpResponse> answer(const HttpRequest &request) const
    {
        const lab::Endpoint *endpoint = m_wire->find(m_endpoint);
        const lab::TalosMachine *machine
            = endpoint != nullptr ? m_wire->park.machine(endpoint->vmid) : nullptr;
        if (machine == nullptr || machine->disk().cluster == nullptr || !machine->disk().config) {
            return failure(ErrorCode::Unreachable, u"nobody listens at %1"_s.arg(m_endpoint.host));
        }
        lab::HttpRequest asked;
        asked.method = request.method;
        asked.target = request.target;
        asked.body = request.body.value_or(QByteArray());
        for (const HttpHeader &header : request.headers) {
            asked.headers.append({header.name, header.value});
        }
        return lab::serveKubernetes(asked, m_wire->park, endpoint->vmid);
    }

    GuestWirePointer m_wire;
    SocketAddress m_endpoint;
};

/// One host behind the ingress at an address.
class GuestWebsite : public HttpTransport
{
public:
    GuestWebsite(GuestWirePointer wire, SocketAddress ingress, QString host)
        : m_wire(std::move(wire))
        , m_ingress(std::move(ingress))
        , m_host(std::move(host))
    { }

    [[nodiscard]] SocketAddress endpoint() const override { return {m_host, 443}; }

    [[nodiscard]] Async<HttpResponse> send(
        HttpRequest request, std::chrono::milliseconds, std::stop_token stop) const override
    {
        const auto answer = [self = *this]() -> Result<HttpResponse> {
            const lab::Endpoint *open = self.m_wire->find(self.m_ingress);
            if (open == nullptr || open->kind != lab::Endpoint::Kind::Ingress) {
                return failure(
                    ErrorCode::Unreachable, u"nobody listens at %1"_s.arg(self.m_ingress.host));
            }
            const auto served = lab::serveIngress(self.m_host, self.m_wire->park, open->vmid);
            HttpResponse response {served.status,
                {},
                {{"Content-Length", QByteArray::number(served.body.size())}},
                {}};
            for (const auto &[name, value] : served.headers) {
                response.headers.append({name, value});
            }
            return response;
        };
        return carry<HttpResponse>(m_wire,
            u"https://"_s + m_host + QString::fromLatin1(request.target),
            Effect::Reads,
            answer,
            stop);
    }

private:
    GuestWirePointer m_wire;
    SocketAddress m_ingress;
    QString m_host;
};

Async<TalosPresence> lookWhoIsThere(
    GuestWirePointer wire, SocketAddress address, TalosAccess access, std::stop_token stop)
{
    using Kind = TalosPresence::Kind;
    const auto look = [wire, address, access]() -> Result<TalosPresence> {
        const lab::Endpoint *endpoint = wire->find(address);
        if (endpoint == nullptr) {
            return failure(ErrorCode::Unreachable, u"nobody listens at %1"_s.arg(address.host));
        }
        if (endpoint->kind == lab::Endpoint::Kind::Maintenance) {
            return TalosPresence {Kind::Maintenance, {}, {}};
        }
        const bool isOurs = endpoint->authority.certificate == access.ca;
        return TalosPresence {isOurs ? Kind::Running : Kind::Stranger, {}, {}};
    };
    const auto seen = co_await carry<TalosPresence>(
        wire, address.host + u" handshake"_s, Effect::Reads, look, stop);
    if (!seen && seen.error().code != ErrorCode::Cancelled) {
        co_return TalosPresence {Kind::Nobody, {}, seen.error()};
    }
    co_return seen;
}

} // namespace

MachineApiPointer GuestNetwork::talos(SocketAddress endpoint, TalosEntry entry) const
{
    return guestMachine(
        m_wire, std::move(endpoint), std::holds_alternative<TalosMaintenance>(entry));
}

Async<TalosPresence> GuestNetwork::presence(
    SocketAddress endpoint, TalosAccess access, std::stop_token stop) const
{
    return lookWhoIsThere(m_wire, std::move(endpoint), std::move(access), std::move(stop));
}

Result<KubernetesClient> GuestNetwork::kubernetes(KubernetesAccess access) const
{
    return httpsEndpoint(access.server).transform([this](const SocketAddress &endpoint) {
        return KubernetesClient(std::make_shared<const GuestKubernetes>(m_wire, endpoint));
    });
}

std::shared_ptr<const HttpTransport> GuestNetwork::website(
    SocketAddress ingress, QString host) const
{
    return std::make_shared<const GuestWebsite>(m_wire, std::move(ingress), std::move(host));
}

} // namespace castello::test
