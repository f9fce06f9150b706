// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/core/ec2/ec2api.h"
#include "backends/lab/guests/ec2guests.h"
#include "backends/lab/shell/httpmessage.h"

#include <QJsonArray>
#include <QJsonObject>

namespace castello {

namespace lab {

/// The lab's AWS, as the control socket and the HTTP server meet it. What returns a text returns
/// what is wrong with the request, or nothing.
struct Cloud
{
    static constexpr QLatin1StringView kKeyId {"AKIALABLABLABLABLAB0"};

    Cloud(Scheduler &scheduler, GuestPark &park);

    /// `{region, talos, types: [{name, cores, memory, architecture}]}`
    [[nodiscard]] QString furnish(const QJsonObject &request);
    /// `quota` VCPUS, `sold-out` TYPE or `none`, `requests` PER-SECOND.
    [[nodiscard]] QString setHabit(const QString &habit, const QString &value);
    [[nodiscard]] HttpResponse serve(const HttpRequest &request);
    /// Whether it is the public address of an instance, or the name of a balancer.
    [[nodiscard]] bool has(const QString &host) const;
    /// Those that are not terminated, as the status lists VMs.
    [[nodiscard]] QJsonArray instances() const;
    /// The ids of all that there is but terminated instances.
    [[nodiscard]] QJsonArray things();

    ec2::Region region;
    ec2::Ec2Api api {region};
    Ec2Guests guests;
};

} // namespace lab

} // namespace castello
