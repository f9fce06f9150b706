// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/secrets/secret.h"

#include <QByteArray>
#include <QList>
#include <QString>

#include <functional>
#include <optional>

class QAbstractSocket;

namespace castello {

struct HttpHeader
{
    QByteArray name;
    QByteArray value;
    friend bool operator==(const HttpHeader &, const HttpHeader &) = default;
};

/// A header whose value nobody may see.
struct SecretHeader
{
    QByteArray name;
    Secret value;
};

/// Told how many bytes of a file are through, and how many there are; 0 = not known.
using HttpProgress = std::function<void(qint64 done, qint64 total)>;

/// A file that is read or written while it travels, and never held in memory.
struct HttpFile
{
    QString path;
    HttpProgress onProgress {};
};

struct HttpResponse;

/// One request as it goes on the wire. Content-Length, Host and Connection are added when it is
/// sent.
struct HttpRequest
{
    QByteArray method = QByteArrayLiteral("GET");
    QByteArray target; ///< path and query, percent-encoded (formencoding.h)
    QList<HttpHeader> headers; ///< nothing secret
    Secret authorization; ///< value of the Authorization header; empty = none
    std::optional<QByteArray> body; ///< unset = no body and no Content-Length
    QList<SecretHeader> secretHeaders {};
    std::optional<HttpFile> upload {}; ///< follows `body`
    QByteArray tail {}; ///< follows `upload`
    std::optional<HttpFile> download {}; ///< takes the body of a successful answer; is overwritten
    /// Takes it in pieces instead, as they come.
    std::function<void(QByteArrayView bytes)> onBody {};
    /// Asks to switch to this protocol. After a 101, `onUpgrade` gets the connection and the
    /// answer, whose body is what was read of the new protocol already. The call then has no
    /// deadline, and returns that answer when the connection has ended.
    QByteArray upgrade {};
    std::function<void(QAbstractSocket *, const HttpResponse &)> onUpgrade {};

    /// Whether repeating it cannot change anything (RFC 9110 9.2.1).
    [[nodiscard]] bool isRead() const { return method == "GET" || method == "HEAD"; }
};

/// An answer, complete.
struct HttpResponse
{
    int status = 0;
    QString reason; ///< the reason phrase: Proxmox tells its errors here
    QList<HttpHeader> headers; ///< in the order received; names can repeat
    QByteArray body;

    [[nodiscard]] bool isSuccess() const { return status >= 200 && status < 300; }
    /// Value of the first header of that name, in any case; empty when there is none.
    [[nodiscard]] QByteArray header(QByteArrayView name) const;
};

} // namespace castello
