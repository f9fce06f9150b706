// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/preflight/grants.h"
#include "backends/providers/proxmox/preflight/judge.h"
#include "model/base/shellword.h"
#include "model/base/text.h"

#include <algorithm>

namespace castello::preflighting {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// More than this, and certificates may not be valid yet where they are used. Our own judgement:
/// Talos itself waits for a synchronised clock before it goes on.
constexpr auto kClockTolerance = 60s;

/// One that the token may not use is not listed. Source: pve-guest-common
/// PVE::GuestHelpers::check_vnet_access.
QString adviceOnVnet(const Judge &judge, const QString &name)
{
    const QStringList commands = grantCommands(
        rightsOnBridges({name}, {{name, u"ZONE"_s}}), judge.view.token, judge.view.permissions);
    const QString advice
        = Text::tr("if the bridge is a VNet, the privilege SDN.Use on /sdn/zones/ZONE/%1 is "
                   "missing; find its ZONE under Datacenter, SDN, VNets")
              .arg(name);
    return (QStringList {advice} + commands).join(u"\n    ");
}

} // namespace

void judgeRelease(Judge &judge)
{
    if (const auto server = ProxmoxCapabilities::of(judge.view.release); !server) {
        judge.error(u"release"_s, {}, server.error().message, {});
    }
}

void judgeClock(Judge &judge)
{
    const auto ahead = judge.view.clockAhead;
    if (ahead <= kClockTolerance && ahead >= -kClockTolerance) {
        return;
    }
    const int seconds = int(std::chrono::abs(ahead).count());
    judge.error(u"clock"_s,
        {},
        ahead > 0s
            ? Text::tr("the clock of %1 is %n second(s) ahead of this computer's", nullptr, seconds)
                  .arg(judge.key)
            : Text::tr("the clock of %1 is %n second(s) behind this computer's", nullptr, seconds)
                  .arg(judge.key),
        Text::tr("with this clock difference, certificates would be rejected as not yet valid or "
                 "expired. Synchronize both clocks: run “timedatectl set-ntp true” on this "
                 "computer, and “chronyc tracking” on the host to see its offset"));
}

void judgePool(Judge &judge)
{
    const QString pool = judge.provider.pool;
    if (!judge.view.hasPool && judge.may(u"/pool/"_s + pool, u"Pool.Audit"_s)) {
        judge.error(u"pool"_s,
            u".pool"_s,
            Text::tr("provider %1 has no pool %2").arg(judge.key, pool),
            Text::tr("create the pool with “pveum pool add %1”").arg(shellWord(pool)));
    }
}

void judgeHosts(Judge &judge)
{
    const auto &hosts = judge.view.hosts;
    QStringList names;
    std::ranges::transform(hosts, std::back_inserter(names), &ProxmoxHost::name);
    names.sort();
    for (const QString &host : judge.hosts) {
        const QString subject = u".hosts."_s + host;
        const auto it = std::ranges::find(hosts, host, &ProxmoxHost::name);
        if (it == hosts.cend()) {
            judge.error(u"host"_s,
                subject,
                Text::tr("provider %1 has no host %2").arg(judge.key, host),
                Text::tr("available names: %1").arg(names.join(u", "_s)));
        } else if (!it->isOnline) {
            judge.error(u"host"_s,
                subject,
                Text::tr("the host %1 is not online").arg(host),
                Text::tr("switch the host on, or place its machines elsewhere"));
        } else if (judge.view.troubles.contains(host)) {
            judge.error(u"host"_s,
                subject,
                Text::tr("the host %1 could not be queried: %2")
                    .arg(host, judge.view.troubles.value(host).message),
                Text::tr(
                    "run “pvecm status” on a host to see whether the hosts can reach each other"));
        }
    }
}

void judgeBridges(Judge &judge)
{
    for (const auto &[host, bridges] : judge.view.bridges.asKeyValueRange()) {
        for (const auto &[network, bridge] : judge.provider.bridges.asKeyValueRange()) {
            const auto rights = rightsOnBridges({bridge}, judge.zones);
            if (!bridges.contains(bridge)
                && missingRights(rights, judge.view.permissions).isEmpty()) {
                judge.error(u"bridge"_s,
                    u".bridges."_s + network,
                    Text::tr("the host %1 has no bridge %2").arg(host, bridge),
                    (bridges.isEmpty()
                            ? Text::tr("create the bridge on the host under System, Network")
                            : Text::tr("create the bridge on the host under System, Network, or "
                                       "use an existing one: %1")
                                  .arg(bridges.join(u", "_s)))
                        + u'\n' + adviceOnVnet(judge, bridge));
            }
        }
    }
}

} // namespace castello::preflighting
