// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/config/machineconfig.h"

#include "backends/lab/guests/config/classicform.h"
#include "backends/lab/guests/config/documentkinds.h"
#include "model/yaml/yamlemitter.h"
#include "model/yaml/yamlreader.h"

#include <QCryptographicHash>
#include <QMap>
#include <QRegularExpression>
#include <QUrl>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

/// Source of the flags: the changelogs of Kubernetes 1.24 and 1.26.
StaticPodSettings readStaticPod(const YamlValue &section)
{
    const QByteArray hash = QCryptographicHash::hash(emitYaml(section), QCryptographicHash::Sha256);
    StaticPodSettings pod {QString::fromLatin1(hash.toHex().left(8)), {}};
    for (const QStringView flag : {u"insecure-port", u"log-dir", u"logtostderr"}) {
        if (section.find(u"extraArgs", flag) != nullptr) {
            pod.removedFlag = flag.toString();
        }
    }
    return pod;
}

template <class... Keys>
QString textAt(const YamlValue &value, Keys... keys)
{
    const YamlValue *found = value.find(keys...);
    return found && found->isScalar() ? found->text() : QString();
}

/// Collects what is wrong while it reads one document after the other.
class Reader
{
public:
    explicit Reader(const QString &talosVersion)
        : m_talosVersion(talosVersion)
    { }
    CallResult<MachineConfig> read(const QList<YamlValue> &documents, const QByteArray &text);

private:
    void readV1Alpha1(const YamlValue &document);
    void readNetwork(const YamlValue &network);
    void readDisks(const YamlValue &disks);
    void readAuthorities(const YamlValue &document);
    void readKind(const QString &kind, const YamlValue &document);
    void readManifest(const QString &name);
    void readLink(const YamlValue &document);
    void addAddress(
        const QString &link, const std::optional<MacAddress> &mac, const QString &written);
    void readUserVolume(const YamlValue &document);
    QByteArray pemAt(const YamlValue *section, QStringView key, const QString &path);
    CertificateAndKey authorityAt(const YamlValue *section, const QString &path);
    void complain(const QString &what) { m_problems.append(what); }

    MachineConfig m_config;
    QMap<QString, MacAddress> m_aliases;
    QStringList m_problems;
    QString m_talosVersion;
};

CallResult<MachineConfig> Reader::read(const QList<YamlValue> &documents, const QByteArray &text)
{
    QList<YamlValue> mains;
    QList<YamlValue> others;
    for (const YamlValue &document : documents) {
        if (!document.isMapping()) {
            complain(u"a document is not a mapping"_s);
        } else {
            (textAt(document, u"kind").isEmpty() ? mains : others).append(document);
        }
    }
    if (mains.isEmpty()) {
        complain(u"the configuration is incomplete: the v1alpha1 document is missing"_s);
    } else if (mains.size() > 1) {
        complain(u"not more than one v1alpha1 document is allowed"_s);
    } else {
        readV1Alpha1(inClassicForm(mains.first(), others, m_problems));
    }
    for (const YamlValue &document : std::as_const(others)) {
        readKind(textAt(document, u"kind"), document);
    }
    if (!m_problems.isEmpty()) {
        return std::unexpected(CallError {CallCode::InvalidArgument,
            u"%1 error(s) occurred:\n\t* %2"_s.arg(m_problems.size())
                .arg(m_problems.join(u"\n\t* "_s))});
    }
    for (LinkAddress &link : m_config.addresses) {
        if (m_aliases.contains(link.link)) {
            link.mac = m_aliases.value(link.link);
        }
    }
    m_config.text = Secret(text);
    m_config.pulls = readPullSettings(documents);
    return m_config;
}

