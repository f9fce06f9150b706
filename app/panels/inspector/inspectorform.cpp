// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/inspector/inspectorform.h"

#include "app/widgets/itemmarks.h"
#include "model/base/text.h"
#include "model/edit/links.h"
#include "model/edit/rename.h"
#include "model/providers/providerkind.h"
#include "model/versions/catalogue.h"
#include "model/yaml/yamlpath.h"
#include "qml/workspace/canvaslayout.h"

#include <QVersionNumber>

#include <algorithm>

namespace castello {

namespace {

using namespace Qt::StringLiterals;

/// Keys that have another place: the name, the items inside, what a rename writes.
const QStringList kElsewhere {u"id"_s, u"machines"_s};
/// What several groups or machines may well have in common.
const QStringList kShared {
    u"role"_s, u"count"_s, u"hosts"_s, u"host"_s, u"cores"_s, u"memory"_s, u"systemDisk"_s};

QStringList toTexts(const QList<HostRef> &hosts)
{
    QStringList texts;
    for (const HostRef &host : hosts) {
        texts.append(host.toString());
    }
    return texts;
}

/// Makes the rows of sections of the document.
class FormMaker
{
public:
    FormMaker(const Castle &castle, const CastleSchema &schema, QString owner)
        : m_castle(castle)
        , m_schema(schema)
        , m_owner(std::move(owner))
    { }

    [[nodiscard]] FormField field(
        const SchemaField &schema, const QString &id, const QString &path) const
    {
        FormField field;
        field.id = id;
        field.label = schema.title;
        field.target = {schema, {path}, m_owner};
        const bool isHost = schema.kind == FieldKind::Host
            || (schema.kind == FieldKind::List && schema.itemKind == FieldKind::Host);
        field.suggestions = isHost ? toTexts(m_castle.hosts()) : schema.examples;
        if (path == u"components.longhorn.network") {
            field.suggestions = m_castle.networks.keys();
        }
        if (path.startsWith(u"versions.") && path != u"versions.contract") {
            field.suggestions = suggestedVersions(path.section(u'.', 1), m_castle.versions.talos);
            std::ranges::sort(field.suggestions, std::greater(), [](QString version) {
                return QVersionNumber::fromString(version.remove(u'v'));
            });
        }
        return field;
    }

    [[nodiscard]] QList<FormField> section(const QString &path, const QString &prefix = {}) const
    {
        const QStringList keys = splitYamlPath(path).value();
        QList<FormField> fields;
        for (const SchemaField &schema : m_schema.fields(keys)) {
            const QString below = childYamlPath(path, schema.key);
            const QString id = prefix + schema.key;
            if (schema.kind == FieldKind::Fixed || kElsewhere.contains(schema.key)) {
                continue;
            }
            if (schema.kind == FieldKind::Section) {
                fields += section(below, id + u'.');
            } else if (schema.key == u"volumes") {
                fields += volumes(keys.at(1), below);
            } else if (schema.kind == FieldKind::Map) {
                fields += entries(schema, id, below);
            } else {
                fields.append(field(schema, id, below));
            }
        }
        if (m_schema.isOneOf(keys)) {
            excludeEachOther(fields);
        }
        return fields;
    }

    /// The name of an item, which is a key of the document.
    [[nodiscard]] FormField name(const QString &path, const QString &help) const
    {
        FormField field;
        field.use = FormField::Use::Name;
        field.id = u"name"_s;
        field.label = Text::tr("Name");
        field.target.field.title = field.label;
        field.target.field.description = help;
        field.target.field.isRequired = true;
        field.target.paths = {path};
        field.target.owner = m_owner;
        return field;
    }

private:
    /// Of the volumes that it has. A line to Longhorn adds one.
    [[nodiscard]] QList<FormField> volumes(const QString &app, const QString &path) const
    {
        QList<FormField> fields;
        for (const QString &name : m_castle.apps.value(app).volumes.keys()) {
            fields += namedSection(childYamlPath(path, name), u"volumes"_s, name);
        }
        return fields;
    }

    /// The rows of one volume or disk, with its name in their labels.
    [[nodiscard]] QList<FormField> namedSection(
        const QString &path, const QString &id, const QString &name) const
    {
        QList<FormField> fields = section(path, u"%1.%2."_s.arg(id, name));
        for (FormField &row : fields) {
            row.label = row.target.field.title
                = Text::tr("%1, %2", "a field and the network or disk that it is of")
                      .arg(row.label, name);
        }
        return fields;
    }

