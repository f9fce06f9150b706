// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/talos/machineconfigs.h"

#include "model/import/talos/configfacts.h"
#include "model/import/talos/configparts.h"
#include "model/import/talos/linkfacts.h"

#include <QRegularExpression>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

struct ConfigFile
{
    QString name;
    QList<ConfigPart> parts;
    std::optional<MachineRole> role; ///< by `machine.type`
    bool isWhole = false;
};

bool isOfOneMachine(const ConfigFile &file)
{
    const QString hostname = lastSaid(file.parts, kHostnamePlace).text();
    return (!hostname.isEmpty() && whyUnresolved(hostname).isEmpty())
        || hasStaticAddress(file.parts);
}

/// By a number in front, or a word for all or for a role, in its name or as its folder.
bool isLayerName(const QString &name)
{
    static const QRegularExpression layer(
        uR"((?:\A|/)(?:\d+[-_][^/]*|(?:all|base|cluster|common|general|global)(?:/[^/]*|\.[^/]*)|(?:control-?planes?|workers?)\.[^/]*)\z)"_s);
    return layer.match(name).hasMatch();
}

/// In the machine's folder or above it, or in a folder beside these.
bool reaches(const QString &layer, const QString &machine)
{
    const QString above = folderOf(folderOf(layer));
    return above.isEmpty() || machine.startsWith(above + u'/');
}

class ConfigReader
{
public:
    ConfigReader(ForeignFiles &files, FoundCluster &found)
        : m_files(files)
        , m_found(found)
    { }

    void sort(const SortedFile &sorted)
    {
        const QList<ForeignValue> opened = m_files.opened(sorted.name, sorted.documents);
        ConfigFile file {sorted.name, configPartsOf(unwrappedConfig(opened, m_found), m_found), {}};
        if (file.parts.isEmpty()) {
            m_files.settle(file.name); // the report tells why
            return;
        }
        const ForeignValue type = lastSaid(file.parts, kRolePlace);
        file.role = roleOfType(type.text());
        file.isWhole = type.isSaid() && lastSaid(file.parts, {u"version"}).isSaid();
        for (ConfigPart &part : file.parts) {
            part.isOfWholeConfig = file.isWhole;
        }
        const bool wasOneText = wrappedText(opened.first()).value.text().contains(kWasEncrypted);
        if (wasOneText && !file.isWhole) {
            m_files.passBy(file.name, noInputRemark());
            return;
        }
        const QString cluster = lastSaid(file.parts, kClusterNamePlace).text();
        const QString known = m_found.told(Fact::Name).text;
        if (file.isWhole && !file.role) {
            m_files.settle(file.name);
            m_found.report.addObstacle({ImportNote::Kind::PassedBy,
                type.place,
                type.path,
                whyUnresolved(type.text()).isEmpty()
                    ? ImportText::tr("the machine type is not a valid Talos role")
                    : whyUnresolved(type.text())});
        } else if (!known.isEmpty() && !cluster.isEmpty() && cluster != known
            && whyUnresolved(cluster).isEmpty()) {
            m_files.passBy(file.name,
                ImportText::tr("this machine config belongs to another cluster, %1").arg(cluster));
        } else {
            m_found.tell(Fact::Name,
                file.isWhole ? lastSaid(file.parts, kClusterNamePlace) : ForeignValue());
            (isOfOneMachine(file) ? m_own : file.isWhole ? m_ofRoles : m_layers).append(file);
        }
    }

    void readOwnFiles()
    {
        const bool isRollKnown = hasConfiguredMachines();
        QList<FoundMachine> machines;
        for (const ConfigFile &file : std::as_const(m_own)) {
            if (isRollKnown && (!file.isWhole || isConfigured(file))) {
                continue;
            }
            FoundMachine machine;
            machine.place = {file.name};
            machine.likelyRole = roleOfName(file.name);
            const auto role = file.role ? file.role : machine.likelyRole;
            machine.config
                = (file.isWhole ? QList<ConfigPart>() : sharedParts(role, file.name)) + use(file);
            takeConfigFacts(machine, m_found);
            machine.likelyRole = machine.likelyRole ? machine.likelyRole : roleOfName(machine.name);
            machines.append(machine);
        }
        m_found.addMachines(machines);
    }

