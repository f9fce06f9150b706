// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/api/client.h"

#include "backends/http/httpclient.h"
#include "backends/providers/aws/api/session_p.h"

#include <QJsonDocument>
#include <QRandomGenerator>

namespace castello::aws {

using namespace Qt::StringLiterals;

namespace {

HttpRequest postOf(QList<HttpHeader> headers, QByteArray body)
{
    return {"POST", "/", std::move(headers), {}, std::move(body)};
}

} // namespace

Client::Client(std::shared_ptr<Session> session)
    : m_session(std::move(session))
{ }

Result<Client> Client::create(Connection connection, std::shared_ptr<const AddressMap> addresses)
{
    return create(std::move(connection), [&addresses](const SocketAddress &endpoint) {
        return HttpClient::forPublicServer(endpoint,
            TlsTrust {SystemAuthorities {}, {}, {}},
            addresses,
            nullptr); // the session logs the action
    });
}

Result<Client> Client::create(Connection connection, const Dialer &dial)
{
    Q_ASSERT(connection.keys && connection.clock);
    if (!connection.jitter) {
        connection.jitter = [] { return QRandomGenerator::global()->generateDouble(); };
    }
    const auto session = std::make_shared<Session>(Session {std::move(connection)});
    for (const Service service :
        {Service::Ec2, Service::LoadBalancing, Service::Sts, Service::Quotas, Service::Tagging}) {
        const auto endpoint = endpointOf(service, session->connection.region);
        if (!endpoint) {
            return std::unexpected(endpoint.error());
        }
        session->transports.insert(service, dial(*endpoint));
    }
    return Client(session);
}

QString Client::region() const
{
    return m_session->connection.region;
}

std::chrono::seconds Client::clockSkew() const
{
    return m_session->skew;
}

Client Client::outwaiting(Obstacle obstacle) const
{
    Client patient = *this;
    patient.m_obstacles.append(obstacle);
    return patient;
}

Async<Answer> Client::ask(const Call &call, std::stop_token stop) const
{
    const FormParameters head {
        {u"Action"_s, call.action}, {u"Version"_s, factsOf(call.service).version}};
    Errand errand {call.service,
        call.action,
        postOf({{"Content-Type", "application/x-www-form-urlencoded; charset=utf-8"}},
            encodeForm(head + call.parameters).replace("%20", "+"))}; // as botocore; moto insists
    errand.obstacles = m_obstacles;
    errand.isRead = call.action.startsWith("Describe"_L1) || call.action.startsWith("Get"_L1)
        || call.parameters.contains(std::pair(u"DryRun"_s, u"true"_s));
    for (const auto &[name, value] : call.parameters) {
        errand.hasClientToken |= name == u"ClientToken" && !value.isEmpty();
        if (name == u"UserData") {
            errand.secrets << Secret(value.toLatin1()) << Secret(percentEncode(value));
        }
    }
    return carryOut(m_session, std::move(errand), std::move(stop));
}

Async<Answer> Client::ask(
    Service service, const QString &action, const QJsonObject &question, std::stop_token stop) const
{
    const QString target = factsOf(service).version + u'.' + action;
    Errand errand {service,
        action,
        postOf(
            {{"Content-Type", "application/x-amz-json-1.1"}, {"X-Amz-Target", target.toLatin1()}},
            QJsonDocument(question).toJson(QJsonDocument::Compact))};
    errand.isRead = true;
    return carryOut(m_session, std::move(errand), std::move(stop));
}

} // namespace castello::aws
