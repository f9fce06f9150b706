// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QTcpServer>

#include <functional>
#include <optional>

namespace castello::lab {

/// An HTTP proxy on loopback, by which programs that know nothing of the lab reach its machines at
/// their own addresses. It takes CONNECT only, and leads nowhere but into the lab.
class LabProxy : public QTcpServer
{
public:
    /// The port of loopback that stands for that one; nothing = nobody listens there.
    using Lookup = std::function<std::optional<quint16>(const QString &host, quint16 port)>;

    explicit LabProxy(Lookup lookup);

private:
    void readHead(QTcpSocket *client);

    Lookup m_lookup;
};

} // namespace castello::lab
