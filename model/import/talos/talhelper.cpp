// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/talos/talhelper.h"

#include "model/generate/talos/talosdocument.h"
#include "model/import/talos/configfacts.h"
#include "model/import/talos/configparts.h"
#include "model/import/talos/linkfacts.h"
#include "model/import/talos/talenv.h"

#include <algorithm>
#include <array>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// A key of talhelper's that is a path of the machine config by another name; or, with a `kind`, a
/// list of such documents.
struct TalhelperKey
{
    QStringView key;
    QStringView path;
    QStringView kind {};
};

constexpr auto kTalhelperKeys = std::to_array<TalhelperKey>({
    {u"clusterName", u"cluster.clusterName"},
    {u"endpoint", u"cluster.controlPlane.endpoint"},
    {u"domain", u"cluster.network.dnsDomain"},
    {u"clusterPodNets", u"cluster.network.podSubnets"},
    {u"clusterSvcNets", u"cluster.network.serviceSubnets"},
    {u"cniConfig", u"cluster.network.cni"},
    {u"allowSchedulingOnMasters", u"cluster.allowSchedulingOnMasters"},
    {u"allowSchedulingOnControlPlanes", u"cluster.allowSchedulingOnControlPlanes"},
    {u"additionalMachineCertSans", u"machine.certSANs"},
    {u"additionalApiServerCertSans", u"cluster.apiServer.certSANs"},
    {u"inlineManifests", u"cluster.inlineManifests"},
    {u"certSANs", u"machine.certSANs"},
    {u"disableSearchDomain", u"machine.network.disableSearchDomain"},
    {u"installDisk", u"machine.install.disk"},
    {u"installDiskSelector", u"machine.install.diskSelector"},
    {u"kernelModules", u"machine.kernel.modules"},
    {u"machineDisks", u"machine.disks"},
    {u"machineFiles", u"machine.files"},
    {u"nameservers", u"machine.network.nameservers"},
    {u"networkInterfaces", u"machine.network.interfaces"},
    {u"nodeAnnotations", u"machine.nodeAnnotations"},
    {u"nodeLabels", u"machine.nodeLabels"},
    {u"nodeTaints", u"machine.nodeTaints"},
    {u"extensionServices", {}, u"ExtensionServiceConfig"},
    {u"userVolumes", {}, u"UserVolumeConfig"},
    {u"volumes", {}, u"VolumeConfig"},
});

/// Read by themselves, or of talhelper's own ways.
constexpr auto kOtherTalhelperKeys = std::to_array<QStringView>({u"talosVersion",
    u"kubernetesVersion",
    u"nodes",
    u"controlPlane",
    u"worker",
    u"hostname",
    u"ipAddress",
    u"ignoreHostname",
    u"overridePatches",
    u"overrideExtraManifests",
    u"overrideMachineCertSANs",
    u"imageFactory",
    u"imageSchematic",
    u"noSchematicValidate",
    u"filenameTmpl"});

bool isPatchKey(const QString &key)
{
    return key == u"patches" || key == u"configPatches" || key == u"inlinePatch"
        || key == u"extraManifests";
}

class TalhelperReader
{
public:
    TalhelperReader(const QString &name, ForeignFiles &files, FoundCluster &found)
        : m_name(name)
        , m_files(files)
        , m_found(found)
        , m_env(folderOf(name), files, found)
    { }

