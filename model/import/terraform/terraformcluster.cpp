// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/importsources.h"
#include "model/import/talos/configfacts.h"
#include "model/import/talos/configparts.h"
#include "model/import/talos/linkfacts.h"
#include "model/import/terraform/terraformvm.h"

#include <QUrl>

#include <algorithm>

/// Source: siderolabs/terraform-provider-talos, docs of `talos_machine_configuration` and
/// `talos_machine_configuration_apply`.

namespace castello {

using namespace Qt::StringLiterals;

namespace {

class ResourceReader
{
public:
    ResourceReader(const QList<TerraformResource> &resources, FoundCluster &found)
        : m_resources(resources)
        , m_found(found)
    { }

    void read()
    {
        for (const TerraformResource &resource : m_resources) {
            take(resource);
        }
        for (const TerraformResource &resource : m_resources) {
            if (resource.type == u"talos_machine_configuration_apply") {
                apply(resource);
            }
        }
        for (qsizetype i = 0; i < m_machines.size(); ++i) {
            complete(m_machines[i], *m_vms.at(i));
        }
        // These name the contract rather than the release, or are only names.
        for (const TerraformResource *config : std::as_const(m_configs)) {
            if (m_found.told(Fact::Talos).text.isEmpty()) {
                m_found.tell(Fact::Talos, config->said(u"talos_version", m_found));
            }
        }
        if (m_found.told(Fact::Talos).text.isEmpty() && !m_vms.isEmpty()) {
            takeImageNames(*m_vms.first(), m_found);
        }
        m_found.addMachines(m_machines);
    }

private:
    void take(const TerraformResource &resource)
    {
        const QString &type = resource.type;
        if (isVmType(type) && resource.at(u"template").toBool() != true) {
            addVm(resource);
        } else if (type == u"provider.proxmox") {
            takeProvider(resource);
        } else if (type == u"talos_machine_configuration") {
            m_configs.insert(resource.address, &resource);
            m_found.tell(Fact::Name, resource.said(u"cluster_name", m_found));
            m_found.tell(Fact::Endpoint, resource.said(u"cluster_endpoint", m_found));
            m_found.tell(Fact::Kubernetes, resource.said(u"kubernetes_version", m_found));
        } else if (type == u"talos_machine_secrets") {
            tellOfSecrets(resource.place, m_found);
        } else if (type == u"talos_image_factory_urls") {
            m_found.tell(Fact::Talos, resource.said(u"talos_version", m_found));
        } else if (type == u"talos_image_factory_schematic") {
            for (const ForeignValue &schematic :
                documentsIn(resource.said(u"schematic", m_found), m_found)) {
                takeSchematic(schematic, m_found.image, m_found);
            }
        } else if (type.startsWith("proxmox_"_L1) && !isVmType(type)
            && resource.at(u"content_type").roughText() != u"snippets") {
            const ForeignValue url
                = resource.rough(resource.at(u"url").isNull() ? u"source_file.path" : u"url");
            takeTalosVersionIn(url, m_found);
            takeSchematicId(url, url.text().section(u'/', -3, -3), m_found);
            m_found.tell(Fact::ImageStorage,
                resource.said(
                    resource.at(u"storage").isNull() ? u"datastore_id" : u"storage", m_found));
        }
    }

    void addVm(const TerraformResource &vm)
    {
        const qsizetype index = m_machines.size();
        m_machines.append(machineOfVm(vm, m_found));
        m_vms.append(&vm);
        m_byKey.insert(vm.address, index);
        m_byKey.insert(m_machines.last().name, index);
        if (m_machines.last().address) {
            m_byKey.insert(m_machines.last().address->toString(), index);
        }
        for (const QString &address : reportedAddressesOf(vm)) {
            m_byKey.insert(address, m_byKey.value(address, index));
        }
        m_byKey.remove(QString());
    }

    void takeProvider(const TerraformResource &provider)
    {
        const ForeignValue url = provider.said(
            provider.at(u"endpoint").isNull() ? u"pm_api_url" : u"endpoint", m_found);
        m_found.tell(Fact::Server,
            url,
            QUrl(url.text())
                .toString(QUrl::RemovePath | QUrl::RemoveUserInfo | QUrl::RemoveQuery
                    | QUrl::RemoveFragment));
        for (const QStringView secret :
            {u"pm_api_token_secret", u"pm_password", u"api_token", u"password"}) {
            if (provider.at(secret).toText()) {
                m_found.leaveOut(provider.rough(secret),
                    ImportText::tr("this secret is in plaintext; create a new one in Proxmox, and "
                                   "store it with castello secret set %1")
                        .arg(u"proxmox"_s));
            }
        }
    }

