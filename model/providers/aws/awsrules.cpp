// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/text.h"
#include "model/castle/nearestkey.h"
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
        QT_TRANSLATE_NOOP("castello::RuleCatalogue", "a machine without a suitable instance type")},
    {"aws-network",
        Severity::Error,
        "AWS",
        QT_TRANSLATE_NOOP(
            "castello::RuleCatalogue", "a network or address that is not valid in a VPC")},
    {"aws-region",
        Severity::Warning,
        "AWS",
        QT_TRANSLATE_NOOP("castello::RuleCatalogue",
            "an AWS region that this version of Castello does not know")},
    {"aws-talos",
        Severity::Error,
        "AWS",
        QT_TRANSLATE_NOOP("castello::RuleCatalogue",
            "a castle that cannot run on AWS, because its Talos version is too old or it uses "
            "offline mode")},
    {"aws-web-access",
        Severity::Warning,
        "AWS",
        QT_TRANSLATE_NOOP(
            "castello::RuleCatalogue", "a webAccess list that blocks HTTP-01 challenges")},
    {"provider-region",
        Severity::Error,
        "AWS",
        QT_TRANSLATE_NOOP("castello::RuleCatalogue", "an invalid region or zone")},
});

/// AWS opens new ones, so another is no error. Source: botocore 1.45.8, data/partitions.json.
void checkRegionIsKnown(const QString &region, const QStringList &path, Findings &findings)
{
    static const QStringList known
        = u"af-south-1 ap-east-1 ap-east-2 ap-northeast-1 ap-northeast-2 ap-northeast-3 ap-south-1 ap-south-2 ap-southeast-1 ap-southeast-2 ap-southeast-3 ap-southeast-4 ap-southeast-5 ap-southeast-6 ap-southeast-7 ca-central-1 ca-west-1 eu-central-1 eu-central-2 eu-north-1 eu-south-1 eu-south-2 eu-west-1 eu-west-2 eu-west-3 il-central-1 me-central-1 me-south-1 me-west-1 mx-central-1 sa-east-1 sa-west-1 us-east-1 us-east-2 us-gov-east-1 us-gov-west-1 us-west-1 us-west-2"_s
              .split(u' ');
    if (known.contains(region)) {
        return;
    }
    const QString nearest = nearestKey(region, known);
    findings.warning("aws-region",
        path,
        nearest.isEmpty() ? Text::tr("Castello does not know the region %1; check the name, "
                                     "because a rehearsal accepts any region")
                                .arg(region)
                          : Text::tr("Castello does not know the region %1; did you mean %2? A "
                                     "rehearsal accepts any region")
                                .arg(region, nearest));
}

void checkRegion(const Castle &replica, Findings &findings)
{
    static const QRegularExpression region(u"\\A[a-z]{2}(-[a-z]+)+-[0-9]+\\z"_s);
    static const QRegularExpression letter(u"\\A[a-z]\\z"_s);
    const QString key = replica.providers.firstKey();
    if (!region.match(awsOf(replica).region).hasMatch()) {
        findings.error("provider-region",
            {u"providers"_s, key, u"region"_s},
            Text::tr("“%1” is not a valid region; use a name such as eu-central-1")
                .arg(awsOf(replica).region));
    } else {
        checkRegionIsKnown(awsOf(replica).region, {u"providers"_s, key, u"region"_s}, findings);
    }
    const QStringList zones = zonesOf(replica);
    QStringList written = awsOf(replica).hosts;
    if (zones.filter(letter).size() != zones.size() || zones.size() > kMostZones
        || written.removeDuplicates() > 0) {
        findings.error("provider-region",
            {u"providers"_s, key, u"zones"_s},
            Text::tr("The zones are invalid, repeated or too many; list up to %1 zones by letter: "
                     "[a, b, c] in zones, or [%2/a] in a group's hosts")
                .arg(kMostZones)
                .arg(key));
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
            Text::tr("The VPC cannot use %1; use an IPv4 network from /16 to /%2")
                .arg(vpc.toString())
                .arg(longest));
        return;
    }
    if (replica.cluster.dualStack) {
        findings.error("aws-network",
            {u"cluster"_s, u"dualStack"_s},
            Text::tr("On AWS, Castello supports only IPv4; turn off dualStack"));
    }
    for (const Machine &machine : machinesOf(replica)) {
        if (const auto address = privateAddressOf(replica, machine);
            address && *address < vpc.network().advanced(4)) {
            findings.error("aws-network",
                {u"groups"_s, machine.groupKey, u"addresses"_s},
                Text::tr("AWS reserves %1; start the addresses at %2")
                    .arg(address->toString(), vpc.network().advanced(4).toString()));
        }
    }
}

