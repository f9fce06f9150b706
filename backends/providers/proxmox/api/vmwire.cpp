// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/api/vmwire.h"

#include "backends/providers/proxmox/api/propertystring.h"
#include "model/providers/proxmox/machinecards.h"
#include "model/providers/proxmox/machinedevices.h"
#include "model/providers/proxmox/processortype.h"

#include <QRegularExpression>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr auto kCpuType = "cputype="_L1; ///< may stand before the type

PropertyString bare(const QString &value)
{
    PropertyString properties;
    properties.add(QString(), value);
    return properties;
}

QString importedDisk(const VmSpec &spec)
{
    return bare(spec.diskStorage + u":0"_s)
        .add(u"import-from"_s, spec.image)
        .add(u"discard"_s, u"on"_s)
        .add(u"ssd"_s, u"1"_s)
        .toString();
}

PropertyString newVolume(const VmSpec &spec, qint64 gibibytes, const QString &place = {})
{
    const QString storage = spec.dataStorages.value(place, spec.diskStorage);
    PropertyString volume = bare(storage + u':' + QString::number(gibibytes));
    if (spec.fileStorages.contains(storage)) { // a raw file would prevent snapshots of the VM
        volume.add(u"format"_s, u"qcow2"_s);
    }
    return volume;
}

QString emptyDisk(const VmSpec &spec, Mebibytes size, qsizetype number = 0)
{
    return newVolume(spec, (size.count + 1023) / 1024, u"scsi%1"_s.arg(number))
        .add(u"discard"_s, u"on"_s)
        .add(u"ssd"_s, u"1"_s)
        .toString();
}

QString networkCard(const VmCard &card)
{
    PropertyString properties;
    properties.add(u"virtio"_s, card.mac.toString()).add(u"bridge"_s, card.bridge);
    if (card.vlan) {
        properties.add(u"tag"_s, QString::number(*card.vlan));
    }
    return properties.toString();
}

QString ipConfig(const VmCard &card)
{
    const bool isSix = card.address.family() == IpAddress::Family::Ipv6;
    PropertyString config;
    config.add(isSix ? u"ip6"_s : u"ip"_s,
        card.address.toString() + u'/' + QString::number(card.prefixLength));
    if (card.gateway) {
        config.add(isSix ? u"gw6"_s : u"gw"_s, card.gateway->toString());
    }
    return config.toString();
}

/// Every card. Cloud-init gives only the first one an address, by which the machine is met; the
/// others have theirs from the machine config alone, so that there is one place to change it.
FormParameters networkCards(const VmSpec &spec)
{
    FormParameters parameters;
    for (qsizetype i = 0; i < spec.cards.size(); ++i) {
        if (i == 0) {
            parameters.append({u"ipconfig0"_s, ipConfig(spec.cards.at(i))});
        }
        parameters.append({u"net%1"_s.arg(i), networkCard(spec.cards.at(i))});
    }
    return parameters;
}

QString smbios(const VmSpec &spec)
{
    return u"uuid="_s + spec.smbiosUuid.toString(QUuid::WithoutBraces);
}

FormParameters nameservers(const VmSpec &spec)
{
    QStringList addresses;
    std::ranges::transform(spec.nameservers, std::back_inserter(addresses), &IpAddress::toString);
    return addresses.isEmpty() ? FormParameters()
                               : FormParameters {{u"nameserver"_s, addresses.join(u' ')}};
}

/// With Talos on it, or empty and the ISO beside it: then the disk has nothing to start from once.
FormParameters systemDisk(const VmSpec &spec)
{
    if (imageWay(spec.image) != ImagePath::Iso) {
        return {{u"scsi0"_s, importedDisk(spec)}, {u"boot"_s, u"order=scsi0"_s}};
    }
    return {{u"scsi0"_s, emptyDisk(spec, spec.systemDisk)},
        {u"ide0"_s, bare(spec.image).add(u"media"_s, u"cdrom"_s).toString()},
        {u"boot"_s, u"order=scsi0;ide0"_s}};
}

/// Places for data disks, in their order, where no drive is.
class FreePlaces
{
public:
    explicit FreePlaces(const QStringList &taken)
        : m_taken(taken)
    { }

    /// The first one from that number on, behind all that were given.
    [[nodiscard]] QString next(int from = 1)
    {
        m_number = std::max(from, m_number + 1);
        while (m_taken.contains(place())) {
            ++m_number;
        }
        return place();
    }

private:
    [[nodiscard]] QString place() const { return u"scsi"_s + QString::number(m_number); }

