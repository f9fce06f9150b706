// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/pve/endpoint.h"

#include <QRegularExpression>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

/// A wrong login is told late, and never why.
void refuseLogin(const ApiCall &call)
{
    call.world->scheduler.after(timing::kLateRefusal,
        [respond = call.respond] { respond(errorResponse(401, u"authentication failure"_s)); });
}

/// What the web interface shows buttons for: area → privilege → 1.
/// Source: pve-access-control PVE::RPCEnvironment::compute_api_permission.
QJsonObject capabilities(const ApiCall &call, const Identity &who)
{
    static const QMap<QString, QRegularExpression> areas {
        {u"access"_s, QRegularExpression(u"^((User|Group)\\.|Permissions\\.Modify)"_s)},
        {u"dc"_s, QRegularExpression(u"^(Sys\\.(Audit|Modify)$|SDN\\.)"_s)},
        {u"mapping"_s, QRegularExpression(u"^(Mapping\\.|Permissions\\.Modify)"_s)},
        {u"nodes"_s, QRegularExpression(u"^(Sys\\.|Permissions\\.Modify)"_s)},
        {u"sdn"_s, QRegularExpression(u"^(SDN\\.|Permissions\\.Modify)"_s)},
        {u"storage"_s, QRegularExpression(u"^(Datastore\\.|Permissions\\.Modify)"_s)},
        {u"vms"_s, QRegularExpression(u"^(VM\\.|Permissions\\.Modify)"_s)},
    };
    QMap<QString, QJsonObject> held;
    for (const QString &area : areas.keys()) {
        held[area]; // empty ones are shown, too
    }
    const QStringList tops {
        u"/"_s, u"/nodes"_s, u"/access"_s, u"/vms"_s, u"/storage"_s, u"/sdn"_s, u"/mapping"_s};
    for (const QString &path : tops + call.world->access.paths()) {
        const QString top = path.section(u'/', 1, 1);
        const QStringList wanted = top == u"pool" ? QStringList {u"vms"_s, u"storage"_s}
                                                  : QStringList {top.isEmpty() ? u"dc"_s : top};
        for (const QString &privilege : call.world->privileges(who, path).keys()) {
            for (const QString &area : wanted) {
                if (areas.contains(area) && areas.value(area).match(privilege).hasMatch()) {
                    held[area][privilege] = 1;
                }
            }
        }
    }
    QJsonObject answer;
    for (const auto &[area, rights] : held.asKeyValueRange()) {
        answer[area] = rights;
    }
    return answer;
}

/// What a login came to.
enum class Login {
    Refused,
    Complete,
    Half, ///< the second factor is missing
};

/// Password, a ticket in its place (renews it; root's makes one for anybody), or the answer to a
/// challenge.
Login logIn(ApiCall &call, const QString &name)
{
    World &world = *call.world;
    const qint64 now = world.nowSeconds();
    const auto user = world.access.users.find(name);
    if (user == world.access.users.end() || !world.access.isActive(name, now)) {
        return Login::Refused;
    }
    const QString password = call.value(u"password"_s);
    if (call.has(u"tfa-challenge"_s)) {
        const bool isRight = world.tickets.isChallengeOf(name, call.value(u"tfa-challenge"_s), now)
            && takeSecondFactor(user->factors, password, now);
        return isRight ? Login::Complete : Login::Refused;
    }
    const auto owner = world.tickets.userOf(password, now);
    if (owner && (*owner == name || *owner == u"root@pam")) {
        return Login::Complete;
    }
    if (user->password.isEmpty() || !(user->password == Secret(password.toUtf8()))) {
        return Login::Refused;
    }
    return user->factors.isEmpty() ? Login::Complete : Login::Half;
}

/// Source: pve-access-control PVE::API2::AccessControl create_ticket. The step of the second factor
/// is not among the recordings.
void postTicket(ApiCall &call)
{
    QString name = call.value(u"username"_s);
    if (call.has(u"realm"_s)) {
        name += u'@' + call.value(u"realm"_s);
    }
    const Login login = logIn(call, name);
    if (login == Login::Refused) {
        refuseLogin(call);
        return;
    }
    World &world = *call.world;
    const qint64 now = world.nowSeconds();
    QJsonObject answer {
        {u"username"_s, name}, {u"CSRFPreventionToken"_s, world.tickets.csrfToken(name, now)}};
    if (login == Login::Half) {
        answer[u"NeedTFA"_s] = 1;
        answer[u"ticket"_s]
            = world.tickets.challenge(name, world.access.users.value(name).factors, now);
    } else {
        answer[u"ticket"_s] = world.tickets.issue(name, now);
        answer[u"cap"_s] = capabilities(call, {name, {}});
    }
    call.respond(dataResponse(answer));
}

/// Everybody may change the own password; those of others only who may change users.
void changePassword(ApiCall &call)
{
    const QString name = call.value(u"userid"_s);
    const auto user = call.world->access.users.find(name);
    if (user == call.world->access.users.end()) {
        call.respond(errorResponse(500, u"no such user ('%1')"_s.arg(name)));
    } else if (name != call.who.user && !call.may(u"/access/groups"_s, u"User.Modify"_s)) {
        call.respond(refusal(u"/access/groups"_s, u"User.Modify"_s));
    } else {
        user->password = Secret(call.value(u"password"_s).toUtf8());
        call.respond(dataResponse({}));
    }
}

void getTicket(ApiCall &call)
{
    call.respond(dataResponse({}));
}

/// Where users may come from; shown before a login.
void realms(ApiCall &call)
{
    call.respond(
        dataResponse(QJsonArray {QJsonObject {{u"realm"_s, u"pam"_s},
                                     {u"type"_s, u"pam"_s},
                                     {u"comment"_s, u"Linux PAM standard authentication"_s}},
            QJsonObject {{u"realm"_s, u"pve"_s},
                {u"type"_s, u"pve"_s},
                {u"comment"_s, u"Proxmox VE authentication server"_s}}}));
}

} // namespace

QList<ApiEndpoint> ticketEndpoints()
{
    const ParameterRule name {.name = u"username"_s, .isOptional = false, .maximumLength = 64};
    const ParameterRule password {.name = u"password"_s, .isOptional = false};
    return {
        {"GET", u"/access/ticket"_s, false, {}, {}, getTicket, Admission::World},
        {"POST",
            u"/access/ticket"_s,
            true,
            {},
            ruleMap({name,
                password,
                {.name = u"realm"_s, .maximumLength = 32},
                {.name = u"otp"_s},
                {.name = u"tfa-challenge"_s},
                {.name = u"path"_s, .maximumLength = 64, .needs = u"privs"_s},
                {.name = u"privs"_s, .maximumLength = 64, .needs = u"path"_s},
                {.name = u"new-format"_s, .type = ParameterType::Boolean}}),
            postTicket,
            Admission::World},
        {"PUT",
            u"/access/password"_s,
            true,
            {},
            ruleMap({{.name = u"userid"_s, .isOptional = false, .maximumLength = 64},
                {.name = u"password"_s,
                    .isOptional = false,
                    .maximumLength = 64,
                    .minimumLength = 8},
                {.name = u"confirmation-password"_s, .maximumLength = 64, .minimumLength = 5}}),
            changePassword,
            Admission::NoToken},
        {"GET", u"/access/domains"_s, false, {}, {}, realms, Admission::World},
    };
}

} // namespace castello::lab
