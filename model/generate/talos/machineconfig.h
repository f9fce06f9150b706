// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/machine.h"
#include "model/generate/generatedfile.h"
#include "model/generate/talos/taloscontract.h"
#include "model/generate/talos/talossettings.h"
#include "model/secrets/secretsbundle.h"
#include "model/yaml/yamlvalue.h"

namespace castello {

/// The documents of a machine config in the form of the contract; without any of a castle's wishes
/// they equal those of Talos's own generator.
[[nodiscard]] QList<YamlValue> machineConfigDocuments(
    const TalosSettings &settings, const SecretsBundle &secrets, const TalosContract &contract);

/// One machine's config as a file, `talos/machines/NAME.yaml`; secret. `extraSans` are further
/// names and addresses that the machine's and the API server's certificates shall carry, for
/// example 127.0.0.1 for the lab. `kubernetes` stands in for the castle's version while the cluster
/// has another. Precondition: the castle validates without errors. Errors: InvalidInput when the
/// castle's versions do not go together.
[[nodiscard]] Result<GeneratedFile> generateMachineConfig(const Castle &castle,
    const Machine &machine,
    const TalosContract &contract,
    const SecretsBundle &secrets,
    const QStringList &extraSans = {},
    const RegistryLogins &logins = {},
    const KubernetesVersions &kubernetes = {});

} // namespace castello