    QStringList m_taken;
    int m_number = 0;
};

FormParameters dataDisks(const VmSpec &spec, const QStringList &taken = {})
{
    FormParameters disks;
    FreePlaces places(taken);
    for (const Mebibytes &size : spec.dataDisks) {
        disks.append({places.next(), emptyDisk(spec, size, disks.size() + 1)});
    }
    return disks;
}

FormParameters newDevices(const VmSpec &spec, const ObservedVm &vm, bool hasPciExpress)
{
    FormParameters parameters;
    const DeviceChanges changes = deviceChanges(spec, vm);
    for (const auto &[slot, mapping] : changes.attached.asKeyValueRange()) {
        const bool isExpress = hasPciExpress && slot.startsWith(u"hostpci");
        parameters.append({slot, u"mapping="_s + mapping + (isExpress ? u",pcie=1"_s : QString())});
    }
    return parameters;
}

/// Proxmox takes one list of keys to delete.
void addDeletions(FormParameters &parameters, QStringList keys)
{
    for (const auto &[key, value] : std::as_const(parameters)) {
        if (key == u"delete") {
            keys.prepend(value);
        }
    }
    parameters.removeIf([](const auto &parameter) { return parameter.first == u"delete"; });
    if (!keys.isEmpty()) {
        parameters.append({u"delete"_s, keys.join(u',')});
    }
}

/// Where a template without a cloud-init drive has room for one. Odd places of the bus `ide` do not
/// work with every machine type. Source: qemu-server 9.2 PVE::QemuServer::DriveDevice.
QString placeForCloudInit(const QStringList &taken)
{
    for (const auto &place : {u"ide2"_s, u"ide0"_s, u"sata0"_s, u"sata1"_s, u"sata2"_s}) {
        if (!taken.contains(place)) {
            return place;
        }
    }
    return u"sata3"_s;
}

// Numbers come as numbers or as strings, depending on the key.
QString text(const QJsonValue &value)
{
    return value.toVariant().toString();
}

std::optional<QUuid> smbiosUuid(const QString &smbios)
{
    const auto written = PropertyString::parse(smbios).value(u"uuid"_s);
    if (!written) {
        return std::nullopt;
    }
    QUuid uuid(*written);
    if (uuid.isNull() && PropertyString::parse(smbios).value(u"base64"_s) == u"1"_s) {
        uuid = QUuid(QString::fromUtf8(QByteArray::fromBase64(written->toUtf8())));
    }
    return uuid.isNull() ? std::nullopt : std::optional(uuid);
}

// `virtio=BC:24:11:00:01:55,bridge=vmbr0`: the model's key carries the address, `macaddr` may too.
std::optional<MacAddress> macOf(const QString &card)
{
    const auto properties = PropertyString::parse(card);
    for (const auto *key : {u"virtio", u"e1000", u"e1000e", u"rtl8139", u"vmxnet3", u"macaddr"}) {
        const auto written = properties.value(QString::fromUtf16(key));
        if (!written) {
            continue;
        }
        if (const auto mac = MacAddress::parse(*written)) {
            return *mac;
        }
    }
    return std::nullopt;
}

/// Where the volumes of these keys lie, each storage once, sorted; ISO files are not a VM's own.
QStringList storagesOf(const QJsonObject &config, const QRegularExpression &keys)
{
    QStringList storages;
    for (const QString &key : config.keys()) {
        if (!keys.match(key).hasMatch()) {
            continue;
        }
        const PropertyString value = PropertyString::parse(text(config.value(key)));
        const bool isCd = value.value(u"media"_s) == u"cdrom"_s
            && !value.bare().contains("cloudinit"_L1); // stays the same volume
        if (!isCd && value.bare().contains(u':')) {
            storages.append(value.bare().section(u':', 0, 0));
        }
    }
    storages.removeDuplicates();
    storages.sort();
    return storages;
}

bool isDataDrive(const PropertyString &drive)
{
    return drive.value(u"media"_s).value_or(u"disk"_s) != u"cdrom"_s
        && drive.value(u"size"_s).has_value();
}

} // namespace

/// The hardware in Proxmox's words; what it leaves open, Proxmox or the template decides.
static FormParameters hardwareParameters(const Hardware &hardware)
{
    FormParameters parameters {
        {u"cores"_s, QString::number(hardware.cores)},
        {u"memory"_s, QString::number(hardware.memory.count)},
    };
    if (!hardware.proxmox.cpuType.isEmpty()) {
        parameters.append({u"cpu"_s, hardware.proxmox.cpuType});
    }
    return parameters;
}

