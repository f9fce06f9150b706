// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/error.h"
#include "model/base/units.h"
#include "model/import/importreport.h"
#include "model/net/ipaddress.h"
#include "model/secrets/secret.h"
#include "model/yaml/yamlvalue.h"

#include <functional>
#include <optional>

namespace castello {

inline constexpr qint64 kLargestImportedFile = qint64(16) << 20;
inline constexpr qint64 kLargestImport = qint64(64) << 20; ///< of all files that are read
inline constexpr qsizetype kMostImportedFiles = 20'000;
inline constexpr qsizetype kMostImportedMachines = 5'000;
inline constexpr qsizetype kMostConfigParts = 1'000; ///< documents and patches of one machine

struct ForeignFile
{
    QString name; ///< with `/`, from the folder that all are in
    QByteArray text;
};

/// What a Talos machine says of itself; empty or 0 = it does not.
struct LivingMachine
{
    QString askedAt;
    Secret config;
    QString talosVersion;
    QString hostname;
    QStringList addresses; ///< each with its prefix length
    std::optional<IpAddress> gateway;
    int cores = 0;
    Mebibytes memory;
    Mebibytes systemDisk;
    QList<Mebibytes> dataDisks;
    QStringList extensions;
};

struct ImportSources
{
    QList<ForeignFile> files {}; ///< that a person named
    QList<LivingMachine> living {};
    /// For files that others name. Neither is asked for a name that leads out of the folder.
    std::function<std::optional<QByteArray>(const QString &name)> readBeside {};
    std::function<QStringList(const QString &folder)> listBeside {};
    /// The documents of a SOPS file; asked only of files that are read.
    std::function<Result<QList<YamlValue>>(const QByteArray &file)> decrypt {};
    /// That the place where it lives adds to every certificate by itself.
    QStringList addedCertificateNames {};
    QList<ImportNote> notes {}; ///< of who collected all this
};

} // namespace castello
