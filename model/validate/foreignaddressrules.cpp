// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/validate/foreignaddressrules.h"

#include "model/base/text.h"
#include "model/castle/addressuse.h"
#include "model/validate/quickfixes.h"
#include "model/validate/rules.h"

namespace castello {

namespace {

using namespace Qt::StringLiterals;

/// Whether the castle gives these addresses away. Networks and a load balancer of one's own are
/// others' as well, and one server may be several of them.
bool isOurs(const AddressUse &use)
{
    static const QStringList loadBalancer {u"cluster"_s, u"endpoint"_s, u"loadBalancer"_s};
    return use.path.first() != u"networks" && use.path != loadBalancer;
}

bool isPool(const AddressUse &use)
{
    return use.path == QStringList {u"components"_s, u"metallb"_s, u"pool"_s};
}

/// A registry, a Git server and so on may be served by the castle itself, by other ports of a
/// machine or out of its pool; not what its machines need before there is a cluster.
bool mayRunOnCluster(const Castle &castle, const AddressUse &use, const ForeignAddress &theirs)
{
    if (theirs.path.isEmpty() || theirs.path.first() == u"providers"
        || theirs.path.last() == u"diskEncryption") {
        return false;
    }
    const Network network
        = theirs.path.first() == u"networks" ? castle.networks.value(theirs.path.at(1)) : Network();
    if (theirs.path.last() == u"dns") {
        const auto isElsewhere
            = [&use](const IpAddress &server) { return !use.range.contains(server); };
        return isPool(use) && std::ranges::any_of(network.dns, isElsewhere);
    }
    return theirs.path.last() != u"ntp" || (isPool(use) && network.ntp.size() > 1);
}

enum class Clash {
    Certain,
    Perhaps, ///< right where the server runs on the cluster
    Later, ///< when the group is larger
};

/// How `server` is within a use; nothing when it is not, or when no machine gets its address.
std::optional<Clash> clash(
    const Castle &castle, const AddressUse &use, const ForeignAddress &server)
{
    const Clash now = mayRunOnCluster(castle, use, server) ? Clash::Perhaps : Clash::Certain;
    if (use.path.first() != u"groups") {
        return use.range.contains(server.address) ? std::optional(now) : std::nullopt;
    }
    const Group &group = *castle.findGroup(use.path.at(1));
    const auto place = placeInNetwork(castle.networks.value(use.network), server.address);
    const auto ordinal = place && use.range.contains(*place) ? ordinalAt(group, use.network, *place)
                                                             : std::nullopt;
    if (!ordinal) {
        return std::nullopt;
    }
    return *ordinal <= group.count ? now : Clash::Later;
}

QString summaryOf(Clash clash, const AddressUse &use, const ForeignAddress &theirs)
{
    const auto text = [clash] {
        switch (clash) {
        case Clash::Certain:
            return Text::tr("The address %1 belongs to %2, but %3 also uses it; an address can be "
                            "used only once");
        case Clash::Perhaps:
            return Text::tr("The address %1 belongs to %2, but %3 also uses it; this is correct "
                            "only if the server at this address runs in the cluster");
        case Clash::Later:
            return Text::tr("The address %1 belongs to %2, but is also inside %3; no machine uses "
                            "this address yet");
        }
        Q_UNREACHABLE_RETURN(QString());
    };
    return text().arg(theirs.address.toString(), theirs.owner, use.what);
}

QString remedyOf(const AddressUse &use, const ForeignAddress &theirs)
{
    const QString ours = use.path.join(u'.');
    return theirs.path.isEmpty()
        ? Text::tr("Use other IP addresses in the setting “%1”.").arg(ours)
        : Text::tr("Use other IP addresses in the setting “%1”, or correct the setting “%2”.")
              .arg(ours, theirs.path.join(u'.'));
}

} // namespace

QList<Diagnostic> findClashes(const Castle &castle, const QList<ForeignAddress> &foreign)
{
    Findings findings;
    QList<AddressUse> uses = addressUses(castle);
    uses.removeIf([](const AddressUse &use) { return !isOurs(use); });
    for (const AddressUse &use : std::as_const(uses)) {
        for (const ForeignAddress &theirs : foreign) {
            if (const auto found = clash(castle, use, theirs)) {
                const auto report
                    = *found == Clash::Certain ? &Findings::error : &Findings::warning;
                (findings.*report)("address-duplicate",
                    use.path,
                    summaryOf(*found, use, theirs),
                    remedyOf(use, theirs),
                    quickfix::moveAway(castle, use));
            }
        }
    }
    return findings.take();
}

void checkForeignAddresses(const Castle &castle, Findings &findings)
{
    findings.append(findClashes(castle, foreignAddresses(castle)));
}

} // namespace castello
