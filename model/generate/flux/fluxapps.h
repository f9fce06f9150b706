// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"
#include "model/yaml/yamlvalue.h"

namespace castello {

/// What an application is on the cluster: its namespace, a Deployment, a Service, its PVCs and,
/// when it has a name on the web, an Ingress; with a certificate where the castle gets some.
[[nodiscard]] QList<YamlValue> appObjects(const Castle &castle, const QString &name);

/// The Secret with the values of App::secrets, and its SOPS file in the workloads repository.
[[nodiscard]] QString appSecretName(const QString &app);
[[nodiscard]] QString appSecretFile(const Castle &castle, const QString &app);

/// The result of appObjects with an annotation that restarts the pods when the Secret changes.
[[nodiscard]] QList<YamlValue> withSecretDigest(
    QList<YamlValue> objects, const QByteArray &encryptedSecret);

} // namespace castello