    /// One row for each network, connected or not; one for each data disk and one for another.
    [[nodiscard]] QList<FormField> entries(
        const SchemaField &map, const QString &id, const QString &path) const
    {
        QStringList names = m_castle.networks.keys();
        const Group *group
            = map.key == u"dataDisks" ? m_castle.findGroup(splitYamlPath(path)->at(1)) : nullptr;
        if (group != nullptr) {
            names = group->dataDisks.keys();
            if (m_castle.components.longhorn && !names.contains(u"longhorn"_s)) {
                names.append(u"longhorn"_s); // the one that a component asks for
            }
        }
        QList<FormField> fields;
        for (const QString &name : std::as_const(names)) {
            const QString below = childYamlPath(path, name);
            const auto schema = m_schema.field(splitYamlPath(below).value());
            FormField row = field(*schema, id + u'.' + name, below);
            row.label = Text::tr("%1, %2", "a field and the network or disk that it is of")
                            .arg(schema->title, name);
            row.target.field.title = row.label;
            fields.append(row);
            if (group != nullptr && group->dataDisks.contains(name)) {
                fields += namedSection(below, id, name).sliced(1); // the row above is the size
            }
        }
        if (group != nullptr) {
            fields.append(newDisk(path));
        }
        return fields;
    }

    [[nodiscard]] FormField newDisk(const QString &path) const
    {
        FormField row = name(path,
            Text::tr("Enter a name, such as data, to add a disk to each machine. Then set its "
                     "size, storage and format."));
        row.use = FormField::Use::NewDisk;
        row.id = u"newDisk"_s;
        row.label = row.target.field.title = Text::tr("New data disk");
        return row;
    }

    static void excludeEachOther(QList<FormField> &fields)
    {
        for (FormField &field : fields) {
            for (const FormField &other : std::as_const(fields)) {
                if (other.id != field.id) {
                    field.target.replaces += other.target.paths;
                }
            }
        }
    }

