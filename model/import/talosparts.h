// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/foreignvalue.h"

#include <vector>

/// Parts of Talos machine configs, which other tools' files hold as they are.

namespace castello {

/// The cluster's network; there is one as soon as anybody asks.
[[nodiscard]] Network &clusterNetwork(Castle &castle);
/// The one that a machine is in; the cluster's while that is not known.
[[nodiscard]] Network &networkAround(Castle &castle, const FoundMachine &machine);
/// Takes `192.168.1.11/24` as a machine's address and the network's size. False for anything else.
[[nodiscard]] bool takeAddress(Castle &castle, FoundMachine &machine, const QString &written);
/// Devices as in `machine.network.interfaces`. A castle has the one by which the machine is
/// reached: that of its address, of the default route or the VIP.
void takeInterfaces(const std::vector<ForeignValue> &devices, FoundMachine &machine);
/// The same of the documents of a config, and their virtual address.
void takeLinks(const QList<YamlValue> &documents, const ForeignValue &main, FoundMachine &machine);

/// Labels or taints without Talos's own.
[[nodiscard]] QMap<QString, QString> ownTexts(const YamlValue &mapping);
/// `https://HOST:6443`.
void takeEndpoint(const ForeignValue &value, const QString &url);
/// A system extension, by its name or image: of those that a castle needs itself, what needs them.
void takeExtension(const ForeignValue &value, const QString &extension);

/// Locks the versions as they were, as far as Castello makes castles of them. `newestContract` is
/// the minor version of the last contract whose form the found patches have.
void takeVersions(FoundCluster &found,
    const QString &source,
    const QString &talos,
    const QString &kubernetes,
    int newestContract);

/// A name for a castle: small letters, digits and dashes.
[[nodiscard]] QString castleNameOf(const QString &name);

/// A patch that says one thing.
[[nodiscard]] TalosPatch patchAt(const QStringList &path, YamlValue value);

/// The patches of a list: documents, texts with documents or with JSON patches (RFC 6902), and
/// `@FILE` for one of `files`. What cannot be one of ours is left behind.
[[nodiscard]] QList<TalosPatch> takePatchList(
    const ForeignValue &list, const QList<ForeignFile> &files);

} // namespace castello
