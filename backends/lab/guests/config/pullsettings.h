// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/yaml/yamlvalue.h"

#include <QMap>

namespace castello::lab {

/// How a machine comes by its images and its time.
struct PullSettings
{
    QMap<QString, QString> mirrors; ///< registry or `*` → the URL below which its API is asked
    QMap<QString, QByteArray> authorities; ///< by server
    QMap<QString, QString> logins; ///< by server: `USER:PASSWORD`
    QString installer;
    bool namesTimeServers = false;
};

/// Of every contract. Source: Talos v1.13.9 internal/pkg/containers/image/resolver.go.
[[nodiscard]] PullSettings readPullSettings(const QList<YamlValue> &documents);

} // namespace castello::lab
