// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/talosparts.h"

#include "model/edit/freeplaces.h"
#include "model/versions/talosrelease.h"
#include "model/yaml/yamlreader.h"

#include <QDir>
#include <QRegularExpression>
#include <QUrl>

#include <algorithm>
#include <ranges>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QString withV(const QString &version)
{
    return version.isEmpty() || version.startsWith(u'v') ? version : u'v' + version;
}

/// The gateway of the default route.
std::optional<IpAddress> gatewayOf(const YamlValue &device)
{
    const YamlValue *routes = device.find(u"routes");
    for (const YamlValue &route : routes ? routes->items() : QList<YamlValue>()) {
        const QString network = textAt(route, u"network") + textAt(route, u"destination");
        const auto gateway = IpAddress::parse(textAt(route, u"gateway"));
        if (gateway && (network.isEmpty() || network.endsWith("/0"_L1))) {
            return *gateway;
        }
    }
    return std::nullopt;
}

/// The key of the network with these addresses; a new one when there is none.
QString networkWith(Castle &castle, const Cidr &cidr)
{
    (void)clusterNetwork(castle); // there is one from now on
    for (auto it = castle.networks.begin(); it != castle.networks.end(); ++it) {
        if (it->cidr == cidr || it->cidr == Cidr()) {
            it->cidr = cidr;
            return it.key();
        }
    }
    const QString key = freeName(u"lan"_s, castle.networks.keys());
    castle.networks[key].cidr = cidr;
    return key;
}

/// The address by which the machine is known, else the first.
QString addressOn(const YamlValue &device, const FoundMachine &machine)
{
    const YamlValue *list = device.find(u"addresses");
    const QStringList addresses = list ? listOf(*list) : QStringList();
    const auto own = std::ranges::find_if(addresses, [&machine](const QString &text) {
        const auto address = IpAddress::parse(text.section(u'/', 0, 0));
        return address && machine.address == *address;
    });
    return own != addresses.end() ? *own : machine.address ? QString() : addresses.value(0);
}

/// How surely a device is the one by which the machine is reached.
int rankOf(const YamlValue &device, const FoundMachine &machine)
{
    const QString address = addressOn(device, machine);
    const bool isOwn = machine.address && !address.isEmpty();
    const bool leadsOut = gatewayOf(device) || device.find(u"vip");
    return isOwn ? 3 : leadsOut ? 2 : !address.isEmpty() && !address.startsWith("169.254."_L1);
}

} // namespace

Network &clusterNetwork(Castle &castle)
{
    if (castle.networks.isEmpty()) {
        castle.networks.insert(u"lan"_s, Network {});
    }
    return castle.networks.first();
}

Network &networkAround(Castle &castle, const FoundMachine &machine)
{
    return machine.network.isEmpty() ? clusterNetwork(castle) : castle.networks[machine.network];
}

bool takeAddress(Castle &castle, FoundMachine &machine, const QString &written)
{
    const auto address = IpAddress::parse(written.section(u'/', 0, 0));
    if (!address) {
        return false;
    }
    machine.address = *address;
    bool isNumber = false;
    const int prefix = written.section(u'/', 1).toInt(&isNumber);
    const int bits = address->family() == IpAddress::Family::Ipv4 ? 32 : 128;
    if (isNumber && prefix > 0 && prefix < bits) {
        machine.network = networkWith(castle, Cidr::around(*address, prefix));
    }
    return true;
}

void takeVersions(FoundCluster &found,
    const QString &source,
    const QString &talos,
    const QString &kubernetes,
    int newestContract)
{
    Versions &versions = found.castle.versions;
    if (const auto minor = minorVersion(withV(talos)); minor && kubernetesOf(*minor)) {
        versions.talos = withV(talos);
        versions.contract = u"v1.%1"_s.arg(*minor);
    } else if (!talos.isEmpty()) {
        found.leftBehind.append({source,
            {},
            u"Talos %1"_s.arg(talos),
            ImportText::tr("Castello makes castles of v1.%1 to v1.%2; this one has %3")
                .arg(kOldestTalosMinor)
                .arg(kNewestTalosMinor)
                .arg(versions.talos)});
    }
    versions.contract
        = u"v1.%1"_s.arg(std::min(minorVersion(versions.contract).value_or(0), newestContract));
    const KubernetesRange range
        = kubernetesOf(minorVersion(versions.talos).value_or(0)).value_or(KubernetesRange {});
    if (range.contains(minorVersion(withV(kubernetes)).value_or(-1))) {
        versions.kubernetes = withV(kubernetes);
        return;
    }
    if (!range.contains(minorVersion(versions.kubernetes).value_or(-1))) {
        versions.kubernetes = u"v1.%1.0"_s.arg(range.newest);
    }
    if (!kubernetes.isEmpty()) {
        found.leftBehind.append({source,
            {},
            u"Kubernetes %1"_s.arg(kubernetes),
            ImportText::tr("Talos %1 does not run it; the castle has %2")
                .arg(versions.talos, versions.kubernetes)});
    }
}