    Result<void> read()
    {
        const auto documents = documentsOf(m_name);
        if (!documents) {
            return failure(ErrorCode::InvalidInput,
                ImportText::tr("%1 cannot be imported: %2").arg(m_name, documents.error().message));
        }
        const ForeignValue config = documents->value(0);
        m_found.tell(Fact::Talos, completed(config[u"talosVersion"]));
        m_found.tell(Fact::Kubernetes, completed(config[u"kubernetesVersion"]));
        const Section all = sectionOf(config);
        const Section controlPlanes = sectionOf(config[u"controlPlane"]);
        const Section workers = sectionOf(config[u"worker"]);
        QList<FoundMachine> machines;
        for (const ForeignValue &entry : config[u"nodes"].items()) {
            const bool isControlPlane = !m_found.resolved(entry[u"controlPlane"]).isEmpty()
                && entry[u"controlPlane"].isTrue();
            for (FoundMachine machine : machinesAt(entry)) {
                machine.role = isControlPlane ? MachineRole::ControlPlane : MachineRole::Worker;
                const Section &ofRole = isControlPlane ? controlPlanes : workers;
                const Section own = sectionOf(entry);
                machine.config = configOf(entry, all, ofRole, own);
                machine.image = own.image ? own.image : ofRole.image ? ofRole.image : all.image;
                machine.hasSecureBoot = entry[u"machineSpec.secureboot"].isTrue()
                    || entry[u"talosImageURL"].text().contains(u"installer-secureboot");
                takeConfigFacts(machine, m_found);
                machines.append(machine);
            }
            if (machines.size() > kMostImportedMachines) {
                return tooManyMachines();
            }
        }
        m_found.addMachines(machines);
        return {};
    }

private:
    struct Section
    {
        QList<std::pair<QString, QList<ConfigPart>>> settings; ///< by key
        QList<ConfigPart> patches;
        std::optional<FoundImage> image;
    };

    [[nodiscard]] ForeignValue completed(ForeignValue value) const
    {
        value.value = m_env.completed(value.value);
        return value;
    }

    Result<QList<ForeignValue>> documentsOf(const QString &name)
    {
        m_files.settle(name);
        return ForeignFiles::parse(
            name, m_env.withClearValues(m_files.text(name).value_or(QByteArray())))
            .transform([&](const QList<ForeignValue> &read) { return m_files.opened(name, read); });
    }

    /// The file that a patch names: relative to the config, or the only one that is called so.
    QString fileNamed(const QString &written)
    {
        const QString path = pathFrom(folderOf(m_name), written);
        if (m_files.text(path)) {
            return path;
        }
        QStringList alike = m_files.named();
        alike.removeIf([&](const QString &name) { return baseNameOf(name) != baseNameOf(path); });
        return alike.size() == 1 ? alike.first() : QString();
    }

    QList<ConfigPart> partsOfFile(const ForeignValue &patch, const QString &written)
    {
        const QString name = fileNamed(written);
        if (name.isEmpty()) {
            m_found.leaveOut(patch,
                ImportText::tr("to import this patch, also specify the file %1").arg(written));
            return {};
        }
        if (!m_patchFiles.contains(name)) {
            const auto documents = documentsOf(name);
            if (!documents) {
                m_found.report.leaveOut({name},
                    {},
                    m_files.text(name).value_or(QByteArray()).contains("{{")
                        ? ImportText::tr("templates cannot be imported; render the template and "
                                         "import the output")
                        : documents.error().message);
            }
            m_patchFiles.insert(name, partsOf(documents.value_or(QList<ForeignValue>())));
        }
        return m_patchFiles.value(name);
    }

    QList<ConfigPart> partsOf(QList<ForeignValue> documents)
    {
        for (ForeignValue &document : documents) {
            document = completed(document);
        }
        return configPartsOf(documents, m_found);
    }

    QList<ConfigPart> patchesOf(const ForeignValue &list)
    {
        QList<ConfigPart> parts;
        for (const ForeignValue &patch : list.value.isSequence() ? list.items() : QList {list}) {
            const QString text = patch.text().trimmed();
            const bool isPath = text.endsWith(".yaml"_L1) && !text.contains(u' ');
            parts += !patch.value.isScalar() ? partsOf({patch})
                : text.startsWith(u'@') || isPath
                ? partsOfFile(patch, text.mid(text.startsWith(u'@') ? 1 : 0))
                : partsOf(documentsIn(patch, m_found));
        }
        return parts;
    }

