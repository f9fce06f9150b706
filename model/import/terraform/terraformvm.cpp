// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/terraform/terraformvm.h"

#include "model/import/talos/linkfacts.h"

#include <QRegularExpression>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// `32G`, `32768M` or a number of GiB.
Mebibytes diskSize(const QString &text)
{
    static const QRegularExpression form(uR"(\A(\d{1,9}(?:\.\d+)?)\s*([KMGT]?)i?B?\z)"_s);
    const auto match = form.match(text.toUpper().replace(u'I', u'i'));
    const QString unit = match.captured(2);
    const double mebibytes = unit == u"K" ? 1.0 / 1024
        : unit == u"M"                    ? 1
        : unit == u"T"                    ? 1024 * 1024
                                          : 1024;
    return {qint64(match.captured(1).toDouble() * mebibytes)};
}

bool saysSomething(const HclValue &value)
{
    const QString text = value.roughText();
    return (!text.isEmpty() && text != u"0" && text != u"false" && text != u"-1")
        || std::ranges::any_of(value.items(), saysSomething)
        || std::ranges::any_of(value.members(), saysSomething);
}

/// What is read, what Castello decides by itself, and what only concerns the provider's own work.
bool isSettledAttribute(const QString &name)
{
    static const QStringList names
        = u"acpi additional_wait agent agent_timeout automatic_reboot automatic_reboot_severity "
          "balloon bios boot boot_order bootdisk cdrom ci_wait ciupgrade ciuser clone clone_id "
          "clone_wait cloudinit_cdrom_storage cores cpu cpu_type current_node "
          "default_ipv4_address default_ipv6_address define_connection_info "
          "delete_unreferenced_disks_on_destroy desc description disk disks efi_disk efidisk "
          "force_create full_clone hotplug id initialization ipconfig0 ipv4_addresses "
          "ipv6_addresses iso keyboard_layout kvm linked_vmid mac_addresses machine memory migrate "
          "name nameserver network network_device network_interface_names node_name numa on_boot "
          "onboot operating_system os_type pool pool_id power_state purge_on_destroy qemu_os "
          "reboot "
          "reboot_after_update reboot_required rng scsi_hardware scsihw serial serial_device "
          "skip_ipv4 skip_ipv6 smbios sockets ssh_host ssh_port start_at_node_boot started "
          "stop_on_destroy tablet tablet_device tags target_node target_nodes vcpus vga vm_id "
          "vm_state vmid usb"_s.split(u' ');
    return names.contains(name) || name.startsWith("timeout"_L1);
}

class VmReader
{
public:
    VmReader(const TerraformResource &vm, FoundCluster &found)
        : m_vm(vm)
        , m_found(found)
        , m_isTelmate(vm.type == u"proxmox_vm_qemu")
    { }

    FoundMachine read()
    {
        m_machine.place = m_vm.place;
        m_machine.name = said({u"name"}).text();
        for (const QString &words : {m_machine.name,
                 m_vm.address,
                 m_vm.rough(u"tags").text() + m_vm.rough(u"tags").texts().join(u' ')}) {
            m_machine.likelyRole = m_machine.likelyRole ? m_machine.likelyRole : roleOfName(words);
        }
        const ForeignValue host
            = said({u"node_name", u"current_node", u"target_node", u"target_nodes"});
        m_machine.host = host.texts().value(0, host.text());
        m_machine.vmid = number({u"vm_id", u"vmid"});
        m_found.tell(Fact::Pool, said({u"pool_id", u"pool"}));
        m_found.tell(
            Fact::Template, m_isTelmate ? said({u"clone", u"clone_id"}) : said({u"clone.vm_id"}));
        takeProcessorAndMemory();
        takeDisks();
        takeCard();
        takeDevices(m_isTelmate ? u"pci" : u"hostpci", m_machine.pciDevices);
        takeDevices(u"usb", m_machine.usbDevices);
        m_isTelmate ? takeIpConfig() : takeInitialization();
        for (const auto &[name, value] : m_vm.attributes.members().asKeyValueRange()) {
            if (!isSettledAttribute(name) && name != (m_isTelmate ? u"pci"_s : u"hostpci"_s)
                && !(name == u"ipconfig1" && !m_machine.otherNetworks.isEmpty())
                && saysSomething(value)) {
                m_found.leaveOut(
                    m_vm.rough(name), ImportText::tr("a castle has no equivalent setting"));
            }
        }
        return m_machine;
    }

private:
    /// The first of these that says something.
    ForeignValue said(std::initializer_list<QStringView> paths)
    {
        const auto *path = std::ranges::find_if(
            paths, [this](QStringView it) { return saysSomething(m_vm.at(it)); });
        return path == paths.end() ? ForeignValue() : m_vm.said(*path, m_found);
    }

    int number(std::initializer_list<QStringView> paths) { return said(paths).text().toInt(); }

