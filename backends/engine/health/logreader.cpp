// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/health/logreader.h"

#include "backends/engine/core/site.h"
#include "backends/talos/containers.h"
#include "model/base/text.h"
#include "model/health/assess.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr Backoff kAgain {std::chrono::seconds(1), std::chrono::seconds(10), 2};

/// Static pods are asked of Talos, which answers when the API server is what fails.
LogSource atTalos(const LogSource &source)
{
    return source.name.startsWith(u"kube-") && source.kind == LogSource::Kind::Service
        ? LogSource {LogSource::Kind::Container,
              source.machine,
              source.name,
              u"kube-system"_s,
              source.name + u'-' + source.machine}
        : source;
}

Async<void> readOnce(LookoutPointer lookout,
    LogOrder order,
    std::function<void(QByteArrayView)> take,
    std::stop_token stop)
{
    if (order.source.kind == LogSource::Kind::Container) {
        const auto kubernetes = lookout->cluster->kubernetes();
        if (!kubernetes) {
            co_return std::unexpected(kubernetes.error());
        }
        co_return co_await streamPodLog(kubernetes->route(), order, take, stop);
    }
    const auto talos = lookout->talos(order.source.machine);
    if (!talos) {
        co_return std::unexpected(talos.error());
    }
    const TakePiece pass = [&take](QByteArrayView piece) {
        take(piece);
        return Result<void>();
    };
    LogSource source = atTalos(order.source);
    if (source.kind == LogSource::Kind::Container) {
        const ContainerRun run = order.isPrevious ? ContainerRun::Previous : ContainerRun::Newest;
        CASTELLO_CO_TRY(picked, pickContainer(*talos, source, run, stop));
        source = picked;
    }
    co_return co_await (*talos)->log(source, order.tail, order.follows, pass, stop);
}

std::unexpected<Error> noSuchLog(
    const ObservedCastle &seen, const LogSource &source, const Error &said)
{
    QStringList services;
    const InspectedMachine machine = seen.machines[source.machine];
    for (const TalosService &service : machine.services) {
        services.append(service.id);
    }
    return failure(ErrorCode::NotFound,
        Text::tr("%1 has no log of “%2”; its services are: %3")
            .arg(source.machine, source.name, services.join(u", "_s)),
        said.detail);
}

/// Talos knows no tail of the kernel's log.
Async<void> readKernelTail(LookoutPointer lookout,
    LogOrder order,
    LogLines *log,
    LogListener listener,
    std::stop_token stop)
{
    QStringList lines;
    order.follows = false;
    const std::function<void(QByteArrayView)> take
        = [&](QByteArrayView piece) { lines += log->take(piece); };
    CASTELLO_CO_CHECK(readOnce(lookout, order, take, stop));
    listener.onLines(lines.last(std::min<qsizetype>(order.tail, lines.size())));
    co_return {};
}

} // namespace

bool hasPreviousRun(const LogSource &source)
{
    return atTalos(source).kind == LogSource::Kind::Container;
}

Result<LogSource> findLog(const ObservedCastle &seen, const QString &name)
{
    const QStringList parts = name.split(u'/');
    if (parts.size() <= 2 && seen.machines.contains(parts.first())) {
        return LogSource {parts.size() == 1 ? LogSource::Kind::Kernel : LogSource::Kind::Service,
            parts.first(),
            parts.value(1)};
    }
    if (seen.kubernetesTrouble) {
        return std::unexpected(*seen.kubernetesTrouble);
    }
    if (const QJsonObject pod = seen.objects[Watched::Pods].value(name.section(u'/', 0, 1));
        parts.size() == 3 && !pod.isEmpty()) {
        return LogSource {
            LogSource::Kind::Container, machineOfPod(pod), parts.at(2), parts.at(0), parts.at(1)};
    }
    return findWorkload(seen, name).and_then([&](const Workload &workload) -> Result<LogSource> {
        const QList<LogSource> logs = healthOf(seen, workload).logs;
        if (logs.isEmpty()) {
            return failure(ErrorCode::NotFound,
                Text::tr("%1 has no pods, so it has no log; check its events for the cause")
                    .arg(name));
        }
        return logs.first();
    });
}

Async<void> readLog(
    LookoutPointer lookout, LogOrder order, LogListener listener, std::stop_token stop)
{
    LogLines log;
    order.follows = order.follows && !order.isPrevious;
    // Its times are reckoned anew for each reader, so that its lines are not known again.
    const bool isKernel = order.source.kind == LogSource::Kind::Kernel;
    if (isKernel && order.tail >= 0) {
        const auto read = co_await readKernelTail(lookout, order, &log, listener, stop);
        if (!order.follows) {
            co_return read;
        }
        order.tail = read ? 0 : -1;
    }
    bool isBroken = false;
    bool wasRead = false;
    int attempt = 0;
    const auto tell = [&](QStringList lines) {
        if (!lines.isEmpty()) {
            std::ranges::transform(lines, lines.begin(), withPlainTime);
            attempt = 0;
            listener.onLines(lines);
        }
    };
    const std::function<void(QByteArrayView)> take = [&](QByteArrayView piece) {
        wasRead = true;
        if (std::exchange(isBroken, false)) {
            listener.onBreak({});
        }
        tell(log.take(piece));
    };
    for (;; ++attempt) {
        const auto read = co_await readOnce(lookout, order, take, stop);
        const ErrorCode why
            = read ? ErrorCode::Timeout : read.error().code; // or its container ended
        const bool isUnknownName = why == ErrorCode::Unexpected && !wasRead
            && order.source.kind == LogSource::Kind::Service;
        if (isUnknownName) {
            co_return noSuchLog(lookout->seen, order.source, read.error());
        }
        if (!order.follows || why == ErrorCode::Cancelled || why == ErrorCode::NotFound) {
            tell(log.finish());
            co_return read;
        }
        if (why != ErrorCode::Timeout && !std::exchange(isBroken, true)) {
            listener.onBreak(read.error());
        }
        log.beginAgain();
        if (isKernel) {
            order.tail = isBroken ? -1 : 0;
        }
        const auto pause = kAgain.after(attempt) * qint64(lookout->site->speed + 0.5);
        CASTELLO_CO_CHECK(lookout->site->clock->sleepFor(pause, stop));
    }
}

} // namespace castello
