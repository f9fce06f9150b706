// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/endpoint.h"
#include "backends/lab/guests/face/guestserver.h"
#include "backends/lab/shell/httpserver.h"

namespace castello::lab {

class GuestPark;

/// What Traefik answers to a request that has come in at this machine.
[[nodiscard]] HttpResponse serveIngress(const QString &host, GuestPark &park, int vmid);

/// Traefik's entry point for HTTPS.
class IngressServer final : public GuestServer
{
public:
    /// Errors: those of serverCertificate; Unexpected (no port).
    [[nodiscard]] static Result<std::unique_ptr<GuestServer>> start(
        GuestPark &park, const Endpoint &endpoint);

    IngressServer(GuestPark &park, int vmid, HttpServerOptions options);
    [[nodiscard]] quint16 port() const override { return m_server.port(); }

private:
    HttpServer m_server;
};

} // namespace castello::lab
