// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/pve/pveapi.h"

#include "backends/lab/core/faults/faultyrequest.h"
#include "backends/lab/core/faults/faultytask.h"
#include "backends/lab/core/pve/formats.h"
#include "backends/lab/core/pve/multipart.h"

#include <QJsonDocument>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

constexpr QByteArrayView kBase = "/api2/json";

/// The one call that takes a file.
bool isUpload(const ApiRequest &request)
{
    return request.method == "POST" && request.path.endsWith("/upload");
}

/// Behind `/api2/` stands the format of the answers; the lab has one.
ApiResponse wrongFormat(const QByteArray &path)
{
    constexpr QByteArrayView root = "/api2/";
    if (!path.startsWith(root)) {
        return textResponse(501, "no such uri");
    }
    const QByteArray rest = path.sliced(root.size());
    const qsizetype slash = rest.indexOf('/');
    return textResponse(501,
        "no formatter for uri " + (slash < 0 ? "/" : rest.sliced(slash)) + ", "
            + (slash < 0 ? rest : rest.left(slash)));
}

/// What is wrong with a request as such; nothing when it may go on.
std::optional<ApiResponse> transportError(const ApiRequest &request, const PveRelease &release)
{
    static const QList<QByteArray> methods {"GET", "POST", "PUT", "DELETE"};
    if (!methods.contains(request.method)) {
        return bareResponse(501, "method '" + request.method + "' not available");
    }
    if (!request.path.startsWith(kBase)) {
        return wrongFormat(request.path);
    }
    const bool takesBody = request.method == "POST" || request.method == "PUT";
    if (!takesBody && !request.body.isEmpty()) {
        return textResponse(501, "Unexpected content for method '" + request.method + "'");
    }
    if (isUpload(request) && !multipartBoundary(request.contentType).isEmpty()) {
        return std::nullopt;
    }
    if (request.body.size() > release.maximumBody()) {
        return textResponse(501, "for data too large");
    }
    const QByteArray type = request.contentType.split(';').first().trimmed();
    if (!request.body.isEmpty() && type != "application/x-www-form-urlencoded"
        && type != "application/json" && !type.isEmpty()) {
        return textResponse(506, "upload 'Content-Type '" + type + "' not implemented");
    }
    return std::nullopt;
}

/// Older servers tell the text of an error in the reason phrase alone.
ApiResponse withoutMessage(ApiResponse response)
{
    QJsonObject body = QJsonDocument::fromJson(response.body).object();
    if (response.status >= 400 && body.contains(u"message"_s)) {
        body.remove(u"message"_s);
        response.body = QJsonDocument(body).toJson(QJsonDocument::Compact);
    }
    return response;
}

QString filledIn(QString path, const Parameters &values)
{
    for (const auto &[name, value] : values.asKeyValueRange()) {
        path.replace(u'{' + name + u'}', value);
    }
    return path;
}

/// Rules of what stands in a path.
ParameterRule pathRule(const QString &name)
{
    if (name == u"vmid") {
        return {.name = name, .type = ParameterType::Integer, .format = checkVmid};
    }
    return {.name = name};
}

/// The ticket among the cookies, decoded; nothing when there is none.
std::optional<QString> ticketOf(const QByteArray &cookies)
{
    for (const QByteArray &cookie : cookies.split(';')) {
        const QByteArray pair = cookie.trimmed();
        if (pair.startsWith("PVEAuthCookie=")) {
            return QString::fromUtf8(
                QByteArray::fromPercentEncoding(pair.sliced(pair.indexOf('=') + 1)));
        }
    }
    return std::nullopt;
}

/// Looked at before a file is read.
bool mayUpload(const World &world, const Identity &who, const Parameters &path)
{
    return world.may(
        who, u"/storage/"_s + path.value(u"storage"_s), u"Datastore.AllocateTemplate"_s);
}

std::expected<Parameters, QByteArray> decodeBody(const ApiRequest &request)
{
    const bool isJson = request.contentType.startsWith("application/json");
    return isJson && !request.body.isEmpty() ? decodeJson(request.body) : decodeForm(request.body);
}

std::expected<Parameters, QByteArray> decodeFile(const ApiRequest &request, QByteArray *file)
{
    auto form = decodeUpload(request.body, multipartBoundary(request.contentType));
    if (!form) {
        return std::unexpected(form.error());
    }
    *file = form->file;
    return form->fields;
}

bool isAllowed(
    const World &world, const Identity &who, const QString &path, const QStringList &anyOf)
{
    return std::ranges::any_of(
        anyOf, [&](const QString &privilege) { return world.may(who, path, privilege); });
}

} // namespace

