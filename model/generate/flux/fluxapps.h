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

/// The PVCs of the castle's applications, as `NAMESPACE/NAME`.
[[nodiscard]] QStringList appClaims(const Castle &castle);

/// The same in generated files, which are given by path, with each PVC's size in bytes.
[[nodiscard]] QMap<QString, qint64> appClaimsIn(const QMap<QString, QByteArray> &files);

} // namespace castello
