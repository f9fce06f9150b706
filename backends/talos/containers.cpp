// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0

#include "backends/talos/containers.h"

#include "model/base/text.h"

namespace castello {

using namespace Qt::StringLiterals;

TalosContainer toTalosContainer(const QString &id, const QString &status)
{
    return {id.section(u':', 0, 0),
        id.section(u':', 1, 1),
        id.section(u':', 2),
        status == u"CONTAINER_EXITED"};
}

QString talosLogId(const LogSource &source)
{
    if (source.kind != LogSource::Kind::Container) {
        return source.name;
    }
    return u"%1/%2:%3"_s.arg(source.space, source.pod, source.name)
        + (source.containerId.isEmpty() ? QString() : u':' + source.containerId);
}

Async<QString> lastLogLine(MachineApiPointer talos, LogSource source, std::stop_token stop)
{
    QByteArray log;
    const TakePiece take = [&log](QByteArrayView piece) {
        log += piece;
        return Result<void>();
    };
    const auto read = co_await talos->log(source, 1, false, take, stop);
    if (!read && read.error().code == ErrorCode::Cancelled) {
        co_return std::unexpected(read.error());
    }
    co_return QString::fromUtf8(log).trimmed();
}

Async<LogSource> pickContainer(
    MachineApiPointer talos, LogSource source, ContainerRun run, std::stop_token stop)
{
    // Talos fails the whole list when a container is removed meanwhile, as in a crash loop.
    constexpr int kAttempts = 3;
    auto containers = co_await talos->containers(stop);
    for (int attempt = 1;
        attempt < kAttempts && !containers && containers.error().code == ErrorCode::NotFound;
        ++attempt) {
        containers = co_await talos->containers(stop);
    }
    if (!containers && containers.error().code != ErrorCode::Unexpected) {
        co_return std::unexpected(containers.error());
    }
    QStringList exited;
    for (const TalosContainer &container : containers.value_or(QList<TalosContainer>())) {
        if (container.pod != source.space + u'/' + source.pod || container.name != source.name) {
            continue;
        }
        if (container.hasExited) {
            exited.append(container.id);
        } else if (run == ContainerRun::Newest) {
            source.containerId = container.id;
            co_return source;
        }
    }
    if (exited.isEmpty() && run == ContainerRun::Previous) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("%1 has no previous run on %2. Omit --previous to read the current log")
                .arg(source.name, source.machine));
    }
    // The list has no times, but each line of a log starts with one.
    LogSource newest = source;
    newest.containerId = exited.value(0);
    QString newestLine;
    for (const QString &id : exited.size() > 1 ? exited : QStringList()) {
        source.containerId = id;
        CASTELLO_CO_TRY(line, lastLogLine(talos, source, stop));
        if (line > newestLine) {
            newestLine = line;
            newest = source;
        }
    }
    co_return newest;
}

} // namespace castello
