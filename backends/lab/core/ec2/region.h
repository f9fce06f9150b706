// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/core/scheduler.h"
#include "model/base/units.h"
#include "model/net/cidr.h"

#include <QMap>
#include <QSet>

#include <optional>

/// What there is in the lab's AWS. README.md names the source of each habit.

namespace castello::lab::ec2 {

using Tags = QMap<QString, QString>;

struct Thing
{
    QString id; ///< of ELB's: the ARN
    Tags tags;
    Scheduler::Time madeAt;
};

struct Vpc : Thing
{
    Cidr cidr;
};

struct Subnet : Thing
{
    QString vpc;
    QString zone;
    Cidr cidr;
};

struct Gateway : Thing
{
    QString vpc {}; ///< empty = not attached
};

/// A VPC's main one; there are no others.
struct RouteTable : Thing
{
    QString vpc;
    QMap<QString, QString> gateways {}; ///< by destination
};

struct Rule
{
    QString protocol;
    int fromPort = -1;
    int toPort = -1;
    QString source; ///< an IPv4 network, or the id of a group
    QString description {}; ///< comes back in DescribeSecurityGroupRules, and is not compared
    friend bool operator==(const Rule &a, const Rule &b)
    {
        return std::tie(a.protocol, a.fromPort, a.toPort, a.source)
            == std::tie(b.protocol, b.fromPort, b.toPort, b.source);
    }
};

struct Group : Thing
{
    QString vpc;
    QString name;
    QList<Rule> ingress {};
};

/// A network interface, of an instance or of a balancer.
struct Card : Thing
{
    QString vpc;
    QString subnet;
    QString group;
    IpAddress address;
    std::optional<IpAddress> publicAddress {};
    QString instance {};
    QString balancer {};
};

struct Volume : Thing
{
    QString instance; ///< empty = it has outlived it
    QString device;
    Mebibytes size;
    bool diesWithInstance = false;
};

struct Instance : Thing
{
    enum class State { Pending, Running, Stopping, Stopped, ShuttingDown, Terminated };

    QString type;
    QString image;
    QString zone;
    QString card; ///< empty once it is terminated
    QByteArray userData;
    QString clientToken;
    QMap<QString, QString> wish; ///< the parameters that came with the token
    bool wantsPublicAddress = false;
    bool isSpot = false;
    bool isProtected = false;
    State state = State::Pending;
    Scheduler::Time startedAt {};
    std::optional<Scheduler::Time> resizedAt {};
    QString stateReason {};
};

struct Balancer : Thing
{
    QString name;
    QString dnsName;
    QString vpc;
    QStringList subnets;
    QString group;
    QMap<QString, QString> attributes;
};

struct ElasticIp : Thing
{
    IpAddress address;
};

struct Target
{
    QString instance;
    int port = 0;
    Scheduler::Time registeredAt;
};

struct TargetGroup : Thing
{
    QString name;
    QString vpc;
    int port = 0;
    QMap<QString, QString> attributes;
    QList<Target> targets {};
};

struct Listener : Thing
{
    QString balancer;
    int port = 0;
    QString targetGroup;
};

struct Image
{
    QString name;
    QString owner;
    QString architecture; ///< `x86_64`, `arm64`
    Mebibytes size;
    bool isDeprecated = false;
};

struct InstanceType
{
    int vcpuCount = 0;
    Mebibytes memory;
    QString architecture;
    bool hasUefi = true;
};

/// A limit that AWS puts on a whole account.
enum class Restriction {
    None,
    FreePlan, ///< it may launch only the instance types of the Free Tier
    Unverified, ///< its first launch in the region is being verified
    NoBalancers,
    OwnEbsKey, ///< its default EBS key is a KMS key that the caller may not use
};

/// How long things take, and how much there is.
struct Habits
{
    std::chrono::seconds inconsistency {8}; ///< a new thing is unknown to other calls for so long
    std::chrono::seconds transition {20}; ///< of pending, stopping and shutting-down
    std::chrono::seconds terminatedStay {3600};
    std::chrono::seconds consoleDelay {120};
    std::chrono::seconds provisioning {180}; ///< of a balancer
    std::chrono::seconds firstHealthChecks {30};
    std::chrono::seconds balancerCardsStay {180};
    std::chrono::seconds launchPlanLag {0}; ///< a start fails for so long after a change of type
    /// How much faster than life the clock goes. A signature holds for five minutes of real time: a
    /// busy computer may take seconds over one request.
    double speed = 1;
    int vcpuQuota = 5;
    bool hasOwnQuotaValue = true; ///< without one, GetServiceQuota fails
    Restriction restriction = Restriction::None;
    bool dryRunsShowRestriction = true;
    int longestPage = 1000;
    QSet<std::pair<QString, QString>> soldOut; ///< zone and type
    QSet<std::pair<QString, QString>> notOffered; ///< zone and type
    /// What AWS takes first when it chooses a private address; else the lowest that is free.
    QList<IpAddress> favouriteAddresses;
};

/// The seam between EC2 and what runs in its instances. Told in the scheduler's thread.
class InstanceListener
{
public:
    InstanceListener() = default;
    InstanceListener(const InstanceListener &) = delete;
    InstanceListener &operator=(const InstanceListener &) = delete;
    virtual ~InstanceListener() = default;

    virtual void poweredOn(const Instance &instance) = 0;
    /// The disks stay.
    virtual void poweredOff(const Instance &instance) = 0;
    /// The disks are gone.
    virtual void terminated(const Instance &instance) = 0;
    /// Whether a running one takes connections there: a balancer's health check.
    [[nodiscard]] virtual bool listensOn(const Instance &instance, int port) const = 0;
};

/// One region of one account. Its maps, by id, are the truth; calls see what `knows` says. It
/// outlives the scheduler's last event.
struct Region
{
    /// Regions with different numbers never give the same id or public address.
    explicit Region(Scheduler &time, quint64 number = 0);
    Region(const Region &) = delete;
    Region &operator=(const Region &) = delete;

    Scheduler &scheduler;
    QString name = QStringLiteral("eu-central-1");
    QString account = QStringLiteral("123456789012");
    Habits habits;
    InstanceListener *guests = nullptr; ///< without one, a running instance listens on every port

    QMap<QString, InstanceType> types;
    QMap<QString, Image> images;
    QMap<QString, Vpc> vpcs;
    QMap<QString, Subnet> subnets;
    QMap<QString, Gateway> gateways;
    QMap<QString, RouteTable> routeTables;
    QMap<QString, Group> groups;
    QMap<QString, Card> cards;
    QMap<QString, Volume> volumes;
    QMap<QString, Instance> instances;
    QMap<QString, Balancer> balancers;
    QMap<QString, TargetGroup> targetGroups;
    QMap<QString, Listener> listeners;
    QMap<QString, ElasticIp> elasticIps; ///< the user's own; `everything` leaves them out

    [[nodiscard]] QStringList zones() const;
    /// With an id that begins with `prefix`, and that was never given before.
    [[nodiscard]] Thing newThing(const QString &prefix, Tags tags = {});
    [[nodiscard]] IpAddress newPublicAddress();
    /// Whether a subnet has this address to give.
    [[nodiscard]] bool isFree(const Subnet &subnet, const IpAddress &address) const;
    [[nodiscard]] std::optional<IpAddress> freeAddress(const Subnet &subnet) const;
    [[nodiscard]] bool knows(const Thing &thing) const;
    /// Of every kind, by ARN.
    [[nodiscard]] QMap<QString, Thing *> everything();

private:
    quint64 m_lastId = 0;
    quint64 m_publicAddresses = 0;
};

} // namespace castello::lab::ec2