    /// Endpoints are control planes. Source: Talos v1.13 pkg/machinery/client/config.
    void readTalosconfig(const SortedFile &file)
    {
        const ForeignValue config = m_files.opened(file.name, file.documents).first();
        const QList<YamlValue::Entry> contexts = config[u"contexts"].value.entries();
        const auto current
            = std::ranges::find(contexts, config[u"context"].text(), &YamlValue::Entry::key);
        if (current == contexts.end()) {
            m_files.settle(file.name);
            m_found.report.addObstacle({ImportNote::Kind::PassedBy,
                {file.name},
                u"context"_s,
                ImportText::tr("the talosconfig has no valid current context; select one with "
                               "“talosctl config context”")});
            return;
        }
        if (std::ranges::any_of(m_found.machines(),
                [](const FoundMachine &it) { return it.address || !it.name.isEmpty(); })) {
            m_files.passBy(file.name,
                ImportText::tr("the list of machines is taken from other imported files; to query "
                               "the running machines instead, import with --from-cluster"));
            return;
        }
        m_files.settle(file.name);
        m_context = config[u"context"];
        const ForeignValue context = config[u"contexts"].child(*current);
        const QStringList endpoints = context[u"endpoints"].texts();
        QList<FoundMachine> machines;
        QSet<QString> seen {sharedAddress()};
        for (const ForeignValue &named :
            context[u"endpoints"].items() + context[u"nodes"].items()) {
            const QString text
                = named.text().count(u':') == 1 ? named.text().section(u':', 0, 0) : named.text();
            FoundMachine machine;
            machine.place = named.place;
            machine.likelyRole = endpoints.contains(named.text()) ? MachineRole::ControlPlane
                                                                  : MachineRole::Worker;
            if (!takeAddress(machine, text)) {
                m_found.leaveOut(
                    named, ImportText::tr("not an IP address; Castello needs static IP addresses"));
            } else if (!seen.contains(text)) {
                machines.append(machine);
            }
            seen.insert(text);
        }
        m_found.addMachines(machines);
    }

    void readFilesOfRoles()
    {
        const bool isRollKnown = hasConfiguredMachines() || m_found.isRollClosed();
        for (const MachineRole role : {MachineRole::ControlPlane, MachineRole::Worker}) {
            const auto base = std::ranges::find(m_ofRoles, role, &ConfigFile::role);
            if (base != m_ofRoles.end() && !configureAll(*base) && !isRollKnown) {
                FoundMachine machine = machineOfRole(*base, {});
                machine.place = {base->name};
                m_found.addMachines({machine});
                m_found.report.add({ImportNote::Kind::Assumed,
                    {base->name},
                    u"count"_s,
                    ImportText::tr("this is the machine config of a role (control plane or "
                                   "worker), and no file lists the machines that use it"),
                    {},
                    u"1"_s});
            }
        }
        if (m_found.told(Fact::Name).text.isEmpty()) {
            m_found.tell(Fact::Name, m_context);
        }
    }

    void tellOfTheRest()
    {
        for (const ConfigFile &file : m_own + m_ofRoles + m_layers) {
            if (m_files.isSettled(file.name)) {
                continue;
            }
            m_files.settle(file.name);
            m_found.report.addObstacle({ImportNote::Kind::PassedBy,
                {file.name},
                {},
                file.isWhole
                    ? ImportText::tr(
                          "the config of these machines is taken from other imported files")
                    : ImportText::tr("no machine references this patch; to use it, list it under "
                                     "patches in the castle file")});
        }
    }

private:
    [[nodiscard]] bool hasConfiguredMachines() const
    {
        return std::ranges::any_of(
            m_found.machines(), [](const FoundMachine &it) { return !it.config.isEmpty(); });
    }