    QList<ConfigPart> partsOfKey(const TalhelperKey &known, ForeignValue value)
    {
        if (known.kind.isEmpty()) {
            value.value = nestedAt(known.path.toString().split(u'.'), value.value);
            return partsOf({value});
        }
        QList<ForeignValue> documents = value.items();
        for (ForeignValue &document : documents) {
            document.value.insert(u"apiVersion"_s, u"v1alpha1"_s);
            document.value.insert(u"kind"_s, known.kind.toString());
        }
        return partsOf(documents);
    }

    Section sectionOf(const ForeignValue &mapping)
    {
        Section section;
        for (const YamlValue::Entry &entry : mapping.value.entries()) {
            const ForeignValue value = mapping.child(entry);
            const auto *known = std::ranges::find(kTalhelperKeys, entry.key, &TalhelperKey::key);
            if (known != kTalhelperKeys.end()) {
                section.settings.append({entry.key, partsOfKey(*known, value)});
            } else if (isPatchKey(entry.key)) {
                section.patches += patchesOf(value);
            } else if (entry.key == u"schematic") {
                takeSchematic(value, section.image.emplace(), m_found);
            } else if (entry.key == u"talosImageURL") {
                takeSchematicId(value, baseNameOf(value.text()), m_found);
            } else if (!std::ranges::contains(kOtherTalhelperKeys, entry.key) && value.isSaid()) {
                m_found.leaveOut(value,
                    ImportText::tr("a castle has no equivalent setting; you may be able to set it "
                                   "with a patch"));
            }
        }
        return section;
    }

    /// A machine's own key takes the place of its role's, but for names and patches; the patches of
    /// all machines come last.
    QList<ConfigPart> configOf(
        const ForeignValue &entry, const Section &all, const Section &ofRole, const Section &own)
    {
        QList<ConfigPart> config;
        for (const Section *section : {&all, &ofRole, &own}) {
            for (const auto &[key, parts] : section->settings) {
                const bool isReplaced = section == &ofRole && entry[key].isSaid()
                    && (key != u"certSANs" || entry[u"overrideMachineCertSANs"].isTrue());
                const bool isForControlPlanes = key == u"additionalApiServerCertSans";
                if (!isReplaced && (!isForControlPlanes || entry[u"controlPlane"].isTrue())) {
                    config += parts;
                }
            }
        }
        return config + (entry[u"overridePatches"].isTrue() ? QList<ConfigPart>() : ofRole.patches)
            + own.patches + all.patches;
    }

    /// With `ignoreHostname` each address is a machine, which names itself.
    QList<FoundMachine> machinesAt(const ForeignValue &entry)
    {
        const ForeignValue written = completed(entry[u"ipAddress"]);
        const QStringList addresses = m_found.resolved(written).split(u',');
        QList<FoundMachine> machines;
        const bool areMany = entry[u"ignoreHostname"].isTrue() && addresses.size() > 1;
        if (!areMany && addresses.size() > 1) {
            m_found.leaveOut(written,
                ImportText::tr("Castello supports only one address per machine in each network"));
        }
        for (const QString &address : addresses.mid(0, areMany ? kMostImportedMachines + 1 : 1)) {
            FoundMachine machine;
            machine.place = entry.place;
            if (!areMany) {
                machine.name = m_found.resolved(completed(entry[u"hostname"]));
            }
            if (!takeAddress(machine, address.trimmed()) && !address.trimmed().isEmpty()) {
                m_found.leaveOut(written,
                    ImportText::tr("not an IP address; Castello needs static IP addresses"));
            }
            machines.append(machine);
        }
        return machines;
    }

    QString m_name;
    ForeignFiles &m_files;
    FoundCluster &m_found;
    Talenv m_env;
    QHash<QString, QList<ConfigPart>> m_patchFiles;
};

} // namespace

Result<void> readTalhelperConfig(const QString &name, ForeignFiles &files, FoundCluster &found)
{
    return TalhelperReader(name, files, found).read();
}

} // namespace castello
