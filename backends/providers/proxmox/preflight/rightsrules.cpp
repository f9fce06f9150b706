// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/preflight/grants.h"
#include "backends/providers/proxmox/preflight/judge.h"
#include "model/base/text.h"

#include <algorithm>

namespace castello::preflighting {

using namespace Qt::StringLiterals;

namespace {

/// For a terminal: each command on its own line.
QString toCopy(const QStringList &commands)
{
    return u"\n    "_s + commands.join(u"\n    "_s);
}

/// How the rights are given: `how` with the commands, and what to know of them.
QString remedyFor(const Judge &judge, const QList<RequiredRight> &rights, const QString &how)
{
    const QString &who = judge.view.token;
    const QStringList commands = grantCommands(rights, who, judge.view.permissions);
    QStringList remedy;
    if (!commands.isEmpty()) {
        remedy.append(how.arg(toCopy(commands + userGrantCommands(rights, who))));
    }
    if (const QString note = grantNote(who, !commands.isEmpty()); !note.isEmpty()) {
        remedy.append(note);
    }
    return remedy.join(u'\n');
}

/// Whether a host lacks nothing but the right to fetch images, and the castle leaves it open who
/// does.
bool isMadeUpForByUs(const Judge &judge, const RequiredRight &missing)
{
    return judge.provider.imageTransfer == ImageTransfer::Auto
        && missing.privileges == QStringList {u"Sys.AccessNetwork"_s};
}

} // namespace

void requireRights(Judge &judge, const QList<RequiredRight> &rights)
{
    for (const RequiredRight &missing : missingRights(rights, judge.view.permissions)) {
        const auto whole = std::ranges::find(rights, missing.path, &RequiredRight::path);
        const QString remedy
            = remedyFor(judge, {*whole}, Text::tr("as an administrator, run on a host: %1"));
        if (isMadeUpForByUs(judge, missing)) {
            judge.add(Severity::Hint,
                u"transfer"_s,
                u".credentials"_s,
                Text::tr("%1 lacks the privilege to download images on %2, so this computer "
                         "downloads them and uploads them to that host")
                    .arg(judge.view.token, missing.path.section(u'/', -1)),
                remedy);
            continue;
        }
        judge.error(u"rights"_s,
            u".credentials"_s,
            Text::tr("%1 lacks %3 on the path %4 of provider %2")
                .arg(judge.view.token, judge.key, missing.privileges.join(u", "_s), missing.path),
            remedy);
    }
}

void judgeRights(Judge &judge)
{
    const QList<RequiredRight> &required = judge.required;
    if (judge.view.permissions.isEmpty()) {
        judge.error(u"rights"_s,
            u".credentials"_s,
            Text::tr("%1 has no privileges on provider %2").arg(judge.view.token, judge.key),
            remedyFor(judge,
                required,
                Text::tr(
                    "a token with privilege separation has only the privileges that are granted to "
                    "both the token and its user; as an administrator, run on a host: %1")));
        return;
    }
    requireRights(judge, required);
}

void judgeTags(Judge &judge, const QUuid &castle)
{
    QStringList refused;
    for (const Machine &machine : std::as_const(judge.machines)) {
        refused += machineTags(castle, machine.role);
    }
    refused.removeDuplicates();
    const TagPolicy &policy = judge.view.tags;
    refused.removeIf([&policy](const QString &tag) {
        return (policy.isFree || policy.allowed.contains(tag)) && !policy.registered.contains(tag);
    });
    if (!refused.isEmpty() && !judge.may(u"/"_s, u"Sys.Modify"_s)) {
        judge.error(u"tags"_s,
            {},
            Text::tr("provider %1 does not let the token set these tags: %2")
                .arg(judge.key, refused.join(u", ")),
            Text::tr(
                "under Datacenter, Options, set User Tag Access to “free”, or to “list” with these "
                "tags among its Predefined Tags; none of them may be among the Registered Tags"));
    }
}

} // namespace castello::preflighting
