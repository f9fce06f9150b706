// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/pve/endpoint.h"
#include "backends/lab/core/pve/formats.h"

#include <QRegularExpression>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

QStringList listedNames(const QString &list)
{
    return list.split(QRegularExpression(u"[,; ]+"_s), Qt::SkipEmptyParts);
}

void listRoles(ApiCall &call)
{
    QJsonArray list;
    const Roles &roles = call.world->access.roles;
    for (const QString &role : roles.names()) {
        QJsonObject entry {{u"roleid"_s, role}, {u"privs"_s, roles.privileges(role).join(u',')}};
        if (Roles::isBuiltIn(role)) {
            entry[u"special"_s] = 1;
        }
        list << entry;
    }
    call.respond(dataResponse(list));
}

void readRole(ApiCall &call)
{
    const QString role = call.value(u"roleid"_s);
    if (!call.world->access.roles.contains(role)) {
        call.respond(errorResponse(500, u"role '%1' does not exist"_s.arg(role)));
        return;
    }
    QJsonObject privileges;
    for (const QString &privilege : call.world->access.roles.privileges(role)) {
        privileges[privilege] = 1;
    }
    call.respond(dataResponse(privileges));
}

/// Whether every privilege that is named is one of this release; answers when not.
bool knowsPrivileges(ApiCall &call)
{
    for (const QString &privilege : listedNames(call.value(u"privs"_s))) {
        if (!call.world->release.hasPrivilege(privilege)) {
            call.respond(verificationResponse(
                {{u"privs"_s, u"invalid format - invalid privilege '%1'\n"_s.arg(privilege)}}));
            return false;
        }
    }
    return true;
}

void createRole(ApiCall &call)
{
    const QString role = call.value(u"roleid"_s);
    if (!knowsPrivileges(call)) {
        return;
    }
    if (call.world->access.roles.contains(role)) {
        call.respond(
            errorResponse(500, u"create role failed: role '%1' already exists"_s.arg(role)));
    } else {
        call.world->access.roles.set(role, listedNames(call.value(u"privs"_s)));
        call.respond(dataResponse({}));
    }
}

void updateRole(ApiCall &call)
{
    const QString role = call.value(u"roleid"_s);
    Roles &roles = call.world->access.roles;
    if (!roles.contains(role) || Roles::isBuiltIn(role)) {
        call.respond(errorResponse(500,
            Roles::isBuiltIn(role) ? u"auto-generated role '%1' cannot be modified"_s.arg(role)
                                   : u"update role failed: role '%1' does not exist"_s.arg(role)));
        return;
    }
    if (!knowsPrivileges(call)) {
        return;
    }
    const QStringList kept = call.isSet(u"append"_s) ? roles.privileges(role) : QStringList();
    roles.set(role, kept + listedNames(call.value(u"privs"_s)));
    call.respond(dataResponse({}));
}

void removeRole(ApiCall &call)
{
    const QString role = call.value(u"roleid"_s);
    if (Roles::isBuiltIn(role)) {
        call.respond(errorResponse(500, u"auto-generated role '%1' cannot be deleted"_s.arg(role)));
    } else if (!call.world->access.roles.contains(role)) {
        call.respond(
            errorResponse(500, u"delete role failed: role '%1' does not exist"_s.arg(role)));
    } else {
        call.world->access.roles.remove(role);
        call.respond(dataResponse({}));
    }
}

/// Rights on a path are given by who may change rights there, or who owns that kind of thing.
bool mayModify(const ApiCall &call, const QString &path)
{
    static const QMap<QString, QString> owners {{u"vms"_s, u"VM.Allocate"_s},
        {u"storage"_s, u"Datastore.Allocate"_s},
        {u"pool"_s, u"Pool.Allocate"_s}};
    const QString owner = owners.value(path.section(u'/', 1, 1));
    return call.may(path, u"Permissions.Modify"_s)
        || (!owner.isEmpty() && path.count(u'/') > 1 && call.may(path, owner));
}

void readAcl(ApiCall &call)
{
    QJsonArray list;
    for (const auto &[path, grants] : call.world->access.acl.asKeyValueRange()) {
        if (!mayModify(call, path) && !call.may(path, u"Sys.Audit"_s)) {
            continue;
        }
        for (const auto &[who, roles] : grants.asKeyValueRange()) {
            for (const auto &[role, propagates] : roles.asKeyValueRange()) {
                const bool isGroup = who.startsWith(u'@');
                list << QJsonObject {{u"path"_s, path},
                    {u"ugid"_s, isGroup ? who.mid(1) : who},
                    {u"type"_s,
                        isGroup                  ? u"group"_s
                            : who.contains(u'!') ? u"token"_s
                                                 : u"user"_s},
                    {u"roleid"_s, role},
                    {u"propagate"_s, propagates ? 1 : 0}};
            }
        }
    }
    call.respond(dataResponse(list));
}

