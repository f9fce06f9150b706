// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/yaml/yamlvalue.h"

#include <QByteArray>
#include <QJsonObject>
#include <QList>
#include <QMap>
#include <QString>

#include <expected>
#include <functional>

namespace castello {

/// An object, and where it stands.
struct Manifest
{
    QJsonObject object;
    QString file;
    int line = 0;
    [[nodiscard]] bool isEncrypted() const { return object.contains(u"sops"); }
};

/// What keeps a folder from being read as kustomize builds it.
struct FolderFault
{
    enum class Kind {
        Missing, ///< `what` is no file or folder
        Unreadable, ///< `what` is the reader's message
        Loop, ///< the folder `what` leads back to itself
        NotKnown, ///< `what` is a key such as `patches`, or a remote: kustomize knows, we do not
    };
    Kind kind = Kind::Missing;
    QString what;
    QString file; ///< that names it; empty = the folder that was asked for
    int line = 0;
};

struct FolderContent
{
    QList<Manifest> manifests;
    QList<FolderFault> faults;
};

/// All that can be read of a folder (`apps/blog`; `.` is the repository): the resources and
/// components that its kustomization.yaml lists, in its namespace, or without one every YAML file
/// and folder in it. Files of the name `skipped` count as empty. `files` by path.
[[nodiscard]] FolderContent readFolder(
    const QMap<QString, QByteArray> &files, const QString &folder, const QString &skipped = {});

/// Opens a file that SOPS encrypted. The error says why it does not.
using OpenEncrypted = std::function<std::expected<YamlValue, QString>(const QByteArray &)>;

/// The objects that kustomize makes of a folder. Patches, generators and images are not known here:
/// a folder that asks for them is refused. The error names the file, in English.
[[nodiscard]] std::expected<QList<QJsonObject>, QString> objectsOfFolder(
    const QMap<QString, QByteArray> &files, const QString &folder, const OpenEncrypted &open);

} // namespace castello
