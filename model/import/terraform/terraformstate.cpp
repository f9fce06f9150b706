// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/terraform/terraform.h"
#include "model/import/terraform/terraformresource.h"
#include "model/yaml/yamljson.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

class StateReader
{
public:
    StateReader(QString name, const QJsonValue &state)
        : m_name(std::move(name))
    {
        addStored(state[u"resources"].toArray());
        addShown(
            state[state[u"values"].isObject() ? u"values" : u"planned_values"][u"root_module"]);
    }

    [[nodiscard]] const QList<TerraformResource> &resources() const { return m_resources; }

private:
    /// Format 4. Source: OpenTofu internal/states/statefile/version4.go.
    void addStored(const QJsonArray &resources)
    {
        for (const QJsonValue resource : resources) {
            for (const QJsonValue instance : resource[u"instances"].toArray()) {
                if (instance[u"deposed"].isUndefined()) {
                    add(resource,
                        resource[u"module"].toString(),
                        instance[u"index_key"],
                        instance[u"attributes"]);
                }
            }
        }
    }

    /// Source: OpenTofu's documentation, JSON Output Format.
    void addShown(const QJsonValue &module)
    {
        for (const QJsonValue resource : module[u"resources"].toArray()) {
            if (resource[u"deposed_key"].isUndefined()) {
                add(resource,
                    module[u"address"].toString(),
                    resource[u"index"],
                    resource[u"values"]);
            }
        }
        for (const QJsonValue child : module[u"child_modules"].toArray()) {
            addShown(child);
        }
    }

    void add(const QJsonValue &resource,
        const QString &module,
        const QJsonValue &key,
        const QJsonValue &attributes)
    {
        const QString type = resource[u"type"].toString();
        if (!isReadType(type) || (isVmType(type) && resource[u"mode"].toString() == u"data")) {
            return;
        }
        const QString block = (module.isEmpty() ? module : module + u'.') + type + u'.'
            + resource[u"name"].toString();
        const QString index = key.isString() ? u"[\"%1\"]"_s.arg(key.toString())
            : key.isDouble()                 ? u"[%1]"_s.arg(key.toInt())
                                             : QString();
        m_resources.append(
            {type, block + index, block, {m_name}, HclValue::fromYaml(yamlFromJson(attributes))});
    }

    QString m_name;
    QList<TerraformResource> m_resources;
};

} // namespace

QByteArray controlPlaneConfigOfState(const QByteArray &text)
{
    const StateReader reader({}, QJsonDocument::fromJson(text).object());
    for (const TerraformResource &resource : reader.resources()) {
        if (resource.at(u"machine_type").roughText() == u"controlplane") {
            return resource.at(u"machine_configuration").roughText().toUtf8();
        }
    }
    return {};
}

Result<bool> readTerraformState(const QString &name, ForeignFiles &files, FoundCluster &found)
{
    files.settle(name);
    const QByteArray text = files.text(name).value_or(QByteArray());
    QJsonParseError error;
    const QJsonValue state = QJsonDocument::fromJson(text, &error).object();
    if (error.error != QJsonParseError::NoError) {
        return failure(ErrorCode::InvalidInput,
            ImportText::tr("%1 cannot be imported: line %2 is not valid JSON. Generate the file "
                           "again with “tofu show -json”")
                .arg(name)
                .arg(text.left(error.offset).count('\n') + 1),
            error.errorString());
    }
    const StateReader reader(name, state);
    if (std::ranges::none_of(reader.resources(), isVmType, &TerraformResource::type)) {
        found.report.addObstacle({ImportNote::Kind::PassedBy,
            {name},
            {},
            state[u"encrypted_data"].isString()
                ? ImportText::tr(
                      "the state is encrypted; import the output of “tofu show -json” instead")
                : ImportText::tr("the state contains no Proxmox VE VMs")});
        return false;
    }
    return takeResources(reader.resources(), found).transform([] { return true; });
}

} // namespace castello