FormParameters createParameters(const VmSpec &spec)
{
    FormParameters parameters {
        {u"vmid"_s, QString::number(spec.vmid)},
        {u"name"_s, spec.name},
        {u"pool"_s, spec.pool},
        {u"description"_s, spec.description},
        {u"ostype"_s, u"l26"_s},
        {u"machine"_s, u"q35"_s},
        {u"bios"_s, u"ovmf"_s},
        {u"efidisk0"_s,
            newVolume(spec, 1)
                .add(u"efitype"_s, u"4m"_s)
                .add(u"pre-enrolled-keys"_s, u"0"_s)
                .toString()},
        {u"balloon"_s, u"0"_s},
        {u"onboot"_s, u"1"_s},
        {u"scsihw"_s, u"virtio-scsi-pci"_s},
        {u"ide2"_s, spec.diskStorage + u":cloudinit"_s},
        {u"citype"_s, u"nocloud"_s},
        {u"serial0"_s, u"socket"_s},
        {u"vga"_s, u"serial0"_s},
        {u"agent"_s, u"enabled=1"_s},
        {u"smbios1"_s, smbios(spec)},
        {u"start"_s, u"0"_s}, // a start inside create hides its failure
    };
    if (spec.proxmox.cpuType.isEmpty()) {
        parameters.append({u"cpu"_s, kUsualProcessor});
    }
    if (spec.hasSecureBoot) { // the EFI disk has no keys, so the ISO enrolls those of Talos
        const QString volume = spec.allowsQcow2Tpm ? newVolume(spec, 1).toString()
                                                   : QString(spec.diskStorage + u":1"_s);
        parameters.append({u"tpmstate0"_s, volume + u",version=v2.0"_s});
    }
    return parameters + hardwareParameters(spec) + networkCards(spec) + systemDisk(spec)
        + nameservers(spec) + dataDisks(spec) + newDevices(spec, {}, true);
}

FormParameters cloneParameters(const CloneSpec &spec)
{
    FormParameters parameters {
        {u"newid"_s, QString::number(spec.vmid)},
        {u"name"_s, spec.name},
        {u"pool"_s, spec.pool},
        {u"description"_s, spec.description},
        {u"full"_s, spec.isLinked ? u"0"_s : u"1"_s},
    };
    if (!spec.isLinked) { // refused for linked clones
        parameters.append({u"storage"_s, spec.diskStorage});
    }
    return parameters;
}

FormParameters cloneConfigParameters(
    const VmSpec &spec, const QStringList &tags, const ObservedVm &clone, const QStringList &taken)
{
    FormParameters parameters {
        {u"description"_s, spec.description},
        {u"tags"_s, tags.join(u';')},
        {u"smbios1"_s, smbios(spec)},
        {u"sockets"_s, u"1"_s}, // the template's would multiply the cores
        {u"balloon"_s, u"0"_s},
        {u"onboot"_s, u"1"_s},
        {u"citype"_s, u"nocloud"_s},
        {u"boot"_s, u"order=scsi0"_s},
    };
    if (spec.enablesAgent) {
        parameters.append({u"agent"_s, u"enabled=1"_s});
    }
    if (clone.isProtected && clone.claim && clone.claim->clone) { // inherited from the template
        parameters.append({u"protection"_s, u"0"_s});
    }
    if (!clone.proxmox.hasCloudInitDrive) {
        parameters.append({placeForCloudInit(taken), spec.diskStorage + u":cloudinit"_s});
    }
    if (spec.proxmox.cpuType.isEmpty() && clone.proxmox.cpuType.isEmpty()) {
        parameters.append({u"cpu"_s, kUsualProcessor});
    }
    return parameters + hardwareParameters(spec) + networkCards(spec) + nameservers(spec)
        + dataDisks(spec, taken) + newDevices(spec, clone, clone.proxmox.hasPciExpress);
}

