// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/preflight/grants.h"

#include "model/base/shellword.h"
#include "model/base/text.h"

#include <QRegularExpression>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QString userOf(const QString &who)
{
    return who.section(u'!', 0, 0);
}

QStringList roleCommands(const QList<RequiredRight> &rights)
{
    QStringList commands;
    for (const RequiredRight &right : rights) {
        const QString role = u"%1 --privs \"%2\""_s.arg(right.role, right.privileges.join(u' '));
        commands.append(u"pveum role add %1 || pveum role modify %1"_s.arg(role));
        // Unknown before pve-access-control 8.1.2; without it we send the images ourselves.
        if (QStringList older = right.privileges; older.removeOne(u"Sys.AccessNetwork"_s)) {
            commands.last()
                += u" || pveum role add %1 --privs \"%2\""_s.arg(right.role, older.join(u' '));
        }
    }
    commands.removeDuplicates();
    return commands;
}

/// `who`: options that say it.
QString aclCommand(const QString &path, const QString &who, const QString &role)
{
    return u"pveum acl modify %1 %2 --roles %3"_s.arg(shellWord(path), who, role);
}

/// What counts on a path of this kind: roles given on `/` hold much that does not.
bool isAbout(const QString &privilege, const QString &path)
{
    static const QMap<QString, QStringList> kinds {{u"nodes"_s, {u"Sys."_s}},
        {u"mapping"_s, {u"Mapping."_s}},
        {u"pool"_s, {u"VM."_s, u"Pool."_s}},
        {u"sdn"_s, {u"SDN."_s}},
        {u"storage"_s, {u"Datastore."_s}},
        {u"vms"_s, {u"VM."_s}}};
    return std::ranges::any_of(kinds.value(path.section(u'/', 1, 1), {QString()}),
        [&privilege](const QString &kind) { return privilege.startsWith(kind); });
}

/// Whether the token may do there what Castello never asks for: it does other work, too, and most
/// likely by an entry further up, which one at this path would replace.
bool doesOtherWork(const QString &path, const ProxmoxPermissions &permissions)
{
    static const QRegularExpression ours(
        u"\\A(VM\\.(Allocate|Audit|Clone|PowerMgmt|Config\\..*)|Pool\\.Audit"
        "|Datastore\\.(AllocateSpace|AllocateTemplate|Audit)|SDN\\.(Use|Audit)"
        "|Sys\\.(Audit|AccessNetwork))\\z"_s);
    QSet<QString> known;
    for (const auto &privileges : permissions) {
        known.unite({privileges.keyBegin(), privileges.keyEnd()});
    }
    return std::ranges::any_of(known, [&](const QString &privilege) {
        return isAbout(privilege, path) && !ours.match(privilege).hasMatch()
            && isGranted(permissions, path, privilege);
    });
}

} // namespace

bool isMadeForCastello(const QString &user)
{
    static const QRegularExpression name(u"\\Acastello(-[^@]*)?@pve\\z"_s);
    return name.match(user).hasMatch();
}

QString grantCommand(const QString &path, const QString &who, const QString &role)
{
    QStringList options;
    if (isMadeForCastello(userOf(who))) {
        options.append(u"--users "_s + shellWord(userOf(who)));
    }
    if (who.contains(u'!')) {
        options.append(u"--tokens "_s + shellWord(who));
    }
    return options.isEmpty() ? QString() : aclCommand(path, options.join(u' '), role);
}

QStringList grantCommands(
    const QList<RequiredRight> &rights, const QString &who, const ProxmoxPermissions &permissions)
{
    QList<RequiredRight> given = rights;
    given.removeIf([&](const RequiredRight &right) {
        return grantCommand(right.path, who, right.role).isEmpty()
            || (!isMadeForCastello(userOf(who)) && doesOtherWork(right.path, permissions));
    });
    QStringList commands = roleCommands(given);
    for (const RequiredRight &right : std::as_const(given)) {
        commands.append(grantCommand(right.path, who, right.role));
    }
    return commands;
}

QString grantNote(const QString &who, bool hasCommands)
{
    const QString user = userOf(who);
    if (isMadeForCastello(user) || user == "root@pam"_L1) { // which lacks nothing
        return {};
    }
    return hasCommands
        ? Text::tr("The privileges of the user %1 are not changed, and its token cannot have a "
                   "privilege that the user lacks. A token of a user dedicated to Castello, such "
                   "as castello@pve!app, has every privilege granted to it")
              .arg(user)
        : Text::tr("granting privileges on the required Proxmox permission path would replace "
                   "those that %1 inherits from a parent path; use a token of a user dedicated to "
                   "Castello, such as castello@pve!app")
              .arg(who);
}

QStringList userGrantCommands(const QList<RequiredRight> &rights, const QString &who)
{
    const QString user = userOf(who);
    if (grantNote(who, true).isEmpty() || rights.isEmpty() || user == who) {
        return {};
    }
    // As comments, so that pasting all commands changes nothing about another person's user.
    QStringList lines {u"# "_s
        + Text::tr("Only if the user %1 exists for Castello, also run these without the #:")
            .arg(user)};
    for (const RequiredRight &right : rights) {
        lines.append(u"# "_s + aclCommand(right.path, u"--users "_s + shellWord(user), right.role));
    }
    lines.replaceInStrings(u"\n"_s, u" "_s);
    return lines;
}

QStringList setupCommands(const ProxmoxSettings &provider,
    const QStringList &hosts,
    const QString &token,
    const ProxmoxCapabilities &server,
    const VnetZones &zones,
    const QList<RequiredRight> &further)
{
    QList<RequiredRight> rights = requiredRights(provider, hosts, server, zones) + further;
    if (hosts.size() > 1) {
        rights.append(rightToMigrate(provider));
    }
    const QString user = shellWord(userOf(token));
    QStringList commands {u"pveum pool add "_s + shellWord(provider.pool)};
    QString addUser = u"pveum user add "_s + user;
    if (!isMadeForCastello(userOf(token))) {
        // Nothing can be taken from a user that has just been made.
        commands += roleCommands(rights);
        for (const RequiredRight &right : rights) {
            addUser += u" && "_s + aclCommand(right.path, u"--users "_s + user, right.role);
        }
    }
    commands.append(addUser);
    commands.append(u"pveum user token add %1 %2"_s.arg(user, shellWord(token.section(u'!', 1))));
    for (const QString &command : grantCommands(rights, token)) {
        if (!commands.contains(command)) {
            commands.append(command);
        }
    }
    return commands;
}

} // namespace castello