void Reader::readV1Alpha1(const YamlValue &document)
{
    if (textAt(document, u"version") != u"v1alpha1") {
        complain(u"version must be v1alpha1"_s);
    }
    const QString type = textAt(document, u"machine", u"type");
    m_config.isControlPlane = type == u"controlplane";
    if (!m_config.isControlPlane && type != u"worker") {
        complain(u"machine type \"%1\" is unknown; it is controlplane or worker"_s.arg(type));
    }
    m_config.identity.clusterId = textAt(document, u"cluster", u"id");
    m_config.identity.token = Secret(textAt(document, u"machine", u"token").toUtf8());
    if (m_config.identity.token.isEmpty()) {
        complain(u"machine.token is required"_s);
    }
    readAuthorities(document);
    m_config.clusterName = textAt(document, u"cluster", u"clusterName");
    m_config.endpoint = textAt(document, u"cluster", u"controlPlane", u"endpoint");
    const QUrl endpoint(m_config.endpoint, QUrl::StrictMode);
    if (!endpoint.isValid() || endpoint.scheme() != u"https" || endpoint.host().isEmpty()) {
        complain(u"invalid controlplane endpoint: \"%1\""_s.arg(m_config.endpoint));
    }
    const QString cni = textAt(document, u"cluster", u"network", u"cni", u"name");
    if (!cni.isEmpty() && cni != u"flannel") {
        m_config.podNetwork = PodNetwork::None;
    }
    if (const YamlValue *manifests = document.find(u"cluster", u"inlineManifests")) {
        for (const YamlValue &manifest : manifests->items()) {
            readManifest(textAt(manifest, u"name"));
        }
    }
    const QString kubelet = textAt(document, u"machine", u"kubelet", u"image");
    m_config.kubernetesVersion = kubelet.section(u':', -1).section(u'@', 0, 0);
    const QMap<QString, QString> sections {{u"kube-apiserver"_s, u"apiServer"_s},
        {u"kube-controller-manager"_s, u"controllerManager"_s},
        {u"kube-scheduler"_s, u"scheduler"_s},
        {u"kube-proxy"_s, u"proxy"_s}};
    for (const auto &[part, section] : sections.asKeyValueRange()) {
        if (const QString image = textAt(document, u"cluster", section, u"image");
            !image.isEmpty()) {
            m_config.images.insert(part, image);
        }
        const YamlValue *settings = document.find(u"cluster", section);
        if (m_config.isControlPlane && section != u"proxy") {
            m_config.staticPods.insert(part, readStaticPod(settings ? *settings : YamlValue()));
        }
    }
    m_config.hasInstallDisk = !textAt(document, u"machine", u"install", u"disk").isEmpty()
        || document.find(u"machine", u"install", u"diskSelector") != nullptr;
    if (const YamlValue *network = document.find(u"machine", u"network")) {
        readNetwork(*network);
    }
    if (const YamlValue *disks = document.find(u"machine", u"disks")) {
        readDisks(*disks);
    }
    if (const YamlValue *labels = document.find(u"machine", u"nodeLabels")) {
        for (const YamlValue::Entry &label : labels->entries()) {
            m_config.labels.insert(label.key, label.value.text());
        }
    }
    m_config.startSettings = YamlValue::mapping();
    for (const QString &key : {u"disks"_s, u"files"_s, u"systemDiskEncryption"_s, u"udev"_s}) {
        if (const YamlValue *value = document.find(u"machine", key)) {
            m_config.startSettings.insert(key, *value);
        }
    }
    m_config.hasEncryptedDisk
        = document.find(u"machine", u"systemDiskEncryption", u"ephemeral") != nullptr;
    if (const YamlValue *names = document.find(u"machine", u"certSANs")) {
        for (const YamlValue &name : names->items()) {
            m_config.certSans.append(name.text());
        }
    }
}

/// Up to v1.11, where cards have no documents of their own.
void Reader::readNetwork(const YamlValue &network)
{
    m_config.hostname = textAt(network, u"hostname");
    const YamlValue *interfaces = network.find(u"interfaces");
    for (const YamlValue &card : interfaces ? interfaces->items() : QList<YamlValue>()) {
        const auto mac = MacAddress::parse(textAt(card, u"deviceSelector", u"hardwareAddr"));
        const YamlValue *addresses = card.find(u"addresses");
        for (const YamlValue &address : addresses ? addresses->items() : QList<YamlValue>()) {
            addAddress(textAt(card, u"interface"),
                mac ? std::optional(*mac) : std::nullopt,
                address.text());
        }
        if (const QString vip = textAt(card, u"vip", u"ip"); !vip.isEmpty()) {
            if (const auto address = IpAddress::parse(vip)) {
                m_config.vip = *address;
            } else {
                complain(u"the VIP \"%1\" is no address"_s.arg(vip));
            }
        }
    }
}

