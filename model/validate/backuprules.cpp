// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Source of the forms: Longhorn 1.12, “Setting a Backup Target”.
#include "model/base/text.h"
#include "model/castle/machine.h"
#include "model/validate/rules.h"
#include "model/volumes/cronline.h"

#include <QRegularExpression>
#include <QUrl>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

bool hasWholeForm(const QString &text, const QString &form)
{
    return QRegularExpression(QRegularExpression::anchoredPattern(form)).match(text).hasMatch();
}

bool isInCastle(const Castle &castle, const QString &url)
{
    const auto server = IpAddress::parse(QUrl(url).host());
    return server
        && (*server == castle.cluster.endpoint.vip
            || std::ranges::any_of(machinesOf(castle),
                [&server](const Machine &it) { return it.address() == *server; }));
}

bool isLoopback(const QString &url)
{
    return hasWholeForm(QUrl(url).host(), uR"(localhost|127(\.\d+){3}|::1)"_s);
}

} // namespace

void checkBackups(const Castle &castle, Findings &findings)
{
    if (!castle.components.backups) {
        return;
    }
    const Backups &backups = *castle.components.backups;
    const auto at
        = [](const QString &key) { return QStringList {u"components"_s, u"backups"_s, key}; };
    if (!castle.components.longhorn || !castle.gitops.workloads) {
        findings.error("backups-longhorn",
            {u"components"_s, u"backups"_s},
            Text::tr(
                "Backups need Longhorn, which Flux installs; add both, or remove the backups"));
    }
    const QString server = uR"((?:[A-Za-z0-9.-]+|\[[0-9a-f:]+\]))"_s;
    const QString share
        = u"nfs://"_s + server + uR"(:?(?:/[\w.~-]+)+/?(?:\?nfsOptions=[\w=,.]+)?)"_s;
    if (!hasWholeForm(backups.target, share)
        && !hasWholeForm(backups.target, uR"(s3://[a-z0-9.-]+@[a-z0-9-]+/(?:[\w.~-]+/)*)"_s)) {
        findings.error("backups-form",
            at(u"target"_s),
            Text::tr("This is not a valid backup target; use nfs://SERVER:/FOLDER, or "
                     "s3://BUCKET@REGION/FOLDER/ with the trailing slash"));
    } else if (isInCastle(castle, backups.isBucket() ? backups.endpoint : backups.target)) {
        findings.error("backups-form",
            at(backups.isBucket() ? u"endpoint"_s : u"target"_s),
            Text::tr("This address belongs to the cluster itself, so the backups would be "
                     "destroyed with the cluster; use a server outside the cluster"));
    } else if (isLoopback(backups.isBucket() ? backups.endpoint : backups.target)) {
        findings.warning("backups-loopback",
            at(backups.isBucket() ? u"endpoint"_s : u"target"_s),
            Text::tr("The nodes cannot reach a backup server at a loopback address; use the "
                     "server's address in your network"));
    } else if (backups.target.contains(u"example.com")) {
        findings.placeholder(castle,
            "backups-example",
            at(u"target"_s),
            Text::tr("This backup target is an example, which is fine in the lab; use your own "
                     "before a real deploy"));
    }
    if (!backups.endpoint.isEmpty()
        && (!backups.isBucket()
            || !hasWholeForm(
                backups.endpoint, u"https?://"_s + server + uR"((?::\d{1,5})?/?)"_s))) {
        findings.error("backups-form",
            at(u"endpoint"_s),
            Text::tr("Only an S3 target can have an endpoint; use a URL such as "
                     "https://s3.lan:3900, or remove the endpoint"));
    }
    if (!backups.credentials.startsWith(kBackupsEntryPrefix) || !isDnsLabel(backups.credentials)) {
        findings.error("backups-form",
            at(u"credentials"_s),
            Text::tr("The backup credentials must name a key store entry that starts with "
                     "“backups”; store KEY-ID:SECRET in it with “castello secret set backups”"));
    }
    if (!CronLine::parse(backups.schedule)) {
        findings.error("backups-form",
            at(u"schedule"_s),
            Text::tr("This is not a valid cron schedule; give the minute, hour, day, month and "
                     "weekday as numbers, such as “0 3 * * *”"));
    }
}

} // namespace castello
