// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/health/podaccess.h"

#include "backends/async/bell.h"
#include "backends/engine/core/site.h"
#include "model/base/text.h"
#include "model/health/workloads.h"

#include <QTcpServer>
#include <QTcpSocket>

#include <list>

namespace castello {

namespace {

Result<LogSource> containerIn(const ObservedCastle &seen, const QString &name)
{
    if (!seen.isDeployed()) {
        return failure(ErrorCode::NotFound, HealthReport().summary());
    }
    return seen.kubernetesTrouble ? std::unexpected(*seen.kubernetesTrouble)
                                  : findContainer(seen, name);
}

Async<void> joinToPod(
    LookoutPointer lookout, ForwardOrder order, QTcpSocket *connection, std::stop_token stop)
{
    if (lookout->seen.kubernetesTrouble) {
        CASTELLO_CO_CHECK(lookAtObjects(lookout, Watched::Pods, stop));
    }
    const auto pod = containerIn(lookout->seen, order.name);
    if (!pod) {
        co_return std::unexpected(pod.error());
    }
    co_return co_await forwardConnection(
        lookout->cluster->kubernetes()->route(), *pod, order.port, connection, stop);
}

Async<void> serveForwarded(LookoutPointer lookout,
    ForwardOrder order,
    ForwardListener listener,
    QTcpSocket *connection,
    std::stop_token stop)
{
    Result<void> joined = co_await joinToPod(lookout, order, connection, stop);
    if (!joined && co_await lookAtObjects(lookout, Watched::Pods, stop)
        && joined.error().code == ErrorCode::NotFound) {
        joined = co_await joinToPod(lookout, order, connection, stop); // nothing of it was read yet
    }
    if (!joined && !stop.stop_requested()) {
        listener.onTrouble(joined.error());
    }
    QObject::connect(connection, &QAbstractSocket::disconnected, connection, &QObject::deleteLater);
    if (connection->state() == QAbstractSocket::UnconnectedState) {
        connection->deleteLater();
    }
    connection->disconnectFromHost();
    co_return {};
}

} // namespace

Async<int> runInPod(SitePointer site,
    QString name,
    QStringList command,
    bool hasTerminal,
    std::function<void(const LogSource &, ChannelSocket *)> use,
    std::stop_token stop)
{
    CASTELLO_CO_TRY(lookout, inspect(site, stop));
    const auto container = containerIn(lookout->seen, name);
    if (!container) {
        co_return std::unexpected(container.error());
    }
    const ExecOrder order {*container, command, hasTerminal};
    const std::function<void(ChannelSocket *)> pass
        = [&](ChannelSocket *channels) { use(*container, channels); };
    co_return co_await execInPod(lookout->cluster->kubernetes()->route(), order, pass, stop);
}

Async<void> forwardPort(
    SitePointer site, ForwardOrder order, ForwardListener listener, std::stop_token stop)
{
    CASTELLO_CO_TRY(lookout, inspect(site, stop));
    const auto pod = containerIn(lookout->seen, order.name);
    if (!pod) {
        co_return std::unexpected(pod.error());
    }
    order.port = order.port != 0 ? order.port : firstPortOf(lookout->seen, *pod);
    if (order.port == 0) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("%1 declares no port; specify the port that it listens on")
                .arg(pod->toString()));
    }
    QTcpServer server;
    if (!server.listen(QHostAddress::LocalHost, order.localPort)) {
        co_return failure(ErrorCode::Conflict,
            Text::tr("port %1 of this computer cannot be used; choose another port")
                .arg(order.localPort),
            server.errorString());
    }
    order.localPort = server.serverPort();
    listener.onListening(order);

    Bell knock;
    QObject::connect(
        &server, &QTcpServer::pendingConnectionAvailable, &server, [&knock] { knock.ring(); });
    std::list<Async<void>> connections;
    while (co_await knock.wait(site->clock.get(), std::chrono::hours(24), stop)) {
        connections.remove_if([](const Async<void> &it) { return it.isReady(); });
        while (QTcpSocket *connection = server.nextPendingConnection()) {
            connections.push_back(serveForwarded(lookout, order, listener, connection, stop));
        }
    }
    for (auto &connection : connections) {
        co_await connection;
    }
    co_return unlessStopped(stop);
}

} // namespace castello
