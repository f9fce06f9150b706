// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/tofu/tofuproject.h"

#include "model/base/text.h"
#include "model/castle/groupnetworks.h"
#include "model/edit/newcastle.h"
#include "model/generate/cilium.h"
#include "model/generate/storagemachines.h"
#include "model/generate/talos/commonconfig.h"
#include "model/generate/talos/schematic.h"
#include "model/generate/talos/taloscontract.h"
#include "model/generate/tofu/hclwriter.h"
#include "model/generate/tofu/tofuvariables.h"
#include "model/providers/providerkind.h"
#include "model/yaml/yamlemitter.h"
#include "model/yaml/yamlpath.h"
#include "model/yaml/yamlreader.h"

#include <QFile>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Each patch becomes a file, `talos/patches/OWNER-N.yaml`.
void filePatches(QList<TalosPatch> &patches, const QString &owner, QList<GeneratedFile> &files)
{
    int number = 0;
    for (TalosPatch &patch : patches) {
        patch.file = u"talos/patches/%1-%2.yaml"_s.arg(owner, QString::number(++number));
        files.append({patch.file, emitYamlDocuments(patch.documents, {.indent = 4})});
    }
}

/// The castle as the project's variables tell it.
Castle exportedCastle(Castle castle, QList<GeneratedFile> &files)
{
    castle.id = castleIdOrRehearsalId(castle);
    filePatches(castle.cluster.patches, u"cluster"_s, files);
    for (Group &group : castle.groups) {
        filePatches(group.patches, "group-"_L1 + group.key, files);
        for (auto &&[ordinal, own] : group.overrides.asKeyValueRange()) {
            filePatches(own.patches, "machine-"_L1 + machineKey(group.key, ordinal), files);
        }
    }
    for (QString &authority : castle.sources.authorities) {
        authority = QString::fromLatin1(certificatesAsPem(authority));
    }
    return castle;
}

/// What HCL cannot work out, or must not work out anew.
void addGroupFacts(const Castle &castle, TofuProject &project)
{
    for (const Group &group : castle.groups) {
        const auto set = [&](const QStringList &path, const YamlValue &value) {
            project.set(QStringList {u"groups"_s, group.key} + path, value);
        };
        if (group.addresses.size() > 1) {
            const QStringList networks = networksOf(castle, group);
            const QList<int> cards = cardNumbers(networks);
            for (qsizetype i = 0; i < networks.size(); ++i) {
                set({u"cards"_s, networks.at(i)}, cards.at(i));
            }
        }
        int slot = 0;
        for (const QString &volume : group.dataDisks.keys()) {
            set({u"disk_slots"_s, volume}, ++slot);
        }
        Machine any; // also of a group that has none yet
        any.groupKey = group.key;
        any.role = group.role;
        any.dataDisks = group.dataDisks;
        if (isStorageMachine(castle, any)) {
            set({u"longhorn"_s}, true);
        }
    }
}

/// Returns who made each machine that lives.
YamlValue addLivingMachines(const TofuInput &input, TofuProject &project)
{
    YamlValue makers = YamlValue::mapping();
    for (const Machine &machine : machinesOf(input.castle)) {
        const auto vm = input.living.constFind(machine.id);
        if (vm == input.living.cend() || !vm->claim) {
            continue;
        }
        const QString key = machineKey(machine.groupKey, machine.ordinal);
        if (vm->claim->machineName != machine.name) {
            project.set({u"found"_s, key, u"hostname"_s}, vm->claim->machineName);
        }
        if (vm->host != machine.host) {
            project.set({u"found"_s, key, u"host"_s}, vm->host.toString());
        }
        makers.insert(vm->claim->machineName, isMadeByTofu(*vm) ? u"OpenTofu"_s : u"Castello"_s);
    }
    return makers;
}

GeneratedFile loginsFile(const RegistryLogins &logins)
{
    QMap<QString, Secret> byHost = logins;
    if (logins.contains(u"docker.io"_s)) { // looked up by the host that is really asked
        byHost.insert(u"registry-1.docker.io"_s, byHost.take(u"docker.io"_s));
    }
    YamlValue all = YamlValue::mapping();
    for (const auto &[host, login] : byHost.asKeyValueRange()) {
        all.insert(host,
            YamlValue::mapping({{u"username"_s, revealed(login).section(u':', 0, 0)},
                {u"password"_s, revealed(login).section(u':', 1)}}));
    }
    return {u"talos/registries.yaml"_s, emitYaml(all), Sensitivity::Secret};
}

QByteArray tofuReadme(const Castle &castle)
{
    QStringList rows;
    for (const TofuOmission &omission : tofuOmissions()) {
        rows.append(
            u"| `%1` | %2 |"_s.arg(QString::fromLatin1(omission.paths).replace(u' ', "`, `"_L1),
                QString::fromLatin1(omission.whereabouts)));
    }
    return tofuText(
        u"README.md"_s, {{u"CASTLE"_s, castle.name}, {u"LEFT_OUT"_s, rows.join(u'\n')}});
}