PveApi::PveApi(World &world)
    : m_world(world)
{
    m_endpoints = allEndpoints();
}

void PveApi::handle(const ApiRequest &request, ApiResponder respond)
{
    const auto carryOut = [this](const ApiRequest &asked, const ApiResponder &told) {
        answer(asked, [this, told](const ApiResponse &response) {
            told(m_world.release.hasMessages() ? response : withoutMessage(response));
        });
    };
    if (const auto fault = m_world.faults.ofRequest(request.method, request.path)) {
        passFaulty(m_world, *fault, request, respond, carryOut);
    } else {
        carryOut(request, respond);
    }
}

void PveApi::answer(const ApiRequest &request, const ApiResponder &respond)
{
    if (const auto error = transportError(request, m_world.release)) {
        respond(*error);
        return;
    }
    const QByteArray path = request.path.sliced(kBase.size());
    const Match found = match(request.method, path);
    const bool isOpen = found.endpoint != nullptr && found.endpoint->admission == Admission::World;
    QByteArray reason;
    const auto who = isOpen ? Identity {} : authenticate(request, &reason);
    if (!who) {
        m_world.scheduler.after(
            timing::kLateRefusal, [respond, reason] { respond(bareResponse(401, reason)); });
        return;
    }
    // Before 8.1 the package for SDN is only suggested. Source: pve-manager 8.0.3 debian/control.
    if (found.endpoint == nullptr
        || (path.contains("cluster/sdn") && !m_world.release.isAtLeast(8, 1))) {
        respond(errorResponse(501,
            u"Method '%1 %2' not implemented"_s.arg(QString::fromLatin1(request.method),
                QString::fromUtf8(QByteArray::fromPercentEncoding(path)))));
        return;
    }
    if (found.endpoint->admission == Admission::NoToken && !who->tokenId.isEmpty()) {
        respond(errorResponse(403,
            u"Permission check failed (URI '%1' not available with API token, need proper ticket.\n)"_s
                .arg(QString::fromUtf8(QByteArray::fromPercentEncoding(path)))));
        return;
    }
    const bool isProxied = found.endpoint->isProxied;
    dispatch(found, *who, request, [respond, isProxied](ApiResponse response) {
        response.isProxied = isProxied && response.status < 400;
        respond(std::move(response));
    });
}

PveApi::Match PveApi::match(const QByteArray &method, const QByteArray &path) const
{
    // Empty parts do not count. Source: pve-common PVE::RESTHandler find_handler.
    QList<QByteArray> parts = path.split('/');
    parts.removeAll(QByteArray());
    for (const ApiEndpoint &endpoint : m_endpoints) {
        // A volume's name holds a slash, raw or not: the last parameter takes the rest.
        const bool takesRest = endpoint.path.endsWith("{volume}"_L1);
        const qsizetype length = endpoint.path.count(u'/');
        if (endpoint.method != method
            || (parts.size() != length && !(takesRest && parts.size() > length))) {
            continue;
        }
        const auto pattern = QStringView(endpoint.path).split(u'/', Qt::SkipEmptyParts);
        Match match {&endpoint, {}};
        bool isSame = true;
        for (qsizetype i = 0; i < pattern.size() && isSame; i++) {
            const bool isLast = i == pattern.size() - 1;
            const QByteArray raw = takesRest && isLast ? parts.sliced(i).join('/') : parts[i];
            const QString part = QString::fromUtf8(QByteArray::fromPercentEncoding(raw));
            if (pattern[i].startsWith(u'{')) {
                match.values[pattern[i].sliced(1).chopped(1).toString()] = part;
            } else {
                isSame = pattern[i] == part;
            }
        }
        if (isSame) {
            return match;
        }
    }
    return {};
}

std::optional<Identity> PveApi::authenticate(const ApiRequest &request, QByteArray *reason) const
{
    if (const auto ticket = ticketOf(request.cookie)) { // goes before a token
        return authenticateTicket(*ticket, request, reason);
    }
    constexpr QByteArrayView scheme = "PVEAPIToken";
    const QByteArray &header = request.authorization;
    if (!header.startsWith(scheme) || header.size() <= scheme.size()) {
        *reason = "No ticket";
        return std::nullopt;
    }
    const QByteArray raw = header.sliced(scheme.size() + 1).split(';').first(); // `=` or a blank
    const QString token = QString::fromUtf8(QByteArray::fromPercentEncoding(raw));
    const bool isStrange = !m_world.access.users.contains(token.section(u'!', 0, 0));
    *reason = m_world.release.hidesWhyATokenIsRefused() ? "Authentication failed!"
        : isStrange                                     ? "no such user"
                                                        : "invalid token value!";
    return m_world.access.authenticate(token, m_world.nowSeconds());
}

