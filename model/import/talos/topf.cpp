// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/talos/topf.h"

#include "model/import/talos/configfacts.h"
#include "model/import/talos/configparts.h"
#include "model/import/talos/gotemplate.h"
#include "model/import/talos/linkfacts.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

class TopfReader
{
public:
    TopfReader(const SortedFile &file, ForeignFiles &files, FoundCluster &found)
        : m_files(files)
        , m_found(found)
        , m_folder(folderOf(file.name))
        , m_config(files.opened(file.name, file.documents).first())
    { }

    void read()
    {
        m_found.tell(Fact::Name, m_config[u"clusterName"]);
        m_found.tell(Fact::Endpoint, m_config[u"clusterEndpoint"]);
        m_found.tell(Fact::Kubernetes, m_config[u"kubernetesVersion"]);
        m_found.image = takeImage(m_config).value_or(m_found.image);
        if (const ForeignValue program = m_config[u"nodesProvider"]; program.isSaid()) {
            m_found.report.addObstacle({ImportNote::Kind::LeftOut,
                program.place,
                program.path,
                ImportText::tr("the import does not run topf's nodesProvider program; to get its "
                               "machines, import with --from-cluster")});
        }
        QList<FoundMachine> machines;
        for (const ForeignValue &entry : m_config[u"nodes"].items()) {
            machines.append(machineOf(entry));
        }
        m_found.addMachines(machines);
    }

private:
    std::optional<FoundImage> takeImage(const ForeignValue &section)
    {
        m_found.tell(Fact::Talos, section[u"talosVersion"]);
        const ForeignValue schematic = section[u"schematicId"];
        if (!schematic.text().startsWith(u'@')) {
            takeSchematicId(schematic, schematic.text(), m_found);
            return std::nullopt;
        }
        FoundImage image;
        for (const ForeignValue &document :
            documentsOf(pathFrom(m_folder, schematic.text().sliced(1)), dataOf(section))) {
            takeSchematic(document, image, m_found);
        }
        return image;
    }

    [[nodiscard]] YamlValue dataOf(const ForeignValue &entry) const
    {
        return YamlValue::mapping({{u"ClusterName"_s, m_config[u"clusterName"].value},
            {u"ClusterEndpoint"_s, m_config[u"clusterEndpoint"].value},
            {u"KubernetesVersion"_s, m_config[u"kubernetesVersion"].value},
            {u"TalosVersion"_s, m_config[u"talosVersion"].value},
            {u"SchematicID"_s, m_config[u"schematicId"].value},
            {u"Data"_s, m_config[u"data"].value},
            {u"Node"_s,
                YamlValue::mapping({{u"Host"_s, entry[u"host"].value},
                    {u"Role"_s, entry[u"role"].value},
                    {u"IP"_s, entry[u"ip"].value},
                    {u"Data"_s, entry[u"data"].value}})}});
    }

    QList<ForeignValue> documentsOf(const QString &name, const YamlValue &data)
    {
        if (m_plainFiles.contains(name)) {
            return m_plainFiles.value(name);
        }
        m_files.settle(name);
        const QByteArray text = m_files.text(name).value_or(QByteArray());
        const bool isTemplate = name.endsWith(".tpl"_L1);
        const auto documents = isTemplate
            ? renderGoTemplate(QString::fromUtf8(text), data)
                  .and_then([&](const QString &rendered) {
                      return Result<QList<ForeignValue>>(
                          documentsIn({rendered, {name}, {}, std::nullopt}, m_found));
                  })
            : ForeignFiles::parse(name, text);
        if (!documents) {
            m_found.report.leaveOut({name}, {}, documents.error().message);
        }
        const QList<ForeignValue> opened
            = m_files.opened(name, documents.value_or(QList<ForeignValue>()));
        if (!isTemplate) {
            m_plainFiles.insert(name, opened);
        }
        return opened;
    }

    FoundMachine machineOf(const ForeignValue &entry)
    {
        FoundMachine machine;
        machine.place = entry.place;
        machine.name = m_found.resolved(entry[u"host"]);
        machine.role = roleOfType(entry[u"role"].text());
        if (const QString ip = m_found.resolved(entry[u"ip"]);
            !takeAddress(machine, ip) && !ip.isEmpty()) {
            m_found.leaveOut(entry[u"ip"],
                ImportText::tr("not an IP address; Castello needs static IP addresses"));
        }
        machine.image = takeImage(entry);
        const QString patches = pathFrom(m_folder, m_config[u"patchesDir"].text());
        const QString ofRole
            = machine.role == MachineRole::ControlPlane ? u"control-plane"_s : u"worker"_s;
        for (const QString &folder : {u"all"_s, ofRole, QString(u"node/"_s + machine.name)}) {
            for (const QString &name : m_files.filesIn(pathFrom(patches, folder))) {
                const QString plain = name.chopped(name.endsWith(".tpl"_L1) ? 4 : 0);
                if (plain.endsWith(".yaml"_L1) || plain.endsWith(".yml"_L1)) {
                    machine.config += configPartsOf(documentsOf(name, dataOf(entry)), m_found);
                }
            }
        }
        takeConfigFacts(machine, m_found);
        return machine;
    }

    ForeignFiles &m_files;
    FoundCluster &m_found;
    QString m_folder;
    ForeignValue m_config;
    QHash<QString, QList<ForeignValue>> m_plainFiles;
};

} // namespace

void readTopfConfig(const SortedFile &file, ForeignFiles &files, FoundCluster &found)
{
    TopfReader(file, files, found).read();
}

} // namespace castello
