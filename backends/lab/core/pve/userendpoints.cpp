// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/pve/endpoint.h"
#include "backends/lab/core/pve/formats.h"

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

constexpr auto kGroups = "/access/groups";

/// Users look after themselves in person; others need a right.
bool mayManage(const ApiCall &call, const QString &user)
{
    return call.who == Identity {user, {}}
    || call.may(QString::fromLatin1(kGroups), u"User.Modify"_s);
}

/// The user of a call, when it may be managed; answers and gives nothing when not.
User *userOf(ApiCall &call)
{
    const QString name = call.value(u"userid"_s);
    if (!mayManage(call, name)) {
        call.respond(errorResponse(403, u"Permission check failed"_s));
        return nullptr;
    }
    const auto found = call.world->access.users.find(name);
    if (found == call.world->access.users.end()) {
        call.respond(errorResponse(500, u"no such user ('%1')"_s.arg(name)));
        return nullptr;
    }
    return &*found;
}

void put(QJsonObject &object, const QString &key, const QString &text)
{
    if (!text.isEmpty()) {
        object[key] = text;
    }
}

QJsonObject describe(const User &user)
{
    QJsonObject object {{u"enable"_s, user.isEnabled ? 1 : 0}, {u"expire"_s, user.expire}};
    put(object, u"comment"_s, user.comment);
    put(object, u"email"_s, user.email);
    put(object, u"firstname"_s, user.firstName);
    put(object, u"lastname"_s, user.lastName);
    return object;
}

QJsonObject describe(const ApiToken &token)
{
    QJsonObject object {{u"privsep"_s, token.isSeparated ? 1 : 0}, {u"expire"_s, token.expire}};
    put(object, u"comment"_s, token.comment);
    return object;
}

void getUsers(ApiCall &call)
{
    QJsonArray users;
    for (const auto &[name, user] : call.world->access.users.asKeyValueRange()) {
        if (mayManage(call, name) || call.may(QString::fromLatin1(kGroups), u"Sys.Audit"_s)) {
            QJsonObject entry = describe(user);
            entry[u"userid"_s] = name;
            entry[u"realm-type"_s] = name.section(u'@', -1);
            if (call.isSet(u"full"_s)) {
                entry[u"groups"_s] = user.groups.join(u',');
                QJsonArray tokens;
                for (const auto &[id, token] : user.tokens.asKeyValueRange()) {
                    QJsonObject one = describe(token);
                    one[u"tokenid"_s] = id;
                    tokens << one;
                }
                entry[u"tokens"_s] = tokens;
            }
            users << entry;
        }
    }
    call.respond(dataResponse(users));
}

void getUser(ApiCall &call)
{
    if (const User *user = userOf(call)) {
        QJsonObject object = describe(*user);
        object[u"groups"_s] = QJsonArray::fromStringList(user->groups);
        QJsonObject tokens;
        for (const auto &[id, token] : user->tokens.asKeyValueRange()) {
            tokens[id] = describe(token);
        }
        object[u"tokens"_s] = tokens;
        call.respond(dataResponse(object));
    }
}

void change(const ApiCall &call, User &user)
{
    user.comment = call.value(u"comment"_s, user.comment);
    user.email = call.value(u"email"_s, user.email);
    user.firstName = call.value(u"firstname"_s, user.firstName);
    user.lastName = call.value(u"lastname"_s, user.lastName);
    user.expire = call.value(u"expire"_s, QString::number(user.expire)).toLongLong();
    user.isEnabled = call.value(u"enable"_s, user.isEnabled ? u"1"_s : u"0"_s) == u"1";
    if (call.has(u"groups"_s)) {
        user.groups = (call.isSet(u"append"_s) ? user.groups : QStringList())
            + call.value(u"groups"_s).split(u',', Qt::SkipEmptyParts);
        user.groups.removeDuplicates();
    }
}

void postUser(ApiCall &call)
{
    const QString name = call.value(u"userid"_s);
    if (!call.may(QString::fromLatin1(kGroups), u"User.Modify"_s)) {
        call.respond(refusal(QString::fromLatin1(kGroups), u"User.Modify"_s));
    } else if (call.world->access.users.contains(name)) {
        call.respond(
            errorResponse(500, u"create user failed: user '%1' already exists"_s.arg(name)));
    } else {
        User &user = call.world->access.users[name];
        user.password = Secret(call.value(u"password"_s).toUtf8());
        change(call, user);
        call.respond(dataResponse({}));
    }
}

void putUser(ApiCall &call)
{
    if (User *user = userOf(call)) {
        change(call, *user);
        call.respond(dataResponse({}));
    }
}

void deleteUser(ApiCall &call)
{
    const QString name = call.value(u"userid"_s);
    if (userOf(call) != nullptr) {
        call.world->access.users.remove(name);
        call.world->access.forget(name);
        call.respond(dataResponse({}));
    }
}

void listTokens(ApiCall &call)
{
    if (const User *user = userOf(call)) {
        QJsonArray tokens;
        for (const auto &[id, token] : user->tokens.asKeyValueRange()) {
            QJsonObject entry = describe(token);
            entry[u"tokenid"_s] = id;
            tokens << entry;
        }
        call.respond(dataResponse(tokens));
    }
}