void addTalosFiles(const TofuInput &input, TofuProject &project)
{
    const Castle &castle = input.castle;
    const bool hasDocuments = TalosContract::find(castle.versions.contract)->hasNetworkDocuments();
    project.files += {
        {u"talos.tf"_s,
            tofuText(u"talos.tf"_s,
                {{u"CONFIGURED"_s, project.configs.join(", "_L1)},
                    {u"VMS"_s, project.vms.join(", "_L1)}})},
        {u"talos-network.tf"_s,
            tofuText(hasDocuments ? u"talos-network.tf"_s : u"talos-network-v1.11.tf"_s)},
        {u"talos/schematic.yaml"_s,
            canonicalText(schematicOf(castle, kindsOf(castle).first()->platform))},
    };
    if (castle.cluster.cni == Cni::Cilium) {
        project.files.append({u"talos/cilium.yaml"_s, emitYamlDocuments(ciliumInstaller(castle))});
    }
    project.files += groupSchematicFiles(castle);
    if (!input.patchSecrets.isEmpty()) {
        YamlValue values;
        for (const auto &[entry, value] : input.patchSecrets.asKeyValueRange()) {
            values.insert(entry, revealed(value));
        }
        project.files.append(
            {u"talos/patch-secrets.yaml"_s, emitYaml(values), Sensitivity::Secret});
    }
    if (!input.logins.isEmpty()) {
        project.files.append(loginsFile(input.logins));
    }
}

} // namespace

void TofuProject::set(const QStringList &path, const YamlValue &value)
{
    variables = withYamlValue(variables, path, value).value_or(variables);
}

QByteArray tofuText(const QString &name, const QMap<QString, QString> &words)
{
    QFile file(":/tofu/"_L1 + name);
    QByteArray text = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    for (const auto &[word, meaning] : words.asKeyValueRange()) {
        text.replace('@' + word.toLatin1() + '@', meaning.toUtf8());
    }
    return text;
}

QString obstacleToTofu(const Castle &castle)
{
    const auto contract = TalosContract::find(castle.versions.contract);
    if (!contract) {
        return contract.error().message;
    }
    if (contract->hasKubernetesDocuments()) {
        return Text::tr("OpenTofu's Talos provider 0.11 supports machine configs only up to "
                        "contract v1.13, but this castle uses %1")
            .arg(contract->name());
    }
    for (const ProviderKind *kind : kindsOf(castle)) {
        if (kind->addToTofu == nullptr) {
            return Text::tr("Castello cannot generate an OpenTofu project for %1").arg(kind->title);
        }
    }
    return {};
}

Result<QList<GeneratedFile>> generateTofu(const TofuInput &input)
{
    const Castle &castle = input.castle;
    if (const QString obstacle = obstacleToTofu(castle); !obstacle.isEmpty()) {
        return failure(ErrorCode::InvalidInput, obstacle);
    }
    TofuProject project;
    const auto document = readYaml(castleText(exportedCastle(castle, project.files)));
    if (!document) {
        return failure(ErrorCode::Unexpected, document.error().message);
    }
    project.variables = tofuVariablesOf(*document);
    addGroupFacts(castle, project);
    if (const QString network = castle.components.longhorn.value_or(Longhorn()).network;
        !network.isEmpty()) {
        project.set({u"cluster"_s, u"pod_traffic_network"_s}, network);
    }
    const YamlValue makers = addLivingMachines(input, project);
    for (const ProviderKind *kind : kindsOf(castle)) {
        kind->addToTofu(input, project);
    }
    if (input.lab) {
        project.set({u"rehearsal"_s, u"image_factory"_s}, input.lab->imageFactory);
        project.set({u"rehearsal"_s, u"names"_s},
            YamlValue::sequence({input.extraSans.cbegin(), input.extraSans.cend()}));
    }
    addTalosFiles(input, project);
    for (const QString &name : {u"links.tf"_s,
             u"machines.tf"_s,
             u"outputs.tf"_s,
             u"schematic.tf"_s,
             u"secrets.tf"_s,
             u"talos-cluster.tf"_s,
             u"talos-volumes.tf"_s,
             u"variables.tf"_s,
             u"versions.tf"_s}) {
        project.files.append({name, tofuText(name)});
    }
    project.files += {
        {u".gitignore"_s, tofuText(u"gitignore"_s)},
        {u"README.md"_s, tofuReadme(castle)},
        {kTofuVariablesFile,
            "# The values from the castle file. variables.tf describes each of them.\n\n"
                + hclVariables(project.variables)},
    };
    if (!makers.entries().isEmpty()) {
        project.files.append({u"takeover.auto.tfvars"_s,
            hclVariables(YamlValue::mapping({{u"taken_over"_s, makers}}))});
    }
    std::ranges::sort(project.files, {}, &GeneratedFile::path);
    return project.files;
}

bool isMadeByTofu(const ObservedVm &vm)
{
    return vm.description.contains(", made by OpenTofu."_L1);
}

} // namespace castello
