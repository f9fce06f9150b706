// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/kubernetes/podstreams.h"

#include "backends/http/formencoding.h"
#include "model/health/healthitem.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTcpSocket>

using namespace Qt::StringLiterals;

namespace castello {

namespace {

constexpr qsizetype kLongestVerdict = 64 * 1024;

QByteArray targetInPod(const LogSource &pod, const QByteArray &part, const FormParameters &query)
{
    return "/api/v1/namespaces/" + percentEncode(pod.space) + "/pods/" + percentEncode(pod.pod)
        + '/' + part + '?' + encodeForm(query);
}

Result<int> exitCodeOf(const QByteArray &said, const ExecOrder &order)
{
    const QJsonObject status = QJsonDocument::fromJson(said).object();
    if (status.isEmpty()) {
        return failure(ErrorCode::Unreachable,
            ChannelSocket::tr(
                "The connection to the pod %1 ended before the command in the pod finished.")
                .arg(order.container.pod));
    }
    if (status[u"status"] == "Success"_L1) {
        return 0;
    }
    for (const QJsonValue cause : status[u"details"][u"causes"].toArray()) {
        if (cause[u"reason"] == "ExitCode"_L1) {
            return cause[u"message"].toString().toInt();
        }
    }
    return failure(ErrorCode::InvalidInput,
        ChannelSocket::tr(
            "“%1” could not be run in %2; minimal images often have no shell or tools.")
            .arg(order.command.value(0), order.container.toString()),
        quoted(status[u"message"].toString()));
}

/// Neither side gets more than the other can take.
void joinToChannel(QTcpSocket *connection, ChannelSocket *channels)
{
    const auto pass = [connection, channels] {
        const bool isOver = connection->state() == QAbstractSocket::UnconnectedState;
        while (connection->bytesAvailable() > 0 && (isOver || channels->hasRoom())) {
            channels->send(0, connection->read(ChannelSocket::kBuffer / 8));
        }
        if (isOver) {
            channels->close();
        }
    };
    QObject::connect(connection, &QIODevice::readyRead, channels, pass);
    QObject::connect(connection, &QAbstractSocket::disconnected, channels, pass);
    QObject::connect(channels, &ChannelSocket::roomMade, channels, pass);
    QObject::connect(connection, &QIODevice::bytesWritten, channels, [connection, channels] {
        channels->setPaused(connection->bytesToWrite() > ChannelSocket::kBuffer);
    });
    pass();
}

} // namespace

Async<int> execInPod(KubernetesRoute route,
    ExecOrder order,
    std::function<void(ChannelSocket *)> use,
    std::stop_token stop)
{
    const QString yes = u"true"_s;
    FormParameters query {{u"container"_s, order.container.name},
        {u"stdin"_s, yes},
        {u"stdout"_s, yes},
        {order.hasTerminal ? u"tty"_s : u"stderr"_s, yes}};
    for (const QString &word : std::as_const(order.command)) {
        query.append({u"command"_s, word});
    }
    QByteArray status;
    const std::function<void(ChannelSocket *)> listen = [&](ChannelSocket *channels) {
        QObject::connect(channels,
            &ChannelSocket::received,
            channels,
            [&status](quint8 channel, const QByteArray &bytes) {
                if (channel == ExecChannel::Status && status.size() < kLongestVerdict) {
                    status += bytes;
                }
            });
        use(channels);
    };
    CASTELLO_CO_CHECK(openChannels(route,
        targetInPod(order.container, "exec", query),
        "v5.channel.k8s.io, v4.channel.k8s.io",
        listen,
        stop));
    co_return exitCodeOf(status, order);
}

Async<void> forwardConnection(KubernetesRoute route,
    LogSource pod,
    quint16 port,
    QTcpSocket *connection,
    std::stop_token stop)
{
    std::array<bool, 2> hasBegun {}; // data and errors: the first message of each is the port
    QByteArray refusal;
    connection->setReadBufferSize(ChannelSocket::kBuffer);
    const std::function<void(ChannelSocket *)> join = [&](ChannelSocket *channels) {
        QObject::connect(channels,
            &ChannelSocket::received,
            channels,
            [&, channels](quint8 channel, const QByteArray &bytes) {
                if (channel > 1 || !std::exchange(hasBegun.at(channel), true)) {
                    return;
                }
                if (channel == 1) {
                    refusal = (refusal + bytes).left(kLongestVerdict);
                } else if (connection->state() == QAbstractSocket::ConnectedState) {
                    connection->write(bytes);
                    channels->setPaused(connection->bytesToWrite() > ChannelSocket::kBuffer);
                }
            });
        joinToChannel(connection, channels);
    };
    const QByteArray target
        = targetInPod(pod, "portforward", {{u"ports"_s, QString::number(port)}});
    CASTELLO_CO_CHECK(openChannels(route, target, "v4.channel.k8s.io", join, stop));
    if (!refusal.isEmpty()) {
        co_return failure(ErrorCode::Unreachable,
            ChannelSocket::tr("Port %1 of the pod %2 does not respond.")
                .arg(QString::number(port), pod.pod),
            quoted(QString::fromUtf8(refusal)));
    }
    co_return {};
}

} // namespace castello