    [[nodiscard]] bool isConfigured(const ConfigFile &file) const
    {
        FoundCluster scratch;
        FoundMachine machine;
        machine.config = file.parts;
        takeConfigFacts(machine, scratch);
        return !m_found.machines().value(m_found.indexOf(machine)).config.isEmpty();
    }

    /// A talosconfig may name the address that control planes share beside their own.
    [[nodiscard]] QString sharedAddress() const
    {
        FoundCluster scratch;
        for (const ConfigFile &file : m_ofRoles + m_layers) {
            FoundMachine machine;
            machine.config = file.parts;
            takeLinkFacts(machine, scratch);
        }
        return scratch.told(Fact::Vip).text;
    }

    QList<ConfigPart> use(const ConfigFile &file)
    {
        m_files.settle(file.name);
        return file.parts;
    }

    /// The config of its role, then the layers that are for it.
    QList<ConfigPart> sharedParts(std::optional<MachineRole> role, const QString &machineFile)
    {
        QList<ConfigPart> parts;
        const auto base = role      ? std::ranges::find(m_ofRoles, role, &ConfigFile::role)
            : m_ofRoles.size() == 1 ? m_ofRoles.begin()
                                    : m_ofRoles.end();
        if (base != m_ofRoles.end()) {
            parts = use(*base);
        }
        for (const ConfigFile &layer : std::as_const(m_layers)) {
            const auto own = layer.role ? layer.role : roleOfName(layer.name);
            if (isLayerName(layer.name) && reaches(layer.name, machineFile)
                && (!own || own == role)) {
                parts += use(layer);
                m_found.report.add({ImportNote::Kind::Assumed,
                    {layer.name},
                    {},
                    !own ? ImportText::tr(
                               "this patch is applied to all machines, based on the file name")
                        : own == MachineRole::ControlPlane
                        ? ImportText::tr(
                              "this patch is applied to the control planes, based on the file name")
                        : ImportText::tr(
                              "this patch is applied to the workers, based on the file name")});
            }
        }
        return parts;
    }

    FoundMachine machineOfRole(const ConfigFile &base, const FoundMachine &known)
    {
        FoundMachine machine;
        machine.address = known.address;
        machine.config = sharedParts(base.role, base.name);
        takeConfigFacts(machine, m_found);
        return machine;
    }

    /// Gives it to the machines of its role that have none; false when that role has no machine.
    bool configureAll(const ConfigFile &base)
    {
        bool hasMachines = false;
        for (qsizetype i = 0; i < m_found.machines().size(); ++i) {
            const FoundMachine known = m_found.machines().at(i);
            hasMachines = hasMachines || known.bestRole() == base.role;
            if (known.bestRole() == base.role && known.config.isEmpty()) {
                FoundMachine machine = machineOfRole(base, known);
                machine.role.reset(); // that it is of this role is as sure as it was
                m_found.addTo(i, machine);
            }
        }
        return hasMachines;
    }

    ForeignFiles &m_files;
    FoundCluster &m_found;
    QList<ConfigFile> m_own; ///< each of one machine
    QList<ConfigFile> m_ofRoles;
    QList<ConfigFile> m_layers;
    ForeignValue m_context;
};

} // namespace

void readMachineConfigs(const QList<SortedFile> &configs,
    const QList<SortedFile> &talosconfigs,
    ForeignFiles &files,
    FoundCluster &found)
{
    ConfigReader reader(files, found);
    for (const SortedFile &file : configs) {
        reader.sort(file);
    }
    reader.readOwnFiles();
    for (const SortedFile &file : talosconfigs) {
        reader.readTalosconfig(file);
    }
    reader.readFilesOfRoles();
    reader.tellOfTheRest();
}

} // namespace castello
