// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QMap>
#include <QStringList>

namespace castello {

/// By its path: `helmfile.yaml`, `helmfile.yaml.gotmpl`, or such a file in a folder named
/// `helmfile` or `helmfile.d`.
[[nodiscard]] bool isHelmfile(const QString &path);

/// The API groups whose CRDs the helmfiles of a repository install before Flux starts.
[[nodiscard]] QStringList groupsOfHelmfiles(const QMap<QString, QByteArray> &files);

} // namespace castello