    void takeProcessorAndMemory()
    {
        constexpr int kMany = 10'000;
        m_machine.cores = std::clamp(number({u"cpu.cores", u"cores"}), 0, kMany)
            * std::clamp(number({u"cpu.sockets", u"sockets"}), 1, kMany);
        m_machine.cpuType = said({u"cpu.type", u"cpu_type", u"cpu"}).text();
        if (const QStringList flags = said({u"cpu.flags"}).texts();
            !m_isTelmate && !flags.isEmpty() && !m_machine.cpuType.isEmpty()) {
            m_machine.cpuType += u",flags="_s + flags.join(u';');
        }
        m_machine.memory
            = {m_isTelmate ? number({u"memory"}) : number({u"memory.dedicated", u"memory.size"})};
    }

    /// `disk` blocks, or `disks { scsi { scsi0 { disk { … } } } }`: each with its slot.
    [[nodiscard]] QList<std::pair<QString, HclValue>> disks() const
    {
        QList<std::pair<QString, HclValue>> all;
        const HclValue written = m_vm.at(u"disk");
        for (const HclValue &disk : written.items()) {
            const QString type = hclMemberAt(disk, u"type").roughText();
            if (type != u"cloudinit" && type != u"cdrom" && type != u"ignore") {
                all.append(
                    {hclMemberAt(disk, m_isTelmate ? u"slot" : u"interface").roughText(), disk});
            }
        }
        for (const auto &[slot, disk] : written.members().asKeyValueRange()) {
            all.append({slot, disk});
        }
        const HclValue buses = m_vm.at(u"disks").items().value(0);
        for (const HclValue &bus : buses.members()) {
            const HclValue places = bus.items().value(0);
            for (const auto &[slot, place] : places.members().asKeyValueRange()) {
                if (const HclValue disk = hclMemberAt(place, u"disk"); saysSomething(disk)) {
                    all.append({slot, disk});
                }
            }
        }
        const QString boot = m_vm.rough(u"boot_order").texts().join(u';')
            + m_vm.at(u"boot").roughText().section(u'=', 1) + u';'
            + m_vm.at(u"bootdisk").roughText();
        static const QRegularExpression letters(uR"(\D)"_s);
        std::ranges::stable_sort(all, {}, [order = boot.split(u';')](const auto &disk) {
            const bool hasImage = saysSomething(hclMemberAt(disk.second, u"file_id"))
                || saysSomething(hclMemberAt(disk.second, u"import_from"));
            return std::tuple(!disk.second.isKnown(),
                !hasImage,
                !order.contains(disk.first),
                QString(disk.first).remove(letters).toInt(),
                disk.first);
        });
        return all;
    }

    void takeDisks()
    {
        const QStringView attribute = m_vm.at(u"disk").isNull() ? u"disks" : u"disk";
        bool isFirst = true;
        for (const auto &[slot, disk] : disks()) {
            const auto member = [&](QStringView name) {
                return m_vm.said(attribute, hclMemberAt(disk, name), m_found);
            };
            const Mebibytes size = diskSize(member(u"size").text());
            const ForeignValue storage = member(m_isTelmate ? u"storage" : u"datastore_id");
            if (m_found.told(Fact::DiskStorage).text.isEmpty()) {
                m_found.tell(Fact::DiskStorage, storage);
            }
            if (std::exchange(isFirst, false)) {
                m_machine.systemDisk = size;
                m_machine.storage = storage.text();
            } else if (size.count > 0) {
                m_machine.dataDisks.append(size);
                m_machine.dataStorages.append(storage.text());
            } else if (disk.findUnknown() == nullptr) {
                m_found.leaveOut(m_vm.rough(attribute),
                    ImportText::tr(
                        "an additional disk has no size; add it to the group's dataDisks"));
            }
        }
    }

    void takeDevices(QStringView block, QStringList &mappings)
    {
        const QList<HclValue> devices = m_vm.at(block).items();
        for (const HclValue &device : devices) {
            const QString mapping
                = m_vm.said(block,
                          hclMemberAt(device, m_isTelmate ? u"mapping_id" : u"mapping"),
                          m_found)
                      .text();
            if (!mapping.isEmpty()) {
                mappings.append(mapping);
            } else {
                m_found.leaveOut(m_vm.rough(block),
                    ImportText::tr("this device needs a resource mapping in Proxmox; add the "
                                   "mapping's name to pciDevices or usbDevices"));
            }
        }
    }

