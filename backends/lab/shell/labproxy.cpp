// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/shell/labproxy.h"

#include <QTcpSocket>
#include <QUrl>

namespace castello::lab {

namespace {

constexpr qint64 kLongestProxyHead = 8192;

void refuseTunnel(QTcpSocket *client, const QByteArray &status)
{
    client->write("HTTP/1.1 " + status + "\r\nContent-Length: 0\r\n\r\n");
    client->disconnectFromHost();
}

void relay(QTcpSocket *from, QTcpSocket *to)
{
    to->write(from->readAll());
    QObject::connect(from, &QTcpSocket::readyRead, to, [=] { to->write(from->readAll()); });
    QObject::connect(from, &QTcpSocket::disconnected, to, &QTcpSocket::disconnectFromHost);
}

} // namespace

LabProxy::LabProxy(Lookup lookup)
    : m_lookup(std::move(lookup))
{
    connect(this, &QTcpServer::pendingConnectionAvailable, this, [this] {
        while (QTcpSocket *client = nextPendingConnection()) {
            connect(client, &QTcpSocket::disconnected, client, &QObject::deleteLater);
            connect(client, &QTcpSocket::readyRead, this, [this, client] { readHead(client); });
        }
    });
}

void LabProxy::readHead(QTcpSocket *client)
{
    const qsizetype end = client->peek(kLongestProxyHead).indexOf("\r\n\r\n");
    if (end < 0 && client->bytesAvailable() < kLongestProxyHead) {
        return;
    }
    disconnect(client, &QTcpSocket::readyRead, this, nullptr);
    const QByteArrayList words = client->read(end + 4).split(' ');
    if (end < 0 || words.first() != "CONNECT") {
        refuseTunnel(client, "405 Method Not Allowed");
        return;
    }
    const QUrl target(QString::fromLatin1("//" + words.value(1)));
    const auto port = m_lookup(target.host(), quint16(target.port(0)));
    if (!port) {
        refuseTunnel(client, "502 Nobody listens there in the lab");
        return;
    }
    auto *guest = new QTcpSocket(client);
    connect(guest, &QTcpSocket::errorOccurred, client, &QTcpSocket::disconnectFromHost);
    connect(guest, &QTcpSocket::connected, client, [client, guest] {
        client->write("HTTP/1.1 200 Connection established\r\n\r\n");
        relay(client, guest);
        relay(guest, client);
    });
    guest->connectToHost(QHostAddress::LocalHost, *port);
}

} // namespace castello::lab