    const Castle &m_castle;
    const CastleSchema &m_schema;
    QString m_owner;
};

QString titleAt(const CastleSchema &schema, const QString &path)
{
    const auto field = schema.field(splitYamlPath(path).value_or(QStringList()));
    return field ? field->title : QString();
}

QString helpAt(const CastleSchema &schema, const QString &path)
{
    const auto field = schema.field(splitYamlPath(path).value_or(QStringList()));
    return field ? field->description : QString();
}

InspectorForm castleForm(const Castle &castle, const CastleSchema &schema)
{
    const FormMaker maker(castle, schema, castle.name);
    InspectorForm form {castle.name, titleAt(schema, {}), u"castle"_s, helpAt(schema, {}), {}};
    form.sections.append({{}, maker.section(u"metadata"_s)});
    for (const QString &path : {u"versions"_s, u"cluster"_s, u"sources"_s, u"secrets"_s}) {
        QList<FormField> fields = maker.section(path);
        if (path == u"cluster") {
            const auto others = std::ranges::stable_partition(
                fields, [](const FormField &it) { return it.id.startsWith(u"endpoint."); });
            form.sections.append({Text::tr("Kubernetes endpoint (set one of these)"),
                {fields.begin(), others.begin()}});
            fields = {others.begin(), others.end()};
        }
        form.sections.append({titleAt(schema, path), fields});
    }
    return form;
}

/// The machine's row shows what its group gives while it has nothing of its own.
void inherit(QList<FormField> &fields, const Group &group, int ordinal)
{
    const QString from = Text::tr("group %1").arg(group.key);
    const QHash<QString, QString> values {
        {u"cores"_s, QString::number(group.cores)},
        {u"memory"_s, group.memory.toString()},
        {u"pciDevices"_s, group.pciDevices.join(u", ")},
        {u"usbDevices"_s, group.usbDevices.join(u", ")},
        {u"systemDisk"_s, group.systemDisk.toString()},
        {u"host"_s,
            group.hosts.isEmpty() ? QString()
                                  : group.hosts.at((ordinal - 1) % group.hosts.size()).toString()},
    };
    for (FormField &field : fields) {
        if (const QString value = values.value(field.id); !value.isEmpty()) {
            field.inherited = value;
            field.inheritedFrom = from;
        }
    }
}

InspectorForm machineForm(const Castle &castle, const CastleSchema &schema, const QString &path)
{
    const QStringList keys = splitYamlPath(path).value();
    const Group *group = castle.findGroup(keys.at(1));
    const QString name = keys.last();
    const FormMaker maker(castle, schema, name);
    QList<FormField> fields = maker.section(path);
    const int ordinal = std::max(1, name.section(u'-', -1).toInt());
    inherit(fields, *group, ordinal);
    const bool isControlPlane = group->role == MachineRole::ControlPlane;
    const std::optional<HostRef> host = hostOf(*group, ordinal);
    return {name,
        !host ? titleAt(schema, path)
              : (isControlPlane ? Text::tr("Control plane on %1") : Text::tr("Worker on %1"))
                    .arg(host->host),
        isControlPlane ? u"controlplane"_s : u"worker"_s,
        helpAt(schema, path),
        {{{}, fields}}};
}

InspectorForm hostForm(const Castle &castle, const CastleSchema &schema, const HostRef &host)
{
    const QString provider = providerPath(host.provider);
    const ProviderKind &kind = kindAt(castle, host);
    InspectorForm form {host.host,
        Text::tr("Host"),
        u"host"_s,
        Text::tr("%1 that machines run on.").arg(kind.words().host),
        {}};
    form.sections.append({{},
        {FormMaker(castle, schema, host.host)
                .name(hostPath(host),
                    Text::tr("The host’s name in %1. A different name refers to a different host: "
                             "machines that were created on the old host are moved.")
                        .arg(kind.title))}});
    const FormMaker maker(castle, schema, host.provider);
    form.sections.append({Text::tr("Provider %1").arg(host.provider), maker.section(provider)});
    return form;
}

QString nameHelp(ItemKind kind)
{
    switch (kind) {
    case ItemKind::Group:
        return Text::tr("Machines are named after the group: NAME-1, NAME-2. Renaming the group "
                        "keeps the machines and their addresses, but changes their host names.");
    case ItemKind::Network:
        return Text::tr("The name that groups and providers use to refer to this network.");
    case ItemKind::App:
        return Text::tr("The name is also the application’s namespace. Renaming creates a new "
                        "application, which cannot access the data of the old one.");
    case ItemKind::Chart:
        return Text::tr(
            "The name of the Helm release, and of its namespace unless you set another. Renaming "
            "installs a new release, which cannot access the data of the old one.");
    default:
        return Text::tr("The name that groups use to refer to this provider, as in NAME/HOST.");
    }
}

/// Items with a key of their own, components, repositories, the endpoint.
InspectorForm sectionForm(
    const Castle &castle, const CastleSchema &schema, const QString &path, ItemKind kind)
{
    const bool hasName = kind == ItemKind::Group || kind == ItemKind::Network
        || kind == ItemKind::Provider || kind == ItemKind::App || kind == ItemKind::Chart;
    const QString kindTitle = titleAt(schema, path);
    const QString name = hasName ? itemName(path) : kindTitle;
    const FormMaker maker(castle, schema, name);
    InspectorForm form {name, kindTitle, itemIcon(castle, path), helpAt(schema, path), {{{}, {}}}};
    QList<FormField> &fields = form.sections.first().fields;
    if (hasName) {
        fields.append(maker.name(path, nameHelp(kind)));
    }
    fields += maker.section(path);
    // With Cilium the load balancer has no chart.
    const QString at = u"versions."_s + keyOf(path);
    const bool isCiliums = kind == ItemKind::LoadBalancer && castle.cluster.cni == Cni::Cilium;
    if (const auto version = hasName || isCiliums ? std::nullopt : schema.field(at.split(u'.'))) {
        FormField row = maker.field(*version, u"version"_s, at);
        row.label = row.target.field.title = Text::tr("Version");
        fields.append(row);
    }
    return form;
}

InspectorForm severalForm(
    const Castle &castle, const CastleSchema &schema, const QStringList &paths)
{
    const QString owner = Text::tr("%n items", nullptr, int(paths.size()));
    InspectorForm form {owner,
        Text::tr("Selection"),
        u"castle"_s,
        Text::tr("Changes apply to all selected items."),
        {{{}, {}}}};
    const auto kind = itemKindAt(paths.first());
    const bool isOneKind = std::ranges::all_of(
        paths, [kind](const QString &path) { return itemKindAt(path) == kind; });
    if (!isOneKind || (kind != ItemKind::Group && kind != ItemKind::Machine)) {
        form.description = Text::tr("Items of different kinds have no fields in common.");
        return form;
    }
    const FormMaker maker(castle, schema, owner);
    for (FormField field : maker.section(paths.first())) {
        if (!kShared.contains(field.id)) {
            continue;
        }
        field.target.paths.clear();
        for (const QString &path : paths) {
            field.target.paths.append(childYamlPath(path, field.target.field.key));
        }
        form.sections.first().fields.append(field);
    }
    return form;
}

/// What few people change. Versions count on the castle's form only, where all of them stand.
bool isAdvanced(const FormField &field)
{
    static const QStringList keys = QStringLiteral(
        "podSubnet serviceSubnet dualStack podSubnetIpv6 serviceSubnetIpv6 dnsDomain kubeProxy "
        "sysctls kernelModules registryMirrors diskEncryption patches cpuType startupOrder "
        "labels taints absent hostname ipv6 ipv6Gateway ntp mtu follow after privileged "
        "snapshotController resources kernelArgs proxy noProxy usbDevices secureBoot")
                                        .split(u' ');
    const QString path = field.target.paths.value(0);
    const bool isOtherVersion = path.startsWith(u"versions.")
        && !QStringList {u"talos"_s, u"kubernetes"_s, u"version"_s}.contains(field.id);
    return keys.contains(field.id.section(u'.', 0, 0)) || isOtherVersion
        || path.startsWith(u"sources.") || path.startsWith(u"secrets.");
}

InspectorForm withAdvancedLast(InspectorForm form)
{
    QList<FormSection> advanced;
    for (FormSection &section : form.sections) {
        advanced.append({section.title, {}, true});
        std::ranges::copy_if(
            section.fields, std::back_inserter(advanced.last().fields), isAdvanced);
        section.fields.removeIf(isAdvanced);
    }
    form.sections += advanced;
    form.sections.removeIf([](const FormSection &section) { return section.fields.isEmpty(); });
    return form;
}

bool isThere(const Castle &castle, const QString &path)
{
    const auto kind = itemKindAt(path);
    const QString key = path.section(u'.', 1, 1);
    return kind && kind != ItemKind::Castle
        && (!path.startsWith(u"groups.") || castle.findGroup(key))
        && (!path.startsWith(u"networks.") || castle.networks.contains(key))
        && (!path.startsWith(u"apps.") || castle.apps.contains(key))
        && (!path.startsWith(u"charts.") || castle.charts.contains(key))
        && (!path.startsWith(u"providers.") || castle.providers.contains(key));
}

/// The fields that the line stands for.
InspectorForm lineForm(const Castle &castle, const CastleSchema &schema, const QString &path)
{
    const QString owner = itemOf(path);
    InspectorForm form = sectionForm(castle, schema, owner, *itemKindAt(owner));
    form.title = Text::tr("Connection of %1").arg(form.title);
    form.kind.clear();
    form.description
        = Text::tr("Removing this connection from the diagram also removes the setting below.");
    form.sections.first().fields.removeIf([&path](const FormField &field) {
        const QString at = field.target.paths.first();
        return at != path && !at.startsWith(path + u'.');
    });
    return form;
}

} // namespace

InspectorForm formOf(const Castle &castle, const CastleSchema &schema, const QStringList &paths)
{
    if (paths.size() == 1 && linkKindAt(paths.first()) && isThere(castle, itemOf(paths.first()))) {
        return lineForm(castle, schema, paths.first());
    }
    if (!paths.isEmpty() && std::ranges::all_of(paths, isNotePath)) {
        return {Text::tr("Note or frame"),
            {},
            u"note"_s,
            Text::tr("A note or frame is part of the diagram only. Press F2 on the canvas to edit "
                     "its text."),
            {}};
    }
    QStringList present;
    std::ranges::copy_if(paths, std::back_inserter(present), [&](const QString &path) {
        return isThere(castle, path);
    });
    if (present.isEmpty()) {
        return withAdvancedLast(castleForm(castle, schema));
    }
    if (present.size() > 1) {
        return severalForm(castle, schema, present);
    }
    const QString &path = present.first();
    switch (const ItemKind kind = *itemKindAt(path)) {
    case ItemKind::Machine:
        return withAdvancedLast(machineForm(castle, schema, path));
    case ItemKind::Host:
        return hostForm(castle, schema, *hostAt(path));
    default:
        return withAdvancedLast(sectionForm(castle, schema, path, kind));
    }
}

} // namespace castello