    void takeCard()
    {
        const QStringView cards = m_isTelmate ? u"network" : u"network_device";
        const auto member = [&](QStringView name) {
            return m_vm.said(cards, hclMemberAt(m_vm.at(cards), name), m_found).text();
        };
        m_machine.bridge = member(u"bridge");
        m_machine.vlan = member(m_isTelmate ? u"tag" : u"vlan_id").toInt();
        const int mtu = member(u"mtu").toInt();
        m_machine.mtu = mtu > 1 && mtu != 1500 ? mtu : 0; // 1 = that of the bridge
        const QList<HclValue> all = m_vm.at(cards).items();
        for (qsizetype i = 1; i < all.size(); ++i) {
            const QString written = m_isTelmate
                ? m_vm.at(u"ipconfig%1"_s.arg(i))
                      .roughText()
                      .section(u"ip="_s, 1)
                      .section(u',', 0, 0)
                : hclMemberAt(
                      m_vm.at(u"initialization.ip_config").items().value(i), u"ipv4.address")
                      .roughText();
            if (auto other = FoundAddress::parse(written)) {
                other->bridge = m_vm.said(cards, hclMemberAt(all.at(i), u"bridge"), m_found).text();
                other->vlan
                    = hclMemberAt(all.at(i), m_isTelmate ? u"tag" : u"vlan_id").roughText().toInt();
                other->mtu = hclMemberAt(all.at(i), u"mtu").roughText().toInt();
                m_machine.otherNetworks.append(*other);
            }
        }
        if (all.size() > 1 + m_machine.otherNetworks.size()) {
            m_found.leaveOut(m_vm.rough(cards),
                ImportText::tr("this additional network was not imported; add a network to the "
                               "castle, then give the group addresses in it"));
        }
    }

    void takeAddresses(const QString &address, const QString &gateway, const QStringList &servers)
    {
        takeAddress(m_machine, address); // `dhcp` is none
        if (const auto parsed = IpAddress::parse(gateway)) {
            m_machine.gateway = *parsed;
        }
        for (const QString &server : servers) {
            if (const auto parsed = IpAddress::parse(server)) {
                m_machine.dns.append(*parsed);
            }
        }
    }

    /// `ip=192.168.1.155/24,gw=192.168.1.1`
    void takeIpConfig()
    {
        QHash<QString, QString> values;
        for (const QString &part : said({u"ipconfig0"}).text().split(u',')) {
            values.insert(part.section(u'=', 0, 0).trimmed(), part.section(u'=', 1).trimmed());
        }
        takeAddresses(
            values.value(u"ip"_s), values.value(u"gw"_s), said({u"nameserver"}).text().split(u' '));
        takeIpv6(u"ipconfig0", values.value(u"ip6"_s), values.value(u"gw6"_s));
    }

    void takeInitialization()
    {
        takeAddresses(said({u"initialization.ip_config.ipv4.address"}).text(),
            said({u"initialization.ip_config.ipv4.gateway"}).text(),
            said({u"initialization.dns.servers"}).texts());
        takeIpv6(u"initialization.ip_config.ipv6",
            m_vm.at(u"initialization.ip_config.ipv6.address").roughText(),
            m_vm.at(u"initialization.ip_config.ipv6.gateway").roughText());
    }

    void takeIpv6(QStringView path, const QString &address, const QString &gateway)
    {
        if (!address.contains(u':')) {
            return;
        }
        m_machine.ipv6 = FoundAddress::parse(address);
        if (!m_machine.ipv6) {
            m_found.leaveOut(m_vm.rough(path),
                ImportText::tr(
                    "to use both IPv4 and IPv6, set cluster.dualStack and the network's ipv6 key"));
        } else if (const auto parsed = IpAddress::parse(gateway);
            parsed && m_machine.ipv6->network().contains(*parsed)) {
            m_machine.ipv6->gateway = *parsed;
        }
    }

    const TerraformResource &m_vm;
    FoundCluster &m_found;
    bool m_isTelmate;
    FoundMachine m_machine;
};

} // namespace

FoundMachine machineOfVm(const TerraformResource &vm, FoundCluster &found)
{
    return VmReader(vm, found).read();
}

QStringList reportedAddressesOf(const TerraformResource &vm)
{
    QStringList addresses {vm.at(u"default_ipv4_address").roughText()};
    for (const ForeignValue &ofLink : vm.rough(u"ipv4_addresses").items()) {
        addresses += ofLink.texts();
    }
    addresses.removeIf([](const QString &it) {
        return it.isEmpty() || it.startsWith("127."_L1) || it.startsWith("169.254."_L1);
    });
    return addresses;
}

void takeTalosVersionIn(const ForeignValue &name, FoundCluster &found)
{
    static const QRegularExpression version(uR"((?<![\d.])v?(1\.\d{1,2}\.\d{1,3})(?!\d))"_s);
    if (name.text().contains("talos"_L1, Qt::CaseInsensitive)) {
        found.tell(Fact::Talos, name, version.match(name.text()).captured(1));
    }
}

void takeImageNames(const TerraformResource &vm, FoundCluster &found)
{
    for (const QStringView path :
        {u"disk.file_id", u"disk.import_from", u"disk.iso", u"cdrom.file_id", u"iso", u"clone"}) {
        takeTalosVersionIn(vm.rough(path), found);
    }
}

} // namespace castello
