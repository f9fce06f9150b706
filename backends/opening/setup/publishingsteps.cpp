// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/opening/setup/publishingsteps.h"

#include "model/base/text.h"
#include "model/edit/owndomain.h"

namespace castello {

using namespace Qt::StringLiterals;

SetupCheck publishingSteps(const Castle &castle)
{
    SetupCheck check {SetupTopic::Publishing};
    const auto add = [&check](const QString &label, const QString &text) {
        check.rows << SetupRow {label, SetupState::Unchecked, text};
    };
    const Traefik traefik = castle.components.traefik.value_or(Traefik());
    for (const auto &[name, app] : castle.apps.asKeyValueRange()) {
        if (app.follow.isEmpty()) {
            continue;
        }
        check.rows << SetupRow {Text::tr("Website files"),
            SetupState::Unchecked,
            Text::tr(
                "The image of %1 is built from a separate Git repository that holds your Hugo "
                "site (“hugo new site” starts one). “Write the Hugo files…” adds a Containerfile "
                "and a build workflow to your copy of it. Then push to %2. Skip this if you "
                "already did.")
                .arg(name, app.follow),
            {SetupFix::WriteSiteFiles},
            name};
        if (app.credentials.isEmpty()) {
            add(Text::tr("Container image"),
                Text::tr("After the first push, make the image of %1 public, or give the "
                         "application a registry login.")
                    .arg(name));
        }
    }
    const QStringList hosts = hostNamesOf(castle);
    if (!hosts.isEmpty()) {
        add(Text::tr("DNS record"),
            (traefik.isBehindTunnel  ? Text::tr("Point the DNS record of %1 at your tunnel.")
                    : castle.replica ? Text::tr("Point %1 at the load balancer or its Elastic IP.")
                                     : Text::tr("Point %1 at your router's public address."))
                .arg(hosts.join(u", ")));
    }
    if (!hosts.isEmpty() && !traefik.isBehindTunnel && !castle.replica) {
        add(Text::tr("Router"),
            Text::tr("Forward ports 80 and 443 to %1.")
                .arg(traefik.address ? traefik.address->toString() : u"Traefik"_s));
    }
    return check;
}

} // namespace castello