static FormParameters changedCards(const VmSpec &spec, const ObservedVm &vm)
{
    FormParameters parameters;
    if (spec.cards.isEmpty()) {
        return parameters;
    }
    QList<MacAddress> asked;
    for (const VmCard &card : spec.cards) {
        asked.append(card.mac);
    }
    const CardMatch match = matchCards(spec.smbiosUuid, asked, vm.macs);
    // Perhaps to another bridge.
    const bool moves = vm.address != spec.cards.first().address;
    for (qsizetype i = 0; i < spec.cards.size(); ++i) {
        if (moves || match.missing.contains(match.places.at(i))) {
            parameters.append({u"net%1"_s.arg(match.places.at(i)), networkCard(spec.cards.at(i))});
        }
    }
    if (moves) {
        parameters.append({u"ipconfig0"_s, ipConfig(spec.cards.first())});
    }
    QStringList gone;
    for (const int slot : match.surplus) {
        gone.append(u"net%1"_s.arg(slot));
    }
    addDeletions(parameters, gone);
    return parameters;
}

/// The disks by the number of their place: `scsi2` before `scsi10`.
static QMap<int, Mebibytes> byNumber(const QMap<QString, Mebibytes> &disks)
{
    QMap<int, Mebibytes> numbered;
    for (const auto &[place, size] : disks.asKeyValueRange()) {
        numbered.insert(QStringView(place).mid(4).toInt(), size); // behind `scsi`
    }
    return numbered;
}

FormParameters changeParameters(const VmSpec &spec,
    const QMap<QString, Mebibytes> &disks,
    const ObservedVm &vm,
    const QStringList &taken)
{
    Hardware known = vm;
    if (isProcessorAsked(vm.proxmox.cpuType, spec.proxmox.cpuType)) {
        known.proxmox.cpuType = spec.proxmox.cpuType;
    }
    const FormParameters has = hardwareParameters(known);
    FormParameters parameters = hardwareParameters(spec);
    parameters.removeIf([&has](const auto &parameter) { return has.contains(parameter); });
    parameters += changedCards(spec, vm);
    if (vm.claim && !deviceDrift(spec, vm).isEmpty()) {
        OwnershipClaim claim = *vm.claim;
        claim.devices = devicesOf(spec);
        parameters.append({u"description"_s, withOwnershipClaim(vm.description, claim)});
        parameters += newDevices(spec, vm, vm.proxmox.hasPciExpress);
        addDeletions(parameters, deviceChanges(spec, vm).detached);
    }
    FreePlaces places(taken);
    const QMap<int, Mebibytes> further = byNumber(disks);
    for (const auto &[number, size] : further.asKeyValueRange()) {
        parameters.append({places.next(number), emptyDisk(spec, size, number)});
    }
    return parameters;
}

bool isDrivePlace(const QString &key)
{
    static const QRegularExpression drive(u"\\A(scsi|virtio|sata|ide)[0-9]+\\z"_s);
    return drive.match(key).hasMatch();
}

QStringList drivePlaces(const QJsonObject &config)
{
    QStringList places = config.keys();
    places.removeIf([](const QString &key) { return !isDrivePlace(key); });
    return places;
}

std::optional<IpAddress> firstAddressOf(const QString &ipConfig)
{
    for (const QString &part : ipConfig.split(u',')) {
        const QString key = part.section(u'=', 0, 0);
        if (key == "ip"_L1 || key == "ip6"_L1) {
            const auto address = IpAddress::parse(part.section(u'=', 1).section(u'/', 0, 0));
            if (address) {
                return *address;
            }
        }
    }
    return {};
}

