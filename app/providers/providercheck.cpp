// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands.h"
#include "app/cli/opencastle.h"
#include "backends/engine/core/locate.h"
#include "model/base/text.h"
#include "model/providers/clouddeployment.h"
#include "model/providers/porting.h"

#include <QJsonArray>

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

/// Runs the providers' preflight for the machines that do not exist yet.
Async<QList<Diagnostic>> checkTarget(
    Arguments arguments, OpenedCastle opened, const Console *console, std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openSite(arguments, opened, stop));
    CASTELLO_CO_TRY(world, observeProviders(site, {}, stop));
    if (world.location) {
        console->print(u"%1: %2"_s.arg(site->castle.replica->provider, toText(*world.location)));
    }
    const Cluster cluster(site, world);
    QList<Diagnostic> findings;
    for (const QString &key : site->providers.keys()) {
        QList<Machine> missing = cluster.machines;
        missing.removeIf([&](const Machine &machine) {
            return machine.host.provider != key || cluster.vms.contains(machine.id);
        });
        const ProviderPointer provider = site->providers.value(key);
        CASTELLO_CO_TRY(found, provider->preflight(missing, stop));
        findings += found;
    }
    for (Diagnostic &finding : findings) {
        if (finding.rule
            == u"preflight-dry-run") { // a deploy would repeat it, and go on until then
            finding.severity = Severity::Error;
        }
    }
    co_return findings;
}

} // namespace

Async<int> providerCheck(Arguments arguments, const Console *console, std::stop_token stop)
{
    const auto opened = openCastle(arguments.positional.first(), *console);
    if (!opened) {
        co_return std::unexpected(opened.error());
    }
    const auto there = checkedCastleAt(opened->castle, arguments.target.provider);
    if (!there) {
        co_return std::unexpected(there.error());
    }
    auto check = there->replica || arguments.target.isLab()
        ? checkTarget(arguments, *opened, console, stop)
        : checkOwnServers(arguments, opened->castle, console, stop);
    CASTELLO_CO_TRY(findings, std::move(check));
    console->show(findings, arguments.positional.first());
    QJsonArray list;
    for (const Diagnostic &finding : std::as_const(findings)) {
        list.append(QJsonObject {{u"rule"_s, finding.rule},
            {u"subject"_s, finding.subject},
            {u"summary"_s, finding.summary},
            {u"detail"_s, finding.detail}});
    }
    console->printJson({{u"findings"_s, list}});
    if (hasErrors(findings)) {
        co_return 1;
    }
    console->print(there->replica
            ? Text::tr("The AWS credentials are valid, and no check found an error. Creating a "
                       "load balancer has no dry run, and was not checked.")
            : Text::tr("The provider has everything that a deploy needs."));
    co_return 0;
}

} // namespace castello::cli
