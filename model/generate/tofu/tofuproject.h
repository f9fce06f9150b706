// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/secretreferences.h"
#include "model/generate/generatedfile.h"
#include "model/generate/talos/talossettings.h"
#include "model/plan/observed.h"

namespace castello {

/// The castle as an OpenTofu project: docs/opentofu.md. All of it but the variables, the patches
/// and the secrets is the text of resources/tofu/.

/// Beside the castle's file, unless a person says otherwise.
inline constexpr QLatin1StringView kTofuFolder {"tofu/"};

/// Where the lab answers in the place of the castle's servers.
struct LabServerUrls
{
    QString provider;
    QString imageFactory;
};

struct TofuInput
{
    Castle castle;
    QMap<MachineId, ObservedVm> living {}; ///< ours, and finished
    QMap<HostRef, ImagePath> imagePaths {}; ///< as ObservedWorld's
    RegistryLogins logins {};
    std::optional<LabServerUrls> lab {};
    QStringList extraSans {}; ///< in the lab; as TalosOptions::extraSans
    PatchSecrets patchSecrets {};
};

/// While it is put together.
struct TofuProject
{
    YamlValue variables;
    QList<GeneratedFile> files {};
    QStringList configs {}; ///< resources that send machines their configs
    QStringList vms {}; ///< resources with one VM for each machine name

    /// Sets a variable, or something in one.
    void set(const QStringList &path, const YamlValue &value);
};

/// A file of resources/tofu/, with each `@WORD@` replaced.
[[nodiscard]] QByteArray tofuText(const QString &name, const QMap<QString, QString> &words = {});

/// Why this castle cannot be such a project, translated; empty = it can.
[[nodiscard]] QString obstacleToTofu(const Castle &castle);

/// Every file but the secrets bundle, which belongs at `talos/secrets.sops.yaml`.
/// Errors: InvalidInput (obstacleToTofu).
[[nodiscard]] Result<QList<GeneratedFile>> generateTofu(const TofuInput &input);

/// Whether such a project made the VM, as its description says.
[[nodiscard]] bool isMadeByTofu(const ObservedVm &vm);

} // namespace castello
