// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/talos/talostroubles.h"

#include "backends/talos/grpccall.h"
#include "machine.qpb.h"
#include "machine_client.grpc.qpb.h"
#include "model/yaml/yamljson.h"

#include <ranges>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

using MachineCalls = talosapi::machine::MachineService::Client;

/// One that is started again and again spends most of its time as `Running`: then the error before
/// that counts. Source: Talos v1.13.9 machined, system/runner/restart.
std::optional<Trouble> troubleOf(const talosapi::machine::ServiceInfo &service)
{
    const auto &events = service.events().events();
    const bool isRunning = service.state() == u"Running";
    if (service.state() == u"Finished" || service.state() == u"Skipped"
        || (isRunning && service.health().healthy())) {
        return std::nullopt;
    }
    for (const auto &event : events | std::views::reverse | std::views::take(isRunning ? 3 : 1)) {
        if (event.msg().startsWith(u"Error running")) {
            return Trouble {service.id_proto(), event.state(), event.msg()};
        }
    }
    if (isRunning && service.health().unknown()) {
        return std::nullopt;
    }
    return Trouble {service.id_proto(),
        service.state(),
        events.isEmpty() ? service.health().lastMessage() : events.last().msg()};
}

/// `pod` is empty for a service. Source: Talos v1.13.9 internal/pkg/containers/cri,
/// parseContainerDisplay.
Async<Trouble> withLastLogLine(
    TalosConnectionPointer connection, Trouble trouble, QString pod, std::stop_token stop)
{
    talosapi::machine::LogsRequest request;
    request.setNamespace_(pod.isEmpty() ? u"system"_s : u"k8s.io"_s);
    request.setId_proto(pod.isEmpty() ? trouble.part : pod + u':' + trouble.part);
    request.setDriver(pod.isEmpty() ? 0 : 1);
    request.setTailLines(1);
    const auto pieces = co_await callStream<talosapi::common::Data>(
        connection, &MachineCalls::Logs, request, stop);
    if (!pieces && pieces.error().error.code == ErrorCode::Cancelled) {
        co_return std::unexpected(pieces.error().error);
    }
    QByteArray log; // what never started has none
    for (const auto &piece : pieces.value_or(QList<talosapi::common::Data>())) {
        log += piece.bytes();
    }
    if (const QString line = QString::fromUtf8(log).trimmed(); !trouble.words.contains(line)) {
        trouble.words += u" | "_s + line;
    }
    co_return trouble;
}

} // namespace

Async<QList<Trouble>> askForTroubles(TalosConnectionPointer connection, std::stop_token stop)
{
    CASTELLO_CO_TRY(reply,
        callUnary<talosapi::machine::ServiceListResponse>(connection,
            &MachineCalls::ServiceList,
            talosapi::common::Empty(),
            Effect::Reads,
            stop));
    CASTELLO_CO_TRY(pods, inspectStaticPods(connection, stop));
    QList<Trouble> troubles;
    const auto services = reply.messages().value(0).services();
    for (const auto &service : services) {
        const auto trouble = troubleOf(service);
        if (trouble && trouble->words.startsWith(u"Error running")) {
            CASTELLO_CO_TRY(told, withLastLogLine(connection, *trouble, QString(), stop));
            troubles.append(told);
        } else if (trouble) {
            troubles.append(*trouble);
        }
    }
    for (const TalosResource &pod : std::as_const(pods)) {
        for (const Trouble &trouble : containerTroubles(toJson(pod.spec).toObject())) {
            CASTELLO_CO_TRY(told, withLastLogLine(connection, trouble, pod.id, stop));
            troubles.append(told);
        }
    }
    co_return troubles;
}

} // namespace castello
