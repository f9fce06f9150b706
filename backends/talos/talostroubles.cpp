// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/talos/talostroubles.h"

#include "backends/talos/containers.h"
#include "backends/talos/grpccall.h"
#include "machine.pb.h"
#include "model/yaml/yamljson.h"

#include <QTimeZone>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds kLongestSilence {60};

TalosService toService(const machine::ServiceInfo &info)
{
    TalosService service {QString::fromStdString(info.id()), QString::fromStdString(info.state())};
    if (!info.health().unknown()) {
        service.isHealthy = info.health().healthy();
    }
    service.healthMessage = QString::fromStdString(info.health().last_message());
    for (const auto &event : info.events().events()) {
        const QDateTime time = QDateTime::fromSecsSinceEpoch(event.ts().seconds(), QTimeZone::UTC);
        service.events.append({time.addMSecs(event.ts().nanos() / 1'000'000),
            QString::fromStdString(event.state()),
            QString::fromStdString(event.msg())});
    }
    return service;
}

/// Source: Talos v1.13.9 internal/pkg/containers/cri, parseContainerDisplay.
machine::LogsRequest logsRequest(const LogSource &source, int tail, bool follows)
{
    const bool isService = source.kind == LogSource::Kind::Service;
    machine::LogsRequest request;
    request.set_namespace_(isService ? "system" : "k8s.io");
    request.set_id(talosLogId(source).toStdString());
    request.set_driver(isService ? 0 : 1);
    request.set_follow(follows);
    request.set_tail_lines(tail);
    return request;
}

/// `pod` is `NAMESPACE/NAME`, or empty for a service.
Async<Trouble> withLastLogLine(
    MachineApiPointer talos, Trouble trouble, QString pod, std::stop_token stop)
{
    LogSource source {LogSource::Kind::Service, {}, trouble.part};
    if (!pod.isEmpty()) {
        source = {LogSource::Kind::Container,
            {},
            trouble.part,
            pod.section(u'/', 0, 0),
            pod.section(u'/', 1)};
        source
            = (co_await pickContainer(talos, source, ContainerRun::Newest, stop)).value_or(source);
    }
    CASTELLO_CO_TRY(logged, lastLogLine(talos, source, stop));
    const QString plain = withPlainTime(logged);
    const QString line = plain == logged ? plain : plain.section(u' ', 1);
    if (!trouble.words.contains(line)) {
        trouble.words += (trouble.words.isEmpty() ? QString() : u" | "_s) + line;
    }
    co_return trouble;
}

/// Talos has no status of a static pod, or an old one, while no API server runs: the kubelet needs
/// one to authorise the request. The container runtime still knows which containers have exited.
Async<QList<Trouble>> stoppedControlPlanePods(
    MachineApiPointer talos, QList<Trouble> known, std::stop_token stop)
{
    const auto listed = co_await talos->containers(stop);
    if (!listed && listed.error().code == ErrorCode::Cancelled) {
        co_return std::unexpected(listed.error());
    }
    const QList<TalosContainer> containers = listed.value_or(QList<TalosContainer>());
    QList<Trouble> troubles;
    for (const QLatin1StringView name : kControlPlanePods) {
        QList<TalosContainer> own = containers;
        own.removeIf([name](const TalosContainer &it) {
            return !it.pod.startsWith(u"kube-system/"_s + name);
        });
        if (own.isEmpty() || std::ranges::contains(known, name, &Trouble::part)) {
            continue;
        }
        own.removeIf([name](const TalosContainer &it) { return it.name != name; });
        if (own.isEmpty()) { // only its sandbox exists while the image is pulled
            troubles.append({name, u"ContainerCreating"_s, {}});
        } else if (std::ranges::all_of(own, &TalosContainer::hasExited)) {
            const Trouble exited {name, u"Error"_s, {}};
            CASTELLO_CO_TRY(told, withLastLogLine(talos, exited, own.first().pod, stop));
            troubles.append(told);
        }
    }
    co_return troubles;
}

} // namespace

Async<QList<TalosService>> askForServices(TalosConnectionPointer connection, std::stop_token stop)
{
    CASTELLO_CO_TRY(reply,
        callUnary<machine::ServiceListResponse>(connection,
            "/machine.MachineService/ServiceList",
            common::Empty(),
            Effect::Reads,
            stop));
    QList<TalosService> services;
    for (const auto &message : reply.messages()) {
        std::ranges::transform(message.services(), std::back_inserter(services), toService);
    }
    co_return services;
}

Async<void> streamLog(TalosConnectionPointer connection,
    LogSource source,
    int tail,
    bool follows,
    TakePiece take,
    std::stop_token stop)
{
    using common::Data;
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
        const bool lacksEnd = isKernel && !data.bytes().ends_with('\n'); // one message each
        return take(lacksEnd ? data.bytes() + '\n' : data.bytes());
    };
    if (isKernel) {
        machine::DmesgRequest request;
        request.set_tail(tail == 0);
        request.set_follow(follows);
        CASTELLO_CO_CHECK(
            callLongStream<Data>(connection, "/machine.MachineService/Dmesg", request, pass, stop));
    } else {
        CASTELLO_CO_CHECK(callLongStream<Data>(connection,
            "/machine.MachineService/Logs",
            logsRequest(source, tail, follows),
            pass,
            stop));
    }
    co_return {};
}

Async<QList<Trouble>> findTroubles(MachineApiPointer talos, std::stop_token stop)
{
    CASTELLO_CO_TRY(services, talos->services(stop));
    CASTELLO_CO_TRY(pods, talos->resources(talosresource::kStaticPodStatus, stop));
    QList<Trouble> troubles;
    for (const TalosService &service : std::as_const(services)) {
        const auto trouble = service.trouble();
        if (trouble && trouble->words.startsWith(u"Error running")) {
            CASTELLO_CO_TRY(told, withLastLogLine(talos, *trouble, QString(), stop));
            troubles.append(told);
        } else if (trouble) {
            troubles.append(*trouble);
        }
    }
    for (const TalosResource &pod : std::as_const(pods)) {
        for (const Trouble &trouble : containerTroubles(toJson(pod.spec).toObject())) {
            CASTELLO_CO_TRY(told, withLastLogLine(talos, trouble, pod.id, stop));
            troubles.append(told);
        }
    }
    CASTELLO_CO_TRY(exited, stoppedControlPlanePods(talos, troubles, stop));
    co_return troubles + exited;
}

} // namespace castello
