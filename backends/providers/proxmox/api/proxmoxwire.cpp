// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/api/proxmoxwire.h"

#include "backends/async/gate.h"
#include "backends/log/calllog.h"
#include "backends/providers/proxmox/api/proxmoxerror.h"
#include "model/base/text.h"
#include "model/providers/proxmox/proxmoxsettings.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QLocale>
#include <QTimeZone>
#include <QUuid>

namespace castello {

namespace {

CASTELLO_LOG_CATEGORY(logProxmox, "proxmox")

/// Lets a server have kRequestsAtOnce of all requests, those for its fellow hosts included: it
/// passes them on, and holds them until they are answered. A request's deadline begins when its
/// turn has come.
class OrderlyTransport : public HttpTransport
{
public:
    explicit OrderlyTransport(std::shared_ptr<const HttpTransport> http)
        : m_http(std::move(http))
    { }

    [[nodiscard]] SocketAddress endpoint() const override { return m_http->endpoint(); }
    [[nodiscard]] Async<HttpResponse> send(HttpRequest request,
        std::chrono::milliseconds deadline,
        std::stop_token stop) const override
    {
        if (request.upload) { // takes minutes, in which the others would stand in line
            return m_http->send(std::move(request), deadline, std::move(stop));
        }
        return sendInTurn(m_gate, m_http, std::move(request), deadline, std::move(stop));
    }

private:
    // Free, by value: outlives the transport.
    static Async<HttpResponse> sendInTurn(Gate gate,
        std::shared_ptr<const HttpTransport> http,
        HttpRequest request,
        std::chrono::milliseconds deadline,
        std::stop_token stop)
    {
        CASTELLO_CO_TRY(place, gate.enter(stop));
        auto response = co_await http->send(std::move(request), deadline, stop);
        co_return response;
    }

