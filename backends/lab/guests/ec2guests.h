// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/core/ec2/region.h"
#include "backends/lab/guests/guestpark.h"

namespace castello {

namespace lab {

/// Runs Talos in the instances of a region, from Sidero Labs' images and with the user data as its
/// config, and says where connections from this computer get to.
class Ec2Guests final : public ec2::InstanceListener
{
public:
    /// Both must outlive it.
    Ec2Guests(ec2::Region &region, GuestPark &park);

    /// Makes the images of a release, `v1.13.9`, known in the region.
    void publish(const QString &talos);

    /// The public address of the instance that takes a connection to an address or a name, and its
    /// port; nothing = silence.
    [[nodiscard]] std::optional<std::pair<IpAddress, quint16>> route(
        const QString &host, quint16 port) const;

    /// The number by which the park knows an instance.
    [[nodiscard]] static int vmidOf(const QString &instance);

    void poweredOn(const ec2::Instance &instance) override;
    void poweredOff(const ec2::Instance &instance) override;
    void terminated(const ec2::Instance &instance) override;
    [[nodiscard]] bool listensOn(const ec2::Instance &instance, int port) const override;

private:
    [[nodiscard]] GuestHardware hardwareOf(const ec2::Instance &instance) const;

    ec2::Region &m_region;
    GuestPark &m_park;
};

} // namespace lab

} // namespace castello
