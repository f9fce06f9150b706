// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/talos/machineconfig.h"

#include "model/generate/talos/castlesettings.h"
#include "model/generate/talos/classicconfig.h"
#include "model/generate/talos/kubedocuments.h"
#include "model/generate/talos/networkdocuments.h"
#include "model/generate/talos/registries.h"
#include "model/generate/talos/talosdocument.h"
#include "model/generate/talos/talospatch.h"
#include "model/generate/talos/volumedocuments.h"
#include "model/versions/talosrelease.h"
#include "model/yaml/yamlemitter.h"

#include <QCoreApplication>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

Result<void> checkVersions(const Versions &versions, const TalosContract &contract)
{
    if (!contract.isUnderstoodBy(versions.talos)) {
        return failure(ErrorCode::InvalidInput,
            QCoreApplication::translate("castello::Talos",
                "Talos %1 does not support machine configs of version contract %2; change "
                "versions.talos or versions.contract.")
                .arg(versions.talos, contract.name()));
    }
    const auto range = kubernetesOf(minorVersion(versions.talos).value_or(0));
    if (!range || !range->contains(minorVersion(versions.kubernetes).value_or(0))) {
        return failure(ErrorCode::InvalidInput,
            QCoreApplication::translate("castello::Talos",
                "Talos %1 does not support Kubernetes %2; change versions.kubernetes.")
                .arg(versions.talos, versions.kubernetes));
    }
    return {};
}

} // namespace

QList<YamlValue> machineConfigDocuments(
    const TalosSettings &settings, const SecretsBundle &secrets, const TalosContract &contract)
{
    QList<YamlValue> documents;
    if (contract.hasKubernetesDocuments()) {
        documents.append(joiningConfig(settings, secrets));
        documents.append(machineDocuments(settings, secrets, contract));
    } else {
        documents.append(classicConfig(settings, secrets, contract));
        if (contract.hasSystemVolumes()) {
            documents.append(systemVolumes(settings, contract));
        }
    }
    if (contract.hasNetworkDocuments()) {
        documents.append(networkDocuments(settings, contract));
        documents.append(registryDocuments(settings));
    }
    if (contract.hasUserVolumes()) {
        documents.append(volumeDocuments(settings, contract));
    }
    if (contract.hasKubernetesDocuments()) {
        documents.append(kubernetesDocuments(settings, secrets));
    }
    return documents;
}

Result<GeneratedFile> generateMachineConfig(const Castle &castle,
    const Machine &machine,
    const TalosContract &contract,
    const SecretsBundle &secrets,
    const QStringList &extraSans,
    const RegistryLogins &logins,
    const KubernetesVersions &kubernetes)
{
    if (const auto checked = checkVersions(castle.versions, contract); !checked) {
        return std::unexpected(checked.error());
    }
    TalosSettings settings = talosSettings(castle, machine, extraSans);
    settings.kubernetes = kubernetes.orElse(castle.versions.kubernetes);
    settings.registryLogins = logins;
    if (logins.contains(u"docker.io"_s)) { // looked up by the host that is really asked
        settings.registryLogins.insert(
            u"registry-1.docker.io"_s, settings.registryLogins.take(u"docker.io"_s));
    }
    QList<YamlValue> documents = machineConfigDocuments(settings, secrets, contract);
    for (const TalosPatch &patch : machine.patches) {
        documents = patchedDocuments(std::move(documents), patch.documents);
    }
    return GeneratedFile {u"talos/machines/%1.yaml"_s.arg(machine.name),
        emitYamlDocuments(documents, {.indent = 4}),
        Sensitivity::Secret};
}

} // namespace castello
