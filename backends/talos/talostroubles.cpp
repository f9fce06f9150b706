// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/talos/talostroubles.h"

#include "backends/talos/grpccall.h"
#include "machine.qpb.h"
#include "machine_client.grpc.qpb.h"
#include "model/yaml/yamljson.h"

#include <QTimeZone>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

using MachineCalls = talosapi::machine::MachineService::Client;

constexpr std::chrono::seconds kLongestSilence {60};

TalosService toService(const talosapi::machine::ServiceInfo &info)
{
    TalosService service {info.id_proto(), info.state()};
    if (!info.health().unknown()) {
        service.isHealthy = info.health().healthy();
    }
    service.healthMessage = info.health().lastMessage();
    for (const auto &event : info.events().events()) {
        const QDateTime time = QDateTime::fromSecsSinceEpoch(event.ts().seconds(), QTimeZone::UTC);
        service.events.append(
            {time.addMSecs(event.ts().nanos() / 1'000'000), event.state(), event.msg()});
    }
    return service;
}

/// Source: Talos v1.13.9 internal/pkg/containers/cri, parseContainerDisplay.
talosapi::machine::LogsRequest logsRequest(const LogSource &source, int tail, bool follows)
{
    const bool isService = source.kind == LogSource::Kind::Service;
    talosapi::machine::LogsRequest request;
    request.setNamespace_(isService ? u"system"_s : u"k8s.io"_s);
    request.setId_proto(
        isService ? source.name : u"%1/%2:%3"_s.arg(source.space, source.pod, source.name));
    request.setDriver(isService ? 0 : 1);
    request.setFollow(follows);
    request.setTailLines(tail);
    return request;
}

/// `pod` is `NAMESPACE/NAME`, or empty for a service.
Async<Trouble> withLastLogLine(
    TalosConnectionPointer connection, Trouble trouble, QString pod, std::stop_token stop)
{
    const LogSource source {pod.isEmpty() ? LogSource::Kind::Service : LogSource::Kind::Container,
        {},
        trouble.part,
        pod.section(u'/', 0, 0),
        pod.section(u'/', 1)};
    QByteArray log; // what never started has none
    const TakePiece take = [&log](QByteArrayView piece) {
        log += piece;
        return Result<void>();
    };
    const auto read = co_await streamLog(connection, source, 1, false, take, stop);
    if (!read && read.error().code == ErrorCode::Cancelled) {
        co_return std::unexpected(read.error());
    }
    if (const QString line = QString::fromUtf8(log).trimmed(); !trouble.words.contains(line)) {
        trouble.words += u" | "_s + line;
    }
    co_return trouble;
}

} // namespace

Async<QList<TalosService>> askForServices(TalosConnectionPointer connection, std::stop_token stop)
{
    CASTELLO_CO_TRY(reply,
        callUnary<talosapi::machine::ServiceListResponse>(connection,
            &MachineCalls::ServiceList,
            talosapi::common::Empty(),
            Effect::Reads,
            stop));
    QList<TalosService> services;
    const auto told = reply.messages().value(0).services();
    std::ranges::transform(told, std::back_inserter(services), toService);
    co_return services;
}

Async<void> streamLog(TalosConnectionPointer connection,
    LogSource source,
    int tail,
    bool follows,
    TakePiece take,
    std::stop_token stop)
{
    using talosapi::common::Data;
    if (follows) { // whether it is there at all is not waited for as long
        if (auto services = co_await askForServices(connection, stop); !services) {
            Error error = std::move(services).error();
            error.code = error.code == ErrorCode::Timeout ? ErrorCode::Unreachable
                                                          : error.code; // no quiet log
            co_return std::unexpected(error);
        }
        auto patient = std::make_shared<TalosConnection>(*connection);
        patient->patience.read = kLongestSilence;
        connection = patient;
    }
    const bool isKernel = source.kind == LogSource::Kind::Kernel;
    const std::function<Result<void>(const Data &)> pass = [&take, isKernel](const Data &data) {
        const bool lacksEnd = isKernel && !data.bytes().endsWith('\n'); // one message each
        return take(lacksEnd ? data.bytes() + '\n' : data.bytes());
    };
    if (isKernel) {
        talosapi::machine::DmesgRequest request;
        request.setTail(tail == 0);
        request.setFollow(follows);
        CASTELLO_CO_CHECK(
            callLongStream<Data>(connection, &MachineCalls::Dmesg, request, pass, stop));
    } else {
        CASTELLO_CO_CHECK(callLongStream<Data>(
            connection, &MachineCalls::Logs, logsRequest(source, tail, follows), pass, stop));
    }
    co_return {};
}

Async<QList<Trouble>> askForTroubles(TalosConnectionPointer connection, std::stop_token stop)
{
    CASTELLO_CO_TRY(services, askForServices(connection, stop));
    CASTELLO_CO_TRY(pods, inspectStaticPods(connection, stop));
    QList<Trouble> troubles;
    for (const TalosService &service : std::as_const(services)) {
        const auto trouble = service.trouble();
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
