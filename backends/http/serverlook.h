// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/http/addressmap.h"
#include "backends/http/tlstrust.h"

#include <QDateTime>

#include <chrono>
#include <memory>
#include <stop_token>

namespace castello {

/// What a server shows of itself before anybody has said who they are.
struct ServerLook
{
    QString fingerprint; ///< SHA-256 of its certificate, `AA:BB:…`, as Proxmox's interface shows it
    QString issuer; ///< common name of who signed it
    QStringList names; ///< that the certificate was made out for, addresses included
    QDateTime validUntil;
    bool carriesName = false; ///< whether the name that was asked for is among them
    QList<QSslCertificate> chain; ///< as presented; Proxmox's own has the server's only
    /// Why it is not trusted; unset when it is. A trusted one may yet carry another name.
    std::optional<Error> distrust;
};

/// Opens TLS to an endpoint and closes it again; no request and no credential is sent, whatever the
/// certificate. Judged by `trust`, which a pin makes stricter or another: pass the default one to
/// learn whether this computer's authorities know the server. `usualPort` is suggested where no TLS
/// is spoken.
///
/// Errors: Unreachable (no connection or no TLS), Timeout, Cancelled, InvalidInput (the trust
/// cannot be read).
[[nodiscard]] Async<ServerLook> lookAtServer(SocketAddress endpoint,
    TlsTrust trust,
    std::shared_ptr<const AddressMap> addresses,
    std::chrono::milliseconds patience,
    std::stop_token stop,
    quint16 usualPort = 443);

} // namespace castello