/// Up to v1.9, where data disks have no documents of their own.
void Reader::readDisks(const YamlValue &disks)
{
    static const QRegularExpression slot(uR"(drive-(scsi\d+)\z)"_s);
    for (const YamlValue &disk : disks.items()) {
        const QString device = textAt(disk, u"device");
        UserVolume volume;
        volume.id = device + u"-1"_s;
        volume.drive = slot.match(device).captured(1);
        m_config.userVolumes.append(volume);
    }
}

void Reader::readAuthorities(const YamlValue &document)
{
    m_config.osAuthority = authorityAt(document.find(u"machine", u"ca"), u".machine.ca"_s);
    m_config.identity.authority = m_config.osAuthority.certificate;
    m_config.kubernetesAuthority = authorityAt(document.find(u"cluster", u"ca"), u".cluster.ca"_s);
    const bool hasEtcd = document.find(u"cluster", u"etcd", u"ca") != nullptr;
    if (m_config.isControlPlane) {
        if (m_config.osAuthority.key.isEmpty()) {
            complain(u"issuing Talos API CA key is required on a controlplane (.machine.ca)"_s);
        }
        if (m_config.kubernetesAuthority.key.isEmpty()) {
            complain(
                u"issuing Kubernetes API CA key is required on a controlplane (.cluster.ca)"_s);
        }
        (void)authorityAt(document.find(u"cluster", u"etcd", u"ca"), u".cluster.etcd.ca"_s);
    } else {
        if (!m_config.osAuthority.key.isEmpty() || !m_config.kubernetesAuthority.key.isEmpty()) {
            complain(u"a CA key is not allowed on a worker"_s);
        }
        if (hasEtcd) {
            complain(u"etcd CA is not allowed on a worker (.cluster.etcd.ca)"_s);
        }
    }
}

CertificateAndKey Reader::authorityAt(const YamlValue *section, const QString &path)
{
    CertificateAndKey authority;
    authority.certificate = pemAt(section, u"crt", path);
    if (!authority.certificate.contains("BEGIN CERTIFICATE")) {
        complain(u"trusted CA certificate is required (%1)"_s.arg(path));
    }
    authority.key = Secret(pemAt(section, u"key", path));
    if (!authority.key.isEmpty() && authority.key.reveal().indexOf(" PRIVATE KEY") < 0) {
        complain(u"the CA key is no PEM (%1)"_s.arg(path));
    }
    return authority;
}

QByteArray Reader::pemAt(const YamlValue *section, QStringView key, const QString &path)
{
    const QString text = section ? textAt(*section, key) : QString();
    const auto decoded
        = QByteArray::fromBase64Encoding(text.toLatin1(), QByteArray::AbortOnBase64DecodingErrors);
    if (!decoded) {
        complain(u"illegal base64 data (%1)"_s.arg(path));
        return {};
    }
    return *decoded;
}

/// By its name: what would come of a manifest is not played.
void Reader::readManifest(const QString &name)
{
    if (name == u"cilium" && m_config.podNetwork == PodNetwork::None) {
        m_config.podNetwork = PodNetwork::Cilium;
    }
}

void Reader::readKind(const QString &kind, const YamlValue &document)
{
    const QString apiVersion = textAt(document, u"apiVersion");
    if (!knowsDocumentKind(m_talosVersion, kind) || apiVersion != u"v1alpha1") {
        complain(u"\"%1\" \"%2\": not registered"_s.arg(kind, apiVersion));
    } else if (kind == u"HostnameConfig" && document.find(u"hostname")) {
        m_config.hostname = textAt(document, u"hostname");
    } else if (kind == u"LinkConfig") {
        readLink(document);
    } else if (kind == u"KubeInlineManifestConfig") {
        readManifest(textAt(document, u"name"));
    } else if (kind == u"VolumeConfig" && textAt(document, u"name") == u"EPHEMERAL") {
        m_config.hasEncryptedDisk |= document.find(u"encryption") != nullptr;
    } else if (kind == u"UserVolumeConfig") {
        readUserVolume(document);
    } else if (kind == u"LinkAliasConfig") {
        // Of the expression language only this comparison is understood.
        static const QRegularExpression byMac(
            uR"(mac\(link\.permanent_addr\)\s*==\s*["']([0-9a-f:]+)["'])"_s);
        const auto match = byMac.match(textAt(document, u"selector", u"match"));
        if (const auto mac = MacAddress::parse(match.captured(1)); match.hasMatch() && mac) {
            m_aliases.insert(textAt(document, u"name"), *mac);
        }
    } else if (kind == u"Layer2VIPConfig") {
        const auto vip = IpAddress::parse(textAt(document, u"name"));
        if (!vip) {
            complain(u"Layer2VIPConfig: the name is no address"_s);
        } else if (textAt(document, u"link").isEmpty()) {
            complain(u"Layer2VIPConfig: link name must be specified"_s);
        } else {
            m_config.vip = *vip;
        }
    }
}

