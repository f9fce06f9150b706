// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"
#include "model/secrets/secret.h"
#include "model/yaml/yamlvalue.h"

/// The Secrets with which a private image of an application is pulled and scanned.

namespace castello {

/// Whether the application names a login, and the cluster has the SOPS key to receive it.
[[nodiscard]] bool hasImageLogin(const Castle &castle, const QString &app);
[[nodiscard]] QString imageLoginName(const QString &app);

/// The namespace of each Secret, by its path in the workloads repository: the application's, and
/// Flux's if it follows a branch.
[[nodiscard]] QMap<QString, QString> imageLoginFiles(const Castle &castle, const QString &app);

/// A Secret of type dockerconfigjson. `login` is `USER:TOKEN`.
[[nodiscard]] YamlValue registrySecret(
    const QString &name, const QString &space, const QString &registry, const Secret &login);

} // namespace castello
