// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/core/ec2/ec2api.h"
#include "backends/lab/guests/ec2guests.h"
#include "backends/lab/shell/httpmessage.h"

#include <QJsonArray>
#include <QJsonObject>

#include <list>

namespace castello {

namespace lab {

/// One region of one account, with its API and its machines.
struct CloudRegion
{
    CloudRegion(Scheduler &scheduler, GuestPark &park, quint64 number);

    ec2::Region region;
    ec2::Ec2Api api {region};
    Ec2Guests guests;
};

/// The lab's AWS, as the control socket and the HTTP server meet it. What returns a text returns
/// what is wrong with the request, or nothing.
class Cloud
{
    GuestPark &m_park;
    std::list<CloudRegion> m_regions;

public:
    static constexpr QLatin1StringView kKeyId {"AKIALABLABLABLABLAB0"};

    Cloud(Scheduler &scheduler, GuestPark &park);

    /// That region of the current account. It is created on first use, with the habits and the
    /// logins of the first region.
    [[nodiscard]] CloudRegion &at(const QString &name);
    /// `{region, talos, types: [{name, cores, memory, architecture}], elasticIps, policy}`
    [[nodiscard]] QString furnish(const QJsonObject &request);
    /// `account` ID, `restriction` NAME or `none`, `quota` VCPUS, `sold-out` TYPE or `none`,
    /// `requests` PER-SECOND.
    [[nodiscard]] QString setHabit(const QString &habit, const QString &value);
    /// `speed`: of the lab's clock.
    [[nodiscard]] HttpResponse serve(const HttpRequest &request, double speed);
    /// As Ec2Guests::route, in all regions.
    [[nodiscard]] std::optional<std::pair<IpAddress, quint16>> route(
        const QString &host, quint16 port) const;
    /// Whether it is the public address of an instance, or the name of a balancer.
    [[nodiscard]] bool has(const QString &host) const;
    /// Those that are not terminated, as the status lists VMs.
    [[nodiscard]] QJsonArray instances() const;
    /// The ids of all that there is but terminated instances.
    [[nodiscard]] QJsonArray things();

    /// The first region: eu-central-1 of the first account.
    ec2::Region &region;
    ec2::Ec2Api &api;
    QString account; ///< that the lab's keys belong to now
};

} // namespace lab

} // namespace castello