/// Whom a change of rights is about, with the error when one of them is not there.
QStringList subjectsOf(const ApiCall &call, QString *error)
{
    const Access &access = call.world->access;
    QStringList subjects;
    for (const QString &user : listedNames(call.value(u"users"_s))) {
        if (!access.users.contains(user)) {
            *error = u"user '%1' does not exist"_s.arg(user);
        }
        subjects << user;
    }
    for (const QString &token : listedNames(call.value(u"tokens"_s))) {
        const Identity who = Identity::parse(token);
        if (!access.users.value(who.user).tokens.contains(who.tokenId)) {
            *error = u"no such token '%1' for user '%2'"_s.arg(who.tokenId, who.user);
        }
        subjects << token;
    }
    for (const QString &group : listedNames(call.value(u"groups"_s))) {
        if (!access.groups.contains(group)) {
            *error = u"group '%1' does not exist"_s.arg(group);
        }
        subjects << u'@' + group;
    }
    return subjects;
}

void updateAcl(ApiCall &call)
{
    Access &access = call.world->access;
    const QString path = call.value(u"path"_s);
    if (!mayModify(call, path)) {
        call.respond(errorResponse(403, u"Permission check failed"_s));
        return;
    }
    QString error;
    const QStringList subjects = subjectsOf(call, &error);
    if (subjects.isEmpty()) {
        call.respond(verificationResponse(
            {{u"users"_s, u"either 'users', 'groups' or 'tokens' is required."_s}}));
        return;
    }
    const QStringList roles = listedNames(call.value(u"roles"_s));
    for (const QString &role : roles) {
        if (!access.roles.contains(role)) {
            error = u"role '%1' does not exist"_s.arg(role);
        }
    }
    if (!error.isEmpty()) {
        call.respond(errorResponse(500, u"ACL update failed: "_s + error));
        return;
    }
    for (const QString &subject : subjects) {
        for (const QString &role : roles) {
            if (call.isSet(u"delete"_s)) {
                access.acl[path][subject].remove(role);
            } else {
                access.acl[path][subject][role] = call.value(u"propagate"_s, u"1"_s) == u"1";
            }
        }
        if (access.acl[path][subject].isEmpty()) {
            access.acl[path].remove(subject);
        }
    }
    if (access.acl[path].isEmpty()) {
        access.acl.remove(path);
    }
    call.respond(dataResponse({}));
}

QString checkPrivileges(const QString &, const QString &value)
{
    for (const QString &privilege : listedNames(value)) {
        if (!Roles::allPrivileges().contains(privilege) && privilege != u"VM.Monitor") {
            return u"invalid privilege '%1'"_s.arg(privilege);
        }
    }
    return {};
}

} // namespace

QList<ApiEndpoint> aclEndpoints()
{
    const RightRule change {u"/access"_s, {u"Sys.Modify"_s}};
    const ParameterRule privileges {.name = u"privs"_s, .format = checkPrivileges};
    const QString role = u"/access/roles/{roleid}"_s;
    return {
        {"GET", u"/access/roles"_s, false, {}, {}, listRoles},
        {"POST",
            u"/access/roles"_s,
            true,
            change,
            ruleMap({{.name = u"roleid"_s, .isOptional = false}, privileges}),
            createRole},
        {"GET", role, false, {}, {}, readRole},
        {"PUT",
            role,
            true,
            change,
            ruleMap({privileges,
                {.name = u"append"_s, .type = ParameterType::Boolean, .needs = u"privs"_s}}),
            updateRole},
        {"DELETE", role, true, change, {}, removeRole},
        {"GET", u"/access/acl"_s, false, {}, {}, readAcl},
        {"PUT",
            u"/access/acl"_s,
            true,
            {},
            ruleMap({{.name = u"path"_s, .isOptional = false},
                {.name = u"roles"_s, .isOptional = false},
                {.name = u"users"_s},
                {.name = u"groups"_s},
                {.name = u"tokens"_s},
                {.name = u"propagate"_s, .type = ParameterType::Boolean},
                {.name = u"delete"_s, .type = ParameterType::Boolean}}),
            updateAcl},
    };
}

} // namespace castello::lab