std::optional<Identity> PveApi::authenticateTicket(
    const QString &ticket, const ApiRequest &request, QByteArray *reason) const
{
    const qint64 now = m_world.nowSeconds();
    const auto user = m_world.tickets.userOf(ticket, now);
    if (!user || !m_world.access.isActive(*user, now)) {
        *reason = "Authentication failed!";
        return std::nullopt;
    }
    if (request.method != "GET" && !isUpload(request)
        && !m_world.tickets.isCsrfTokenOf(*user, QString::fromLatin1(request.csrfToken), now)) {
        *reason = "Permission denied - invalid csrf token";
        return std::nullopt;
    }
    return Identity {*user, {}};
}

void PveApi::dispatch(
    const Match &match, const Identity &who, const ApiRequest &request, const ApiResponder &respond)
{
    const ApiEndpoint &endpoint = *match.endpoint;
    const QString host = match.values.value(u"node"_s);
    if (match.values.contains(u"node"_s) && !m_world.hosts.contains(host)) {
        respond(errorResponse(500,
            u"hostname lookup '%1' failed - failed to get address info for: %1: Name or service not known"_s
                .arg(host)));
        return;
    }
    if (match.values.contains(u"node"_s) && !m_world.hosts.value(host).isReachable) {
        m_world.scheduler.after(
            timing::kLateRefusal, [respond] { respond(bareResponse(595, "No route to host")); });
        return;
    }
    const bool takesFile = isUpload(request) && !multipartBoundary(request.contentType).isEmpty();
    if (takesFile && !mayUpload(m_world, who, match.values)) {
        const ApiResponse refused = refusal(
            u"/storage/"_s + match.values.value(u"storage"_s), u"Datastore.AllocateTemplate"_s);
        m_world.scheduler.after(timing::kLateRefusal,
            [respond, refused] { respond(bareResponse(refused.status, refused.reason)); });
        return;
    }
    QByteArray file;
    const auto decoded = takesFile ? decodeFile(request, &file) : decodeBody(request);
    if (!decoded) {
        ApiResponse refused = textResponse(500, decoded.error().trimmed());
        refused.body = decoded.error();
        respond(refused);
        return;
    }
    Parameters parameters = *decoded;
    parameters.insert(decodeForm(request.query));

    auto rules = endpoint.rules;
    rules.removeIf([this](QMap<QString, ParameterRule>::iterator rule) {
        return !m_world.release.isAtLeast(rule->since.first, rule->since.second);
    });
    QMap<QString, QString> duplicates;
    for (const auto &[name, value] : match.values.asKeyValueRange()) {
        rules[name] = pathRule(name);
        if (parameters.value(name, value) != value) {
            duplicates[name]
                = u"duplicate parameter (already defined in URI with conflicting values)"_s;
        }
        parameters[name] = value;
    }
    if (!duplicates.isEmpty()) {
        respond(verificationResponse(duplicates));
        return;
    }
    if (endpoint.right) {
        const QString path = filledIn(endpoint.right->path, parameters);
        const QStringList anyOf = m_world.release.inItsWords(endpoint.right->anyOf);
        if (!isAllowed(m_world, who, path, anyOf)) {
            respond(refusal(path, anyOf.join(u'|')));
            return;
        }
    }
    const auto errors = checkParameters(rules, parameters);
    if (!errors.isEmpty()) {
        respond(verificationResponse(errors));
        return;
    }
    // Without quorum a VM can be switched off, and its config file is read-only. Source: recorded
    // on Proxmox VE 9.2.11.
    const bool switchesOff
        = (endpoint.path.endsWith(u"/status/shutdown") || endpoint.path.endsWith(u"/status/stop"))
        && !m_world.ha.manages(parameters.value(u"vmid"_s).toInt());
    if (request.method != "GET" && endpoint.admission != Admission::World && !switchesOff
        && !m_world.hasQuorum()) {
        respond(errorResponse(500,
            endpoint.path.endsWith(u"/config")
                ? u"unable to open file '/etc/pve/nodes/%1/qemu-server/%2.conf.tmp.2677' - Permission denied"_s
                      .arg(parameters.value(u"node"_s), parameters.value(u"vmid"_s))
                : noQuorumText()));
        return;
    }
    ApiCall call {&m_world, who, parameters, respond, file};
    endpoint.handle(call);
}

} // namespace castello::lab
