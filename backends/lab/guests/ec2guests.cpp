// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/ec2guests.h"

#include "backends/archive/gzip.h"
#include "backends/lab/core/ec2/traffic.h"
#include "backends/lab/guests/flux/traefik.h"
#include "backends/lab/guests/machinecalls.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace lab {

namespace {

constexpr int kFirstInstanceVmid = 2'000'000'000; ///< above Proxmox's
constexpr auto kSideroLabs = "540036508848"_L1;

/// This computer, as AWS sees it. RFC 5737.
IpAddress ownPublicAddress()
{
    return *IpAddress::parse(u"203.0.113.7");
}

} // namespace

Ec2Guests::Ec2Guests(ec2::Region &region, GuestPark &park)
    : m_region(region)
    , m_park(park)
{
    region.guests = this;
}

// Source: Talos docs, "AWS", and the cloud-images.json of its releases.
void Ec2Guests::publish(const QString &talos)
{
    for (const auto &[talosName, awsName] :
        {std::pair(u"amd64"_s, u"x86_64"_s), {u"arm64"_s, u"arm64"_s}}) {
        const QString name = u"talos-%1-%2-%3"_s.arg(talos, m_region.name, talosName);
        if (!std::ranges::contains(m_region.images, name, &ec2::Image::name)) {
            m_region.images.insert(m_region.newThing(u"ami-"_s).id,
                {name, kSideroLabs, awsName, Mebibytes::fromGibibytes(20)});
        }
    }
}

std::optional<std::pair<IpAddress, quint16>> Ec2Guests::route(
    const QString &host, quint16 port) const
{
    return ec2::reach(m_region, ownPublicAddress(), host, port)
        .and_then([this](
                      const ec2::Destination &to) -> std::optional<std::pair<IpAddress, quint16>> {
            const TalosMachine *machine = m_park.machine(vmidOf(to.instance));
            const TalosCluster *cluster = machine != nullptr ? machine->cluster(m_park) : nullptr;
            if (to.hasProxyHeader
                && (cluster == nullptr || !traefikPorts(cluster->objects).acceptsProxyProtocol)) {
                return std::nullopt; // the server takes the header for a broken TLS handshake
            }
            return m_region.cards.value(m_region.instances.value(to.instance).card)
                .publicAddress.transform([&to](const IpAddress &address) {
                    return std::pair(address, quint16(to.port));
                });
        });
}

int Ec2Guests::vmidOf(const QString &instance)
{
    return kFirstInstanceVmid + instance.right(6).toInt(nullptr, 16);
}

GuestHardware Ec2Guests::hardwareOf(const ec2::Instance &instance) const
{
    const ec2::Card card = m_region.cards.value(instance.card);
    const ec2::InstanceType type = m_region.types.value(instance.type);
    GuestHardware hardware;
    hardware.host = instance.zone;
    hardware.vmid = vmidOf(instance.id);
    hardware.smbiosUuid = QUuid::createUuidV5({}, instance.id);
    hardware.cloudInitHostname = u"ip-"_s + card.address.toString().replace(u'.', u'-');
    hardware.interfaces
        = {{{}, card.address, m_region.subnets.value(card.subnet).cidr.prefixLength(), {}}};
    hardware.publicAddress = card.publicAddress;
    hardware.cores = type.vcpuCount;
    hardware.memory = type.memory;
    for (const ec2::Volume &volume :
        std::as_const(m_region.volumes)) { // in the order of the launch
        if (volume.instance == instance.id) {
            hardware.disks.insert(u"scsi%1"_s.arg(hardware.disks.size()), volume.size);
        }
    }
    hardware.image = m_region.images.value(instance.image).name;
    return hardware;
}

void Ec2Guests::poweredOn(const ec2::Instance &instance)
{
    const GuestHardware hardware = hardwareOf(instance);
    if (!hardware.image.startsWith(u"talos-")) {
        return;
    }
    TalosMachine &machine = m_park.start(hardware,
        {hardware.image.section(u'-', 1, 1),
            u"aws"_s,
            {},
            {u"siderolabs/ecr-credential-provider"_s}});
    if (!machine.disk().config && !instance.userData.isEmpty()) {
        // With one that it refuses it stays in maintenance.
        std::ignore = applyConfiguration(machine,
            gunzipped(instance.userData, 1 << 20).value_or(instance.userData),
            ApplyMode::Auto,
            false);
    }
}

void Ec2Guests::poweredOff(const ec2::Instance &instance)
{
    m_park.poweredOff(vmidOf(instance.id));
}

void Ec2Guests::terminated(const ec2::Instance &instance)
{
    m_park.destroyed(vmidOf(instance.id));
}

bool Ec2Guests::listensOn(const ec2::Instance &instance, int port) const
{
    return std::ranges::any_of(m_park.endpoints(),
        [&](const Endpoint &it) { return it.vmid == vmidOf(instance.id) && it.port == port; });
}

} // namespace lab

} // namespace castello