    std::shared_ptr<const HttpTransport> m_http;
    Gate m_gate {kRequestsAtOnce};
};

Secret cookieOf(const ProxmoxTicket &ticket)
{
    return Secret(
        "PVEAuthCookie=" + percentEncode(QString::fromUtf8(ticket.cookie.reveal().toByteArray())));
}

Error ticketRefused(const HttpResponse &response, const QString &server, const QString &user)
{
    return {ErrorCode::PermissionDenied,
        Text::tr(
            "%1 no longer accepts the login session of %2; start the operation again to log in.")
            .arg(server, user),
        response.reason,
        {}};
}

// Free, by value: outlives the wire.
Async<ProxmoxAnswer> ask(ProxmoxAccess access,
    HttpRequest request,
    std::chrono::milliseconds deadline,
    std::stop_token stop)
{
    const auto http = access.http;
    const bool isRead = request.isRead();
    const bool isPerson = access.who.kind == ProxmoxCredentials::Kind::Password;
    if (isPerson) {
        CASTELLO_CO_TRY(ticket, access.logins.ticket(http, access.who, access.readDeadline, stop));
        request.secretHeaders.append({"Cookie", cookieOf(ticket)});
        if (!isRead) {
            request.secretHeaders.append({"CSRFPreventionToken", ticket.csrf});
        }
    } else {
        request.authorization = access.authorization;
    }
    CASTELLO_CO_TRY(response, http->send(std::move(request), deadline, std::move(stop)));
    if (response.status == 401 && isPerson) { // not tried again: the next one logs in anew
        access.logins.forget(http->endpoint(), access.who);
        co_return std::unexpected(ticketRefused(response, http->endpoint().host, access.who.name));
    }
    if (response.status != 200) {
        co_return std::unexpected(explainProxmoxAnswer(response, http->endpoint().host, isRead));
    }
    const QJsonDocument document = QJsonDocument::fromJson(response.body);
    if (!document.isObject()) {
        co_return failure(isRead ? ErrorCode::Unexpected : ErrorCode::UnknownOutcome,
            Text::tr("%1 does not respond like a Proxmox server; check the address and the port.")
                .arg(http->endpoint().host));
    }
    co_return ProxmoxAnswer {
        document.object().value(QLatin1StringView("data")), response.header("Date")};
}

Async<QJsonValue> dataOf(Async<ProxmoxAnswer> asked)
{
    CASTELLO_CO_TRY(answer, std::move(asked));
    co_return answer.data;
}

QByteArray target(const QStringList &path, const FormParameters &query)
{
    QByteArray target = "/api2/json";
    for (const QString &part : path) {
        target += '/' + percentEncode(part);
    }
    return query.isEmpty() ? target : target + '?' + encodeForm(query);
}

/// Of letters and digits alone, and long enough that no file holds it by chance.
QByteArray freshBoundary()
{
    return "castello" + QUuid::createUuid().toByteArray(QUuid::Id128);
}

} // namespace

// The one form that RFC 9110 5.6.7 lets servers write.
QDateTime ProxmoxAnswer::date() const
{
    QDateTime date = QLocale::c().toDateTime(
        QString::fromLatin1(dateHeader), QStringLiteral("ddd, dd MMM yyyy HH:mm:ss 'GMT'"));
    date.setTimeZone(QTimeZone::UTC);
    return date;
}

bool isTrue(const QJsonValue &value)
{
    return value.toVariant().toString() == QStringLiteral("1") || value.toBool();
}

ProxmoxWire::ProxmoxWire(ProxmoxAccess access, const ProxmoxConnection &connection)
    : m_access(std::move(access))
    , m_changeDeadline(connection.changeDeadline)
{ }

Result<ProxmoxWire> ProxmoxWire::create(
    const ProxmoxConnection &connection, std::shared_ptr<const AddressMap> addresses)
{
    auto endpoint = httpsEndpoint(connection.url, kProxmoxPort);
    if (!endpoint) {
        return std::unexpected(std::move(endpoint).error());
    }
    return create(connection,
        std::make_shared<const HttpClient>(
            std::move(*endpoint), connection.trust, std::move(addresses), logProxmox));
}

Result<ProxmoxWire> ProxmoxWire::create(
    const ProxmoxConnection &connection, std::shared_ptr<const HttpTransport> http)
{
    auto who = ProxmoxCredentials::parse(connection.credentials);
    if (!who) {
        return std::unexpected(std::move(who).error());
    }
    Secret authorization;
    if (who->kind == ProxmoxCredentials::Kind::Token) {
        authorization = Secret(QByteArray("PVEAPIToken=").append(who->secret.reveal()));
    }
    return ProxmoxWire({std::make_shared<const OrderlyTransport>(std::move(http)),
                           *std::move(who),
                           std::move(authorization),
                           connection.logins,
                           connection.readDeadline},
        connection);
}

Async<QJsonValue> ProxmoxWire::read(
    QStringList path, FormParameters query, std::stop_token stop) const
{
    return dataOf(readDated(std::move(path), std::move(query), std::move(stop)));
}

Async<ProxmoxAnswer> ProxmoxWire::readDated(
    QStringList path, FormParameters query, std::stop_token stop) const
{
    HttpRequest request {QByteArrayLiteral("GET"), target(path, query), {}, {}, {}};
    return ask(m_access, std::move(request), m_access.readDeadline, std::move(stop));
}

Async<QJsonValue> ProxmoxWire::change(
    QByteArray method, QStringList path, FormParameters parameters, std::stop_token stop) const
{
    HttpRequest request {method, {}, {}, {}, {}};
    if (method == "DELETE") { // with a body it is answered 501
        request.target = target(path, parameters);
    } else {
        request.target = target(path, {});
        request.headers = {{"Content-Type", "application/x-www-form-urlencoded"}};
        request.body = encodeForm(parameters);
    }
    return dataOf(ask(m_access, std::move(request), m_changeDeadline, std::move(stop)));
}

// By hand: the server wants the boundary without quotes, the names of headers in this case, and
// Content-Disposition as the first of the file. Source: pve-http-server 6.0, as recorded from 9.2.
Async<QJsonValue> ProxmoxWire::upload(QStringList path,
    FormParameters fields,
    QString fileName,
    HttpFile file,
    std::stop_token stop) const
{
    const QByteArray boundary = freshBoundary();
    const QByteArray begin = "--" + boundary + "\r\nContent-Disposition: form-data; name=\"";
    QByteArray head;
    for (const auto &[name, value] : fields) {
        head += begin + name.toUtf8() + "\"\r\n\r\n" + value.toUtf8() + "\r\n";
    }
    head += begin + "filename\"; filename=\"" + fileName.toUtf8()
        + "\"\r\nContent-Type: application/octet-stream\r\n\r\n";
    HttpRequest request {"POST", target(path, {}), {}, {}, std::move(head)};
    request.headers = {{"Content-Type", "multipart/form-data; boundary=" + boundary}};
    request.upload = std::move(file);
    request.tail = "\r\n--" + boundary + "--\r\n";
    return dataOf(ask(m_access, std::move(request), m_changeDeadline, std::move(stop)));
}

} // namespace castello