/// The token of a call; answers and gives nothing when there is none.
ApiToken *tokenOf(ApiCall &call)
{
    User *user = userOf(call);
    if (user == nullptr) {
        return nullptr;
    }
    const auto token = user->tokens.find(call.value(u"tokenid"_s));
    if (token == user->tokens.end()) {
        call.respond(errorResponse(500,
            u"no such token '%1' for user '%2'"_s.arg(
                call.value(u"tokenid"_s), call.value(u"userid"_s))));
        return nullptr;
    }
    return &*token;
}

void readToken(ApiCall &call)
{
    if (const ApiToken *token = tokenOf(call)) {
        call.respond(dataResponse(describe(*token)));
    }
}

void change(const ApiCall &call, ApiToken &token)
{
    token.comment = call.value(u"comment"_s, token.comment);
    token.expire = call.value(u"expire"_s, QString::number(token.expire)).toLongLong();
    token.isSeparated = call.value(u"privsep"_s, token.isSeparated ? u"1"_s : u"0"_s) == u"1";
}

/// The secret is told this once.
void createToken(ApiCall &call)
{
    User *user = userOf(call);
    if (user == nullptr) {
        return;
    }
    const QString id = call.value(u"tokenid"_s);
    if (user->tokens.contains(id)) {
        call.respond(verificationResponse({{u"tokenid"_s, u"Token already exists."_s}}));
        return;
    }
    const QString secret = call.world->freshUuid().toString(QUuid::WithoutBraces);
    ApiToken &token = user->tokens[id];
    token.secret = Secret(secret.toLatin1());
    change(call, token);
    QJsonObject info {{u"privsep"_s, token.isSeparated ? u"1"_s : u"0"_s}};
    put(info, u"comment"_s, token.comment);
    if (call.has(u"expire"_s)) {
        info[u"expire"_s] = call.value(u"expire"_s);
    }
    call.respond(dataResponse(
        QJsonObject {{u"full-tokenid"_s, Identity {call.value(u"userid"_s), id}.toString()},
            {u"info"_s, info},
            {u"value"_s, secret}}));
}

void updateToken(ApiCall &call)
{
    if (ApiToken *token = tokenOf(call)) {
        change(call, *token);
        QJsonObject answer = describe(*token);
        if (call.isSet(u"regenerate"_s)) {
            const QString secret = call.world->freshUuid().toString(QUuid::WithoutBraces);
            token->secret = Secret(secret.toLatin1());
            answer[u"full-tokenid"_s]
                = Identity {call.value(u"userid"_s), call.value(u"tokenid"_s)}.toString();
            answer[u"value"_s] = secret;
        }
        call.respond(dataResponse(answer));
    }
}

void removeToken(ApiCall &call)
{
    if (tokenOf(call) != nullptr) {
        const Identity who {call.value(u"userid"_s), call.value(u"tokenid"_s)};
        call.world->access.users[who.user].tokens.remove(who.tokenId);
        call.world->access.forget(who.toString());
        call.respond(dataResponse({}));
    }
}

QList<ParameterRule> userRules()
{
    return {{.name = u"comment"_s, .maximumLength = 2048},
        {.name = u"email"_s, .maximumLength = 254, .format = checkEmail},
        {.name = u"enable"_s, .type = ParameterType::Boolean},
        {.name = u"expire"_s, .type = ParameterType::Integer, .minimum = 0},
        {.name = u"firstname"_s, .maximumLength = 1024},
        {.name = u"lastname"_s, .maximumLength = 1024},
        {.name = u"groups"_s},
        {.name = u"keys"_s, .pattern = u"[0-9a-zA-Z!=]{0,4096}"_s}};
}

} // namespace

QList<ApiEndpoint> userEndpoints()
{
    const ParameterRule name {.name = u"userid"_s, .isOptional = false, .maximumLength = 64};
    const QString one = u"/access/users/{userid}"_s;
    const QString token = one + u"/token/{tokenid}"_s;
    const QList<ParameterRule> tokenRules {{.name = u"comment"_s},
        {.name = u"expire"_s, .type = ParameterType::Integer, .minimum = 0},
        {.name = u"privsep"_s, .type = ParameterType::Boolean}};
    return {
        {"GET",
            u"/access/users"_s,
            true,
            {},
            ruleMap({{.name = u"enabled"_s, .type = ParameterType::Boolean},
                {.name = u"full"_s, .type = ParameterType::Boolean}}),
            getUsers},
        {"POST",
            u"/access/users"_s,
            true,
            {},
            ruleMap(userRules()
                + QList<ParameterRule> {name,
                    {.name = u"password"_s, .maximumLength = 64, .minimumLength = 8}}),
            postUser},
        {"GET", one, false, {}, {}, getUser},
        {"PUT",
            one,
            true,
            {},
            ruleMap(userRules()
                + QList<ParameterRule> {{.name = u"append"_s,
                    .type = ParameterType::Boolean,
                    .needs = u"groups"_s}}),
            putUser},
        {"DELETE", one, true, {}, {}, deleteUser},
        {"GET", one + u"/token"_s, false, {}, {}, listTokens},
        {"GET", token, false, {}, {}, readToken},
        {"POST", token, true, {}, ruleMap(tokenRules), createToken},
        {"PUT",
            token,
            true,
            {},
            ruleMap(tokenRules
                + QList<ParameterRule> {{.name = u"regenerate"_s, .type = ParameterType::Boolean},
                    {.name = u"delete"_s}}),
            updateToken},
        {"DELETE", token, true, {}, {}, removeToken},
    };
}

} // namespace castello::lab