/// Why a machine cannot be of this type; empty = it can. Source of the sizes: EC2 instance types
/// guide, "Naming conventions".
QString objectionTo(const QString &type, const Machine &machine)
{
    static const QRegularExpression form(
        u"\\A[a-z][a-z0-9-]*\\.(nano|micro|small|medium|large|[0-9]*xlarge|metal(-[0-9]+xl)?)\\z"_s);
    if (type.isEmpty()) {
        return Text::tr("Castello chooses an instance type automatically only up to 8 cores and "
                        "32GiB; set instanceType for %1, for example m7i.4xlarge")
            .arg(machine.name);
    }
    if (!form.match(type).hasMatch()) {
        return Text::tr("“%1” is not a valid instance type; use a name such as t3.large").arg(type);
    }
    if (type.endsWith(u".nano")
        || (type.endsWith(u".micro") && machine.role == MachineRole::ControlPlane)) {
        return Text::tr("%1 has too little memory for Talos; use a larger instance type").arg(type);
    }
    return {};
}

void checkInstanceTypes(const Castle &replica, Findings &findings)
{
    QSet<QString> told;
    for (const Machine &machine : machinesOf(replica)) {
        const QString objection = objectionTo(instanceTypeOf(awsOf(replica), machine), machine);
        if (!objection.isEmpty() && !told.contains(machine.groupKey)) {
            told.insert(machine.groupKey);
            findings.error(
                "aws-instance-type", {u"groups"_s, machine.groupKey, u"instanceType"_s}, objection);
        }
    }
}

void checkAccess(
    const Castle &replica, const QString &key, const QList<Cidr> &access, Findings &findings)
{
    const QStringList path {u"providers"_s, replica.providers.firstKey(), key};
    const auto isPrivate = [](const Cidr &network) { // RFC 1918
        return std::ranges::any_of(std::array {u"10.0.0.0/8", u"172.16.0.0/12", u"192.168.0.0/16"},
            [&network](QStringView text) {
                const Cidr block = Cidr::parse(text).value();
                return block.contains(network.network()) && block.contains(network.lastAddress());
            });
    };
    if (!access.isEmpty() && std::ranges::all_of(access, isPrivate)) {
        findings.error("aws-network",
            path,
            Text::tr("AWS sees your public address, so an access list with only private networks "
                     "would lock you out; add that address, like 203.0.113.7/32"));
    }
    for (const Cidr &network : access) {
        if (network.network().family() != IpAddress::Family::Ipv4) {
            findings.error("aws-network",
                path,
                Text::tr("The IPv6 network %1 cannot reach a VPC that has IPv4 only")
                    .arg(network.toString()));
        }
    }
}

void checkLoadBalancer(const Castle &replica, Findings &findings)
{
    const AwsSettings settings = awsOf(replica);
    const QString key = replica.providers.firstKey();
    const auto isEverybody = [](const Cidr &network) { return network.prefixLength() == 0; };
    if (const auto &certificates = replica.components.certManager; certificates
        && certificates->challenge == AcmeChallenge::Http && hasBalancedIngress(replica)
        && !settings.webAccess.isEmpty() && std::ranges::none_of(settings.webAccess, isEverybody)) {
        findings.warning("aws-web-access",
            {u"providers"_s, key, u"webAccess"_s},
            Text::tr("Let's Encrypt cannot reach port 80, so HTTP-01 challenges fail; set "
                     "components.certManager.challenge to a DNS provider"));
    }
    QStringList addresses = addressTexts(settings.elasticIps);
    if (!addresses.isEmpty()
        && (addresses.removeDuplicates() > 0 || addresses.size() != zonesOf(replica).size()
            || std::ranges::contains(
                settings.elasticIps, IpAddress::Family::Ipv6, &IpAddress::family))) {
        findings.error("aws-network",
            {u"providers"_s, key, u"elasticIps"_s},
            Text::tr("The load balancer needs its own IPv4 address in each zone; list one Elastic "
                     "IP for each of the zones %1")
                .arg(zonesOf(replica).join(", "_L1)));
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
            Text::tr("On AWS, Castello needs at least Talos v1.13 and version contract (config "
                     "format) v1.10; use these versions or later ones"));
    }
    if (replica.sources.isOffline) {
        findings.error("aws-talos",
            {u"sources"_s, u"offline"_s},
            Text::tr("On AWS, machines find each other through the Talos discovery service; turn "
                     "off the offline setting"));
    }
}

} // namespace

void checkAws(const Castle &replica, Findings &findings)
{
    checkRegion(replica, findings);
    checkVpc(replica, findings);
    checkAccess(replica, u"access"_s, awsOf(replica).access, findings);
    checkAccess(replica, u"webAccess"_s, awsOf(replica).webAccess, findings);
    checkLoadBalancer(replica, findings);
    checkInstanceTypes(replica, findings);
    checkTalosAtAws(replica, findings);
}

std::span<const RuleEntry> awsRules()
{
    return kAwsEntries;
}

} // namespace castello
