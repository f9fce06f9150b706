// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/http/addressmap.h"

namespace castello {

/// The Host header of a request to this server: without the port where that is HTTPS's own
/// (RFC 9110 4.2.3). Whoever signs the header needs it byte for byte.
[[nodiscard]] inline QByteArray hostHeaderFor(const SocketAddress &server)
{
    const QByteArray name = server.host.toUtf8();
    const QByteArray host = name.contains(':') ? '[' + name + ']' : name;
    return server.port == 443 ? host : host + ':' + QByteArray::number(server.port);
}

} // namespace castello
