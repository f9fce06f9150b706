// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/pve/endpoint.h"

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

void getApiVersion(ApiCall &call)
{
    call.respond(dataResponse(versionObject(*call.world)));
}

/// Everybody is told of their own rights; a person of those of the own tokens, too, but no token of
/// its user's. Source: pve-access-control 9.1 PVE::API2::AccessControl permissions.
bool maySeeRightsOf(const ApiCall &call, const Identity &who)
{
    const bool isOwnToken = call.who.tokenId.isEmpty() && who.user == call.who.user;
    return who == call.who || isOwnToken || call.may(u"/access"_s, u"Sys.Audit"_s);
}

/// Path → privilege → 1. Paths without rights are left out.
void permissions(ApiCall &call)
{
    QStringList paths = call.world->access.paths();
    paths << u"/"_s << u"/access"_s << u"/access/groups"_s << u"/nodes"_s << u"/pool"_s << u"/sdn"_s
          << u"/storage"_s << u"/vms"_s;
    for (const Pool &pool : std::as_const(call.world->pools)) {
        for (const int vmid : pool.vmids) {
            paths << u"/vms/%1"_s.arg(vmid);
        }
    }
    const Identity who
        = call.has(u"userid"_s) ? Identity::parse(call.value(u"userid"_s)) : call.who;
    if (!maySeeRightsOf(call, who)) {
        call.respond(refusal(u"/access"_s, u"Sys.Audit"_s));
        return;
    }
    if (call.has(u"path"_s)) {
        paths = {call.value(u"path"_s)};
    }
    QJsonObject answer;
    for (const QString &path : std::as_const(paths)) {
        QJsonObject rights;
        const Access::Privileges held = call.world->privileges(who, path);
        for (const auto &[privilege, propagates] : held.asKeyValueRange()) {
            rights[privilege] = propagates ? 1 : 0;
        }
        if (!rights.isEmpty()) {
            answer[path] = rights;
        }
    }
    call.respond(dataResponse(answer));
}

} // namespace

QJsonObject versionObject(const World &world)
{
    return {{u"version"_s, world.release.version()},
        {u"release"_s, world.release.name()},
        {u"repoid"_s, u"14a22df35955d97d"_s}};
}

QList<ApiEndpoint> accessEndpoints()
{
    return {
        {"GET", u"/version"_s, false, {}, {}, getApiVersion},
        {"GET",
            u"/access/permissions"_s,
            false,
            {},
            ruleMap({{.name = u"path"_s},
                {.name = u"userid"_s,
                    .pattern
                    = u"(?:^(?:[^\\s:/]+)\\@(?:[A-Za-z][A-Za-z0-9\\.\\-_]+)(?:!(?:[A-Za-z][A-Za-z0-9\\.\\-_]+))?$)"_s}}),
            permissions},
    };
}

} // namespace castello::lab
