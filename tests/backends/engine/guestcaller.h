// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/machinecalls.h"
#include "backends/lab/guests/resources/resources.h"
#include "backends/talos/talosresource.h"
#include "tests/backends/engine/guestwire.h"

namespace castello::test {

/// Carries calls to the Talos machine at an address, and reads its resources.
class GuestCaller
{
public:
    template <class T>
    using Work = std::function<lab::CallResult<T>(lab::GuestPark &, lab::TalosMachine &)>;

    GuestCaller(GuestWirePointer wire, SocketAddress endpoint, bool isMaintenance)
        : m_wire(std::move(wire))
        , m_endpoint(std::move(endpoint))
        , m_isMaintenance(isMaintenance)
    { }

    [[nodiscard]] lab::Scheduler &scheduler() const { return m_wire->scheduler; }

    template <class T>
    Async<T> ask(lab::MachineMethod method,
        Effect effect,
        const QString &name,
        Work<T> work,
        std::stop_token stop) const
    {
        const auto answer = [self = *this, method, effect, work]() {
            return self.answer<T>(method, effect, work);
        };
        return carry<T>(m_wire, m_endpoint.host + u' ' + name, effect, answer, std::move(stop));
    }

    Async<QList<TalosResource>> list(TalosResourceType type, std::stop_token stop) const
    {
        return ask<QList<TalosResource>>(
            lab::MachineMethod::ReadResource,
            Effect::Reads,
            QStringLiteral("List %1").arg(type.type),
            [type](lab::GuestPark &park, const lab::TalosMachine &machine) {
                return lab::listResources({park, machine}, type.space, type.type)
                    .transform([](const QList<lab::TalosResource> &resources) {
                        QList<TalosResource> told;
                        for (const lab::TalosResource &resource : resources) {
                            told.append({resource.id, resource.spec});
                        }
                        return told;
                    });
            },
            std::move(stop));
    }

    Async<TalosResource> get(TalosResourceType type, const QString &id, std::stop_token stop) const
    {
        return ask<TalosResource>(
            lab::MachineMethod::ReadResource,
            Effect::Reads,
            QStringLiteral("Get %1 %2").arg(type.type, id),
            [type, id](lab::GuestPark &park, const lab::TalosMachine &machine) {
                return lab::findResource({park, machine}, type.space, type.type, id)
                    .transform([](const lab::TalosResource &resource) {
                        return TalosResource {resource.id, resource.spec};
                    });
            },
            std::move(stop));
    }

    template <class T>
    Async<T> inspect(TalosResourceType type,
        const QString &id,
        Result<T> (*read)(const TalosResource &),
        std::stop_token stop) const
    {
        return readOne(get(type, id, std::move(stop)), read);
    }

    Async<bool> holds(TalosResourceType type,
        const QString &id,
        bool (*test)(const TalosResource &),
        std::stop_token stop) const
    {
        return testOne(get(type, id, std::move(stop)), test);
    }

private:
    template <class T>
    Result<T> answer(lab::MachineMethod method, Effect effect, const Work<T> &work) const
    {
        const lab::Endpoint *endpoint = m_wire->find(m_endpoint);
        if (endpoint == nullptr) {
            return failure(ErrorCode::Unreachable,
                QStringLiteral("nobody listens at %1").arg(m_endpoint.host));
        }
        if ((endpoint->kind == lab::Endpoint::Kind::Maintenance) != m_isMaintenance) {
            return failure(ErrorCode::PermissionDenied,
                QStringLiteral("the certificate of %1 is another one").arg(m_endpoint.host));
        }
        const auto allowed = lab::authorize(method, {QStringLiteral("os:admin")}, m_isMaintenance);
        auto result = allowed ? work(m_wire->park, *m_wire->park.machine(endpoint->vmid))
                              : lab::CallResult<T>(std::unexpected(allowed.error()));
        if (!result) {
            return std::unexpected(explainStatus(GrpcStatus(int(result.error().code)),
                result.error().message,
                m_endpoint.host,
                effect)
                    .error);
        }
        if constexpr (std::is_void_v<T>) {
            return {};
        } else {
            return *std::move(result);
        }
    }

    template <class T>
    static Async<T> readOne(Async<TalosResource> asked, Result<T> (*read)(const TalosResource &))
    {
        CASTELLO_CO_TRY(resource, std::move(asked));
        co_return read(resource);
    }

    static Async<bool> testOne(Async<TalosResource> asked, bool (*test)(const TalosResource &))
    {
        const auto resource = co_await std::move(asked);
        if (!resource && resource.error().code != ErrorCode::NotFound) {
            co_return std::unexpected(resource.error());
        }
        co_return resource &&test(*resource);
    }

    GuestWirePointer m_wire;
    SocketAddress m_endpoint;
    bool m_isMaintenance;
};

} // namespace castello::test
