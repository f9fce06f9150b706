// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/text.h"
#include "model/providers/aws/awslayout.h"
#include "model/providers/aws/awsparts.h"
#include "model/providers/aws/instancetypes.h"
#include "model/validate/rulecatalogue.h"
#include "model/validate/rules.h"
#include "model/versions/talosrelease.h"

#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr auto kAwsEntries = std::to_array<RuleEntry>({
    {"aws-instance-type",
        Severity::Error,
        "AWS",
        QT_TRANSLATE_NOOP(
            "castello::RuleCatalogue", "a machine for which there is no instance type")},
    {"aws-network",
        Severity::Error,
        "AWS",
        QT_TRANSLATE_NOOP(
            "castello::RuleCatalogue", "a network or an address that a VPC cannot have")},
    {"aws-talos",
        Severity::Error,
        "AWS",
        QT_TRANSLATE_NOOP(
            "castello::RuleCatalogue", "a Talos that is too old, or kept from the internet")},
    {"provider-region",
        Severity::Error,
        "AWS",
        QT_TRANSLATE_NOOP("castello::RuleCatalogue", "a region or zones that are none")},
});

void checkRegion(const Castle &replica, Findings &findings)
{
    static const QRegularExpression region(u"\\A[a-z]{2}(-[a-z]+)+-[0-9]+\\z"_s);
    static const QRegularExpression letter(u"\\A[a-z]\\z"_s);
    const QString key = replica.providers.firstKey();
    if (!region.match(awsOf(replica).region).hasMatch()) {
        findings.error("provider-region",
            {u"providers"_s, key, u"region"_s},
            Text::tr("“%1” is no region; write one like eu-central-1").arg(awsOf(replica).region));
    }
    const QStringList zones = zonesOf(replica);
    if (zones.filter(letter).size() != zones.size() || zones.size() > kMostZones) {
        findings.error("provider-region",
            {u"providers"_s, key, u"zones"_s},
            Text::tr("Write up to %1 zones by their letters: [a, b, c]").arg(kMostZones));
    }
}

void checkVpc(const Castle &replica, Findings &findings)
{
    if (replica.networks.isEmpty()) {
        return;
    }
    const Cidr vpc = vpcOf(replica);
    const int longest
        = zonesOf(replica).size() > 1 ? 25 : 27; // a balancer's subnet is a /27 at least
    if (vpc.network().family() != IpAddress::Family::Ipv4 || vpc.prefixLength() < 16
        || vpc.prefixLength() > longest) {
        findings.error("aws-network",
            {u"networks"_s, replica.networks.firstKey(), u"cidr"_s},
            Text::tr("The VPC cannot be %1; take an IPv4 network from /16 to /%2")
                .arg(vpc.toString())
                .arg(longest));
        return;
    }
    if (replica.cluster.dualStack) {
        findings.error("aws-network",
            {u"cluster"_s, u"dualStack"_s},
            Text::tr("At AWS a castle has IPv4 only; switch dualStack off"));
    }
    for (const Machine &machine : machinesOf(replica)) {
        if (const auto address = privateAddressOf(replica, machine);
            address && *address < vpc.network().advanced(4)) {
            findings.error("aws-network",
                {u"groups"_s, machine.groupKey, u"addresses"_s},
                Text::tr("AWS keeps %1 for itself; begin at %2")
                    .arg(address->toString(), vpc.network().advanced(4).toString()));
        }
    }
    for (const Cidr &network : awsOf(replica).access) {
        if (network.network().family() != IpAddress::Family::Ipv4) {
            findings.error("aws-network",
                {u"providers"_s, replica.providers.firstKey(), u"access"_s},
                Text::tr("%1 cannot reach a VPC that has IPv4 only").arg(network.toString()));
        }
    }
}

void checkInstanceTypes(const Castle &replica, Findings &findings)
{
    static const QRegularExpression form(u"\\A[a-z][a-z0-9-]*\\.[a-z0-9-]+\\z"_s);
    QSet<QString> told;
    for (const Machine &machine : machinesOf(replica)) {
        const QString type = instanceTypeOf(awsOf(replica), machine);
        if (!form.match(type).hasMatch() && !told.contains(machine.groupKey)) {
            told.insert(machine.groupKey);
            findings.error("aws-instance-type",
                {u"groups"_s, machine.groupKey, u"instanceType"_s},
                type.isEmpty()
                    ? Text::tr("Castello chooses instance types up to 8 cores and 32GiB; name one "
                               "for %1, like m7i.4xlarge")
                          .arg(machine.name)
                    : Text::tr("“%1” is no instance type; write one like t3.large").arg(type));
        }
    }
}

void checkTalosAtAws(const Castle &replica, Findings &findings)
{
    // Before, Talos installs no extensions without an etcd, and finds data disks by names that EC2
    // does not keep.
    if (minorVersion(replica.versions.talos).value_or(13) < 13
        || minorVersion(replica.versions.contract).value_or(10) < 10) {
        findings.error("aws-talos",
            {u"versions"_s, u"talos"_s},
            Text::tr(
                "At AWS a castle needs Talos v1.13 and contract v1.10; take these or later ones"));
    }
    if (replica.sources.isOffline) {
        findings.error("aws-talos",
            {u"sources"_s, u"offline"_s},
            Text::tr("At AWS machines find each other by Talos's discovery service; switch offline "
                     "off"));
    }
}

} // namespace

void checkAws(const Castle &replica, Findings &findings)
{
    checkRegion(replica, findings);
    checkVpc(replica, findings);
    checkInstanceTypes(replica, findings);
    checkTalosAtAws(replica, findings);
}

std::span<const RuleEntry> awsRules()
{
    return kAwsEntries;
}

} // namespace castello
