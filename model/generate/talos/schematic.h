// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"
#include "model/castle/machine.h"
#include "model/generate/generatedfile.h"
#include "model/providers/talosplatform.h"
#include "model/yaml/yamlvalue.h"

#include <optional>

namespace castello {

/// What the Image Factory builds into an image. Its id is computed from its canonical text, so a
/// castle knows its images before anything was asked of the factory.
/// Source: siderolabs/image-factory pkg/schematic, at commit 26b95cac.
struct Schematic
{
    struct Overlay
    {
        QString image;
        QString name;
        YamlValue options; ///< null = none
        friend bool operator==(const Overlay &, const Overlay &) = default;
    };
    struct MetaValue
    {
        int key = 0;
        QString value;
        friend bool operator==(const MetaValue &, const MetaValue &) = default;
    };

    QString owner; ///< of an account at a factory with login
    std::optional<Overlay> overlay; ///< for single-board computers
    QString embeddedMachineConfiguration;
    QStringList extraKernelArgs; ///< in this order
    QList<MetaValue> meta;
    QStringList officialExtensions; ///< written sorted, as the factory's own page does
    QString bootloader;
    QString enrollSecureBootKeys; ///< `if-safe`, `force` …
    bool includeWellKnownCertificates = false;
    int sectorSize = 0; ///< of the disk image; 0 = the factory's default
    friend bool operator==(const Schematic &, const Schematic &) = default;
};

/// The extensions that the castle's components need on every machine.
[[nodiscard]] QStringList componentExtensions(const Castle &castle);

/// Those, and what the platform, the cluster and the group with this key add.
[[nodiscard]] Schematic schematicOf(
    const Castle &castle, const TalosPlatform &platform, const QString &group = {});
[[nodiscard]] Schematic schematicOf(const Castle &castle, const Machine &machine);

/// Whether the user chose extensions or kernel arguments for the group's machines.
[[nodiscard]] bool hasCustomImage(const Castle &castle, const QString &group);

/// The key of the first group that has the same image as this group; empty for the image of the
/// cluster.
[[nodiscard]] QString imageOwner(const Castle &castle, const QString &group);

/// The text whose hash is the id: Go's YAML, empty members left out.
[[nodiscard]] QByteArray canonicalText(const Schematic &schematic);

/// SHA-256 of the canonical text, 64 hexadecimal digits. The factory's answer goes first where it
/// differs.
[[nodiscard]] QString schematicId(const Schematic &schematic);

/// Reference of the installer that later upgrades start from; of the same platform as the image, or
/// the machine loses its network at the next boot (siderolabs/talos issue 10949).
[[nodiscard]] QString installerImage(
    const Castle &castle, const Machine &machine, const QString &version);

/// `talos/schematics/GROUP.yaml` for each group with extensions or kernel arguments of its own.
[[nodiscard]] QList<GeneratedFile> groupSchematicFiles(const Castle &castle);

} // namespace castello