    QList<ConfigPart> patchesOf(const TerraformResource &resource)
    {
        QList<ConfigPart> parts;
        const HclValue patches = resource.at(u"config_patches");
        for (const HclValue &patch : patches.isKnown() ? patches.items() : QList {patches}) {
            ForeignValue text = resource.said(u"config_patches", patch, m_found);
            text.value = patch.roughText() == kUnknownPart ? QString() : patch.roughText();
            const QString key = text.place.toString() + text.text();
            if (!m_parsed.contains(key)) {
                m_parsed.insert(key, configPartsOf(documentsIn(text, m_found), m_found));
            }
            parts += m_parsed.value(key);
        }
        return parts;
    }

    /// A state has the whole of it, with its patches.
    QList<ConfigPart> wholeConfigOf(const TerraformResource &resource)
    {
        return resource.at(u"machine_configuration").toText()
            ? configPartsOf(
                  documentsIn(resource.rough(u"machine_configuration"), m_found), m_found, true)
            : QList<ConfigPart>();
    }

    QList<ConfigPart> partsOf(const TerraformResource &config)
    {
        const QList<ConfigPart> whole = wholeConfigOf(config);
        return whole.isEmpty()
            ? QList {configPartAt(u"machine.type", config.said(u"machine_type", m_found))}
                + patchesOf(config)
            : whole;
    }

    void apply(const TerraformResource &resource)
    {
        const HclValue target = resource.at(u"node");
        const auto indexOf = [this](const HclValue &it) {
            return m_byKey.value(it.isKnown() ? it.roughText() : it.origin(), -1);
        };
        const QString key = resource.address.section(u'"', -2, -2);
        const qsizetype vm = indexOf(target) >= 0 ? indexOf(target) : m_byKey.value(key, -1);
        if (vm < 0) {
            m_found.leaveOut(resource.rough(u"node"),
                target.isKnown()
                    ? ImportText::tr("no VM has the address %1").arg(target.roughText())
                    : target.why());
            return;
        }
        FoundMachine &machine = m_machines[vm];
        const HclValue input = resource.at(resource.at(u"machine_configuration_input").isNull()
                ? u"machine_configuration_input_wo"
                : u"machine_configuration_input");
        const TerraformResource *config = m_configs.value(input.origin());
        machine.config = wholeConfigOf(resource);
        if (machine.config.isEmpty()) {
            const ForeignValue given = config != nullptr
                ? ForeignValue()
                : resource.said(u"machine_configuration_input", input, m_found);
            machine.config
                = (config != nullptr ? partsOf(*config)
                                     : configPartsOf(documentsIn(given, m_found), m_found, true))
                + patchesOf(resource);
        }
        if (!machine.address) {
            machine.isAddressLent = takeAddress(machine, target.roughText());
        }
    }

    /// One to which nothing is applied gets its config in another way, cloud-init for one.
    void complete(FoundMachine &machine, const TerraformResource &vm)
    {
        if (machine.config.isEmpty()) {
            const QString key = vm.address.section(u'[', -1);
            QList<const TerraformResource *> fitting = m_configs.values();
            fitting.removeIf([&](const TerraformResource *config) {
                return config->address.endsWith(u"\"]")
                    ? config->address.section(u'[', -1) != key
                    : roleOfType(config->at(u"machine_type").roughText()) != machine.bestRole();
            });
            if (fitting.size() == 1) {
                machine.config = partsOf(*fitting.first());
            } else if (!fitting.isEmpty()) {
                m_found.leaveOut(fitting.first()->rough(u"config_patches"),
                    ImportText::tr("cannot determine which of these configs belongs to which VM"));
            }
        }
        takeConfigFacts(machine, m_found);
        if (!machine.address) {
            machine.isAddressLent = takeAddress(machine, reportedAddressesOf(vm).value(0));
        }
    }

    const QList<TerraformResource> &m_resources;
    FoundCluster &m_found;
    QList<FoundMachine> m_machines;
    QList<const TerraformResource *> m_vms; ///< of each machine
    QHash<QString, qsizetype>
        m_byKey; ///< by the VM's address in Terraform, its name, its IP addresses
    QMap<QString, const TerraformResource *> m_configs; ///< by address
    QHash<QString, QList<ConfigPart>> m_parsed;
};

} // namespace

Result<void> takeResources(const QList<TerraformResource> &resources, FoundCluster &found)
{
    if (std::ranges::count_if(resources, isVmType, &TerraformResource::type)
        > kMostImportedMachines) {
        return tooManyMachines();
    }
    ResourceReader(resources, found).read();
    return {};
}

} // namespace castello