QString castleNameOf(const QString &name)
{
    static const QRegularExpression others(uR"([^a-z0-9]+)"_s);
    static const QRegularExpression edges(uR"(\A-+|-+\z)"_s);
    QString plain = name.toLower().replace(others, u"-"_s).left(63);
    plain.remove(edges);
    return plain.isEmpty() ? u"castle"_s : plain;
}

static void takeInterface(const ForeignValue &device, FoundMachine &machine)
{
    Castle &castle = device.found().castle;
    const QString address = addressOn(device.value(), machine);
    if (!address.isEmpty() && !takeAddress(castle, machine, address)) {
        device.leave(ImportText::tr("“%1” is no address").arg(address));
    }
    for (const YamlValue::Entry &entry : device.value().entries()) {
        const YamlValue &value = entry.value;
        if (entry.key == u"addresses" && value.items().size() > 1) {
            device.child(entry).leave(ImportText::tr("a machine has one address in each network"));
        } else if (entry.key == u"routes" && value.items().size() > 1) {
            device.child(entry).leave(ImportText::tr("a castle has the default route only"));
        } else if (entry.key == u"mtu") {
            const int mtu = value.text().toInt();
            const bool isOwn = mtu != 1500 && mtu >= 1280 && mtu <= 65520;
            networkAround(castle, machine).mtu = isOwn ? std::optional(mtu) : std::nullopt;
        } else if (entry.key == u"vip") {
            if (const auto vip = IpAddress::parse(textAt(value, u"ip"))) {
                device.found().vip = *vip;
            }
        } else if (entry.key == u"bond" || entry.key == u"bridge" || entry.key == u"vlans"
            || entry.key == u"wireguard") {
            device.child(entry).leave(
                ImportText::tr("a VM has plain cards: bonds, bridges and VLANs are the host's"));
        }
    }
    if (const auto gateway = gatewayOf(device.value())) {
        networkAround(castle, machine).gateway = *gateway;
    }
}

void takeInterfaces(const std::vector<ForeignValue> &devices, FoundMachine &machine)
{
    const auto chosen = std::ranges::max_element(devices,
        {},
        [&machine](const ForeignValue &device) { return rankOf(device.value(), machine); });
    for (auto device = devices.begin(); device != devices.end(); ++device) {
        if (device == chosen) {
            takeInterface(*device, machine);
        } else {
            device->leave(ImportText::tr("a castle has further networks of its own; add one, and "
                                         "addresses in it to the group"));
        }
    }
}

QMap<QString, QString> ownTexts(const YamlValue &mapping)
{
    QMap<QString, QString> texts = textsOf(mapping);
    texts.removeIf([](auto entry) {
        return entry.key().startsWith("node-role.kubernetes.io/"_L1)
            || entry.key() == "node.kubernetes.io/exclude-from-external-load-balancers"_L1;
    });
    return texts;
}

void takeEndpoint(const ForeignValue &value, const QString &url)
{
    const QUrl endpoint(url, QUrl::StrictMode);
    if (endpoint.host().isEmpty()) {
        value.leave(ImportText::tr("is no address of a Kubernetes API"));
        return;
    }
    value.found().endpoint = endpoint.host();
    if (endpoint.port(6443) != 6443) {
        value.leave(ImportText::tr("the API of a castle has port 6443"));
    }
}

void takeExtension(const ForeignValue &value, const QString &extension)
{
    const QString name = extension.section(u'/', -1).section(u':', 0, 0);
    if (name == u"iscsi-tools" || name == u"util-linux-tools") {
        value.found().castle.components.longhorn = Longhorn {};
    } else if (name != u"qemu-guest-agent") {
        value.leave(
            ImportText::tr("the extension %1 is not built into the image of a castle").arg(name));
    }
}

TalosPatch patchAt(const QStringList &path, YamlValue value)
{
    for (const QString &key : path | std::views::reverse) {
        value = YamlValue::mapping({{key, std::move(value)}});
    }
    return {{std::move(value)}, {}};
}