void Reader::readLink(const YamlValue &document)
{
    const YamlValue *addresses = document.find(u"addresses");
    for (const YamlValue &entry : addresses ? addresses->items() : QList<YamlValue>()) {
        addAddress(textAt(document, u"name"), std::nullopt, textAt(entry, u"address"));
    }
}

void Reader::addAddress(
    const QString &link, const std::optional<MacAddress> &mac, const QString &written)
{
    const auto address = IpAddress::parse(QStringView(written).left(written.indexOf(u'/')));
    if (!written.contains(u'/') || !address) {
        complain(u"\"%1\" is no address with a prefix length"_s.arg(written));
        return;
    }
    m_config.addresses.append({link, mac, *address});
}

void Reader::readUserVolume(const YamlValue &document)
{
    static const QRegularExpression size(uR"(disk\.size\s*([<>]=?)\s*(\d+)u?\s*\*\s*([MGT])iB)"_s);
    static const QRegularExpression slot(uR"x(drive-(scsi\d+)"\s+in\s+disk\.symlinks)x"_s);
    UserVolume volume;
    volume.id = u"u-"_s + textAt(document, u"name");
    volume.isFolder = textAt(document, u"volumeType") == u"directory";
    const QString selector = textAt(document, u"provisioning", u"diskSelector", u"match");
    volume.drive = slot.match(selector).captured(1);
    for (auto matches = size.globalMatch(selector); matches.hasNext();) {
        const auto match = matches.next();
        const int shift = match.captured(3) == u"M" ? 20 : match.captured(3) == u"G" ? 30 : 40;
        const qint64 bytes = match.captured(2).toLongLong() << shift;
        const qint64 excluded = match.captured(1).endsWith(u'=') ? 0 : 1;
        if (match.captured(1).startsWith(u'>')) {
            volume.atLeast = bytes + excluded;
        } else {
            volume.atMost = bytes - excluded;
        }
    }
    // The partition table takes 67 sectors. Source: Talos v1.13.9 block/internal/volumes/disk.go.
    static const QRegularExpression least(uR"(\A(\d{1,7})([MG])iB\z)"_s);
    const auto minSize = least.match(textAt(document, u"provisioning", u"minSize"));
    if (minSize.hasMatch()) {
        volume.atLeast = std::max(volume.atLeast,
            (minSize.captured(1).toLongLong() << (minSize.captured(2) == u"M" ? 20 : 30))
                + 67LL * 512);
    }
    m_config.userVolumes.append(volume);
}

} // namespace

std::optional<IpAddress> MachineConfig::address(const GuestHardware &hardware) const
{
    for (qsizetype i = 0; i < hardware.interfaces.size(); ++i) {
        for (const LinkAddress &link : addresses) {
            if (link.mac ? link.mac == hardware.interfaces.at(i).mac
                         : link.link == u"eth%1"_s.arg(i)) {
                return link.address;
            }
        }
    }
    return std::nullopt;
}

CallResult<MachineConfig> parseMachineConfig(const QByteArray &text, const QString &talosVersion)
{
    const auto documents = readYamlDocuments(text);
    if (!documents) {
        return std::unexpected(CallError {CallCode::InvalidArgument,
            u"failed to parse config: yaml: line %1: %2"_s.arg(documents.error().position.line)
                .arg(documents.error().message)});
    }
    return Reader(talosVersion).read(*documents, text);
}

} // namespace castello::lab