void readVmConfig(const QJsonObject &config, ObservedVm *vm)
{
    static const QRegularExpression volume(
        u"\\A(scsi|virtio|sata|ide|efidisk|tpmstate|unused)[0-9]+\\z"_s);
    static const QRegularExpression tagSeparator(u"[;, ]"_s);
    const PropertyString memory = PropertyString::parse(text(config.value("memory"_L1)));
    vm->name = text(config.value("name"_L1));
    vm->isTemplate = text(config.value("template"_L1)) == u"1"_s;
    vm->lock = text(config.value("lock"_L1));
    vm->isProtected = text(config.value("protection"_L1)) == u"1"_s;
    vm->proxmox.hasPciExpress = text(config.value("machine"_L1)).contains(u"q35");
    // `local-zfs:base-900-disk-0/vm-420-disk-0`; on LVM-thin a clone is independent.
    vm->proxmox.isLinkedClone
        = !vm->isTemplate && text(config.value("scsi0"_L1)).section(u':', 1).contains(u"base-");
    vm->proxmox.hasSnapshots = config.contains("parent"_L1);
    const QString hotplug = text(config.value("hotplug"_L1));
    vm->proxmox.hotplugsDisks = hotplug.isEmpty() || hotplug == u"1" || hotplug.contains(u"disk");
    vm->tags = text(config.value("tags"_L1)).split(tagSeparator, Qt::SkipEmptyParts);
    vm->tags.sort();
    vm->describe(text(config.value("description"_L1)));
    vm->systemUuid = smbiosUuid(text(config.value("smbios1"_L1)));
    vm->cores = std::max(1, text(config.value("cores"_L1)).toInt());
    vm->memory
        = {(memory.bare().isEmpty() ? memory.value(u"current"_s).value_or(u"512"_s) : memory.bare())
                .toLongLong()};
    const QString cpu = text(config.value("cpu"_L1)); // with its flags: they are asked for, too
    vm->proxmox.cpuType = cpu.startsWith(kCpuType) ? cpu.sliced(kCpuType.size()) : cpu;
    vm->addressing = text(config.value("ipconfig0"_L1));
    vm->address = firstAddressOf(vm->addressing);
    vm->digest = text(config.value("digest"_L1));
    vm->storages = storagesOf(config, volume);
    for (int card = 0; card < 32; ++card) {
        if (const auto mac = macOf(text(config.value(u"net%1"_s.arg(card))))) {
            vm->macs.resize(card + 1); // by slot
            vm->macs.last() = *mac;
            const auto properties = PropertyString::parse(text(config.value(u"net%1"_s.arg(card))));
            vm->proxmox.attachments.insert(mac->toString(),
                {properties.value(u"bridge"_s).value_or(QString()),
                    properties.value(u"tag"_s).transform(
                        [](const QString &tag) { return tag.toInt(); })});
        }
    }
    const PropertyString cd = PropertyString::parse(text(config.value("ide0"_L1)));
    if (cd.value(u"media"_s) == u"cdrom"_s && cd.bare().contains("iso/"_L1)) {
        vm->iso = cd.bare();
    }
    for (const QString &key : config.keys()) {
        const PropertyString disk = PropertyString::parse(text(config.value(key)));
        if (volume.match(key).hasMatch()) {
            vm->proxmox.volumes.append(disk.bare());
        }
        if (isDrivePlace(key) && disk.bare().contains("cloudinit"_L1)) {
            vm->proxmox.hasCloudInitDrive = true;
        } else if (key.startsWith(u"unused")) {
            vm->proxmox.unusedDisks.append(disk.bare());
        } else if (key.startsWith(u"hostpci") || key.startsWith(u"usb")) {
            if (disk.value(u"host"_s).value_or(disk.bare()) != u"spice") {
                vm->proxmox.devices.insert(key, disk.value(u"mapping"_s).value_or(QString()));
            }
        } else if (isDrivePlace(key) && isDataDrive(disk)) {
            vm->proxmox.diskStorages.insert(key, disk.bare().section(u':', 0, 0));
            vm->disks.insert(
                key, {parseDiskSize(*disk.value(u"size"_s)).value_or(0) / (1024 * 1024)});
            if (!disk.value(u"ssd"_s) && !disk.value(u"discard"_s)) {
                vm->proxmox.handMadeDisks.append(key);
            }
        }
    }
}

ProxmoxTemplate toTemplate(const QJsonObject &config)
{
    static const QRegularExpression cloned(
        u"\\A(scsi|virtio|sata|ide|efidisk|tpmstate)[0-9]+\\z"_s);
    static const QRegularExpression card(u"\\Anet[0-9]+\\z"_s);
    ObservedVm vm;
    readVmConfig(config, &vm);
    ProxmoxTemplate found;
    found.disks = vm.disks;
    found.storages = storagesOf(config, cloned);
    found.hasOwnCloudInit = config.contains("cicustom"_L1);
    for (const QString &key : config.keys()) {
        if (card.match(key).hasMatch()) {
            const PropertyString value = PropertyString::parse(text(config.value(key)));
            found.bridges.append(value.value(u"bridge"_s).value_or(QString()));
        }
    }
    return found;
}

ImagePath imageWay(const QString &fileName)
{
    return fileName.endsWith(".iso"_L1) ? ImagePath::Iso : ImagePath::Import;
}

QString contentType(ImagePath way)
{
    return way == ImagePath::Iso ? u"iso"_s : u"import"_s;
}

QString toDiskSize(Mebibytes size)
{
    return size.count % 1024 == 0 ? QString::number(size.count / 1024) + u'G'
                                  : QString::number(size.count) + u'M';
}

} // namespace castello