namespace {

/// One step of a JSON patch as a merge; nothing for those that only make sense in their order, and
/// where a list would be replaced: merging adds to it.
std::optional<TalosPatch> mergeOf(const YamlValue &step)
{
    static const QRegularExpression number(uR"(\A\d+\z)"_s);
    const QString operation = textAt(step, u"op");
    QStringList path = textAt(step, u"path").split(u'/').sliced(1);
    for (QString &key : path) {
        key.replace("~1"_L1, "/"_L1).replace("~0"_L1, "~"_L1);
    }
    const bool isRemoval = operation == u"remove";
    const YamlValue *value = step.find(u"value");
    const bool isAddition = value && operation == u"add";
    const bool isReplacement = value && operation == u"replace" && !value->isSequence();
    if (!(isRemoval || isAddition || isReplacement)
        || std::ranges::any_of(
            path, [](const QString &key) { return number.match(key).hasMatch(); })) {
        return std::nullopt;
    }
    YamlValue content = isRemoval ? YamlValue::mapping({{u"$patch"_s, u"delete"_s}}) : *value;
    if (!path.isEmpty() && path.last() == u"-") { // at the end of a list, where merged items go
        path.removeLast();
        content = YamlValue::sequence({content});
    }
    return path.isEmpty() || path.contains(u"-"_s)
        ? std::nullopt
        : std::optional(patchAt(path, std::move(content)));
}

/// The file that another one names: relative to it, or the only one that is called so.
const ForeignFile *findFile(
    const QList<ForeignFile> &files, const QString &name, const QString &namedIn)
{
    const QString folder = namedIn.contains(u'/') ? namedIn.section(u'/', 0, -2) + u'/' : QString();
    const QString path = QDir::cleanPath(folder + name);
    const ForeignFile *found = nullptr;
    int count = 0;
    for (const ForeignFile &file : files) {
        if (QDir::cleanPath(file.name) == path) {
            return &file;
        }
        if (file.name.section(u'/', -1) == name.section(u'/', -1)) {
            found = &file;
            ++count;
        }
    }
    return count == 1 ? found : nullptr;
}

/// A castle has them inside of other things, and no document may be nested too deep.
bool isFlatEnough(const YamlValue &value, int levels = 50)
{
    const auto isFlat
        = [levels](const YamlValue &inner) { return isFlatEnough(inner, levels - 1); };
    return levels > 0 && std::ranges::all_of(value.items(), isFlat)
        && std::ranges::all_of(value.entries(), isFlat, &YamlValue::Entry::value);
}

QList<TalosPatch> patchesOf(const ForeignValue &item, const QList<YamlValue> &documents)
{
    QList<TalosPatch> patches;
    for (const YamlValue &document : documents) {
        if (!isFlatEnough(document)) {
            item.leave(ImportText::tr("is nested too deep"));
            continue;
        }
        if (document.isMapping()) {
            patches.append({{document}, {}});
            continue;
        }
        if (!document.isSequence()) {
            item.leave(ImportText::tr("is no part of a machine config"));
        }
        for (const YamlValue &step : document.items()) {
            if (auto merge = mergeOf(step)) {
                patches.append(*std::move(merge));
            } else {
                item.leave(ImportText::tr("a step of a JSON patch that is no merge: %1 %2")
                        .arg(textAt(step, u"op"), textAt(step, u"path")));
            }
        }
    }
    return patches;
}

} // namespace

QList<TalosPatch> takePatchList(const ForeignValue &list, const QList<ForeignFile> &files)
{
    QList<TalosPatch> patches;
    for (qsizetype i = 0; i < list.value().items().size(); ++i) {
        const ForeignValue item = list.item(i);
        if (item.value().isMapping()) {
            patches += patchesOf(item, {item.value()});
            continue;
        }
        QByteArray text = item.value().text().toUtf8();
        if (text.startsWith('@')) {
            const QString name = QString::fromUtf8(text).sliced(1);
            const ForeignFile *file = findFile(files, name, item.fileName());
            if (!file) {
                item.leave(ImportText::tr("name the file %1 as well, to take it along").arg(name));
                continue;
            }
            item.found().usedFiles.append(file->name);
            text = file->text;
        }
        if (const auto documents = readYamlDocuments(text)) {
            patches += patchesOf(item, *documents);
        } else {
            item.leave(ImportText::tr("is no YAML: %1").arg(documents.error().message));
        }
    }
    return patches;
}

/// `LinkConfig` in the words of the main document: its addresses are mappings there.
static YamlValue deviceOf(const YamlValue &document)
{
    YamlValue device = document;
    YamlValue addresses = YamlValue::sequence();
    const YamlValue *written = document.find(u"addresses");
    for (const YamlValue &entry : written ? written->items() : QList<YamlValue>()) {
        if (const YamlValue *address = entry.find(u"address")) {
            addresses.append(*address);
        }
    }
    device.insert(u"addresses"_s, std::move(addresses));
    return device;
}

void takeLinks(const QList<YamlValue> &documents, const ForeignValue &main, FoundMachine &machine)
{
    QList<YamlValue> devices;
    for (const YamlValue &document : documents) {
        if (const YamlValue *inMain = below(document, u"machine.network.interfaces")) {
            devices += inMain->items();
        }
        const QString kind = textAt(document, u"kind");
        const auto vip = IpAddress::parse(textAt(document, u"name"));
        if (kind == u"Layer2VIPConfig" && vip) {
            main.found().vip = *vip;
        } else if (kind == u"LinkConfig") {
            devices.append(deviceOf(document));
        }
    }
    std::vector<ForeignValue> values;
    for (qsizetype i = 0; i < devices.size(); ++i) {
        values.emplace_back(devices.at(i),
            main.fileName(),
            main.found(),
            u"machine.network.interfaces.%1"_s.arg(i));
    }
    takeInterfaces(values, machine);
}

} // namespace castello
