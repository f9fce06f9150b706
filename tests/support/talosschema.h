// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/yaml/yamlreader.h"
#include "tests/support/files.h"
#include "tests/support/schema.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace castello::test {

using namespace Qt::StringLiterals;

/// Faults of the published schemas, not of our documents: Talos itself writes and reads both.
inline bool isKnownFault(const QString &finding)
{
    return finding.contains(u"'persist'"_s) || finding.contains(u"UnattendedInstall"_s);
}

/// Which definition of a schema describes a kind of document.
inline QMap<QString, QString> definitionsByKind(const QString &schemaFile)
{
    const QJsonObject definitions = QJsonDocument::fromJson(test::contentOf(schemaFile))
                                        .object()
                                        .value(u"$defs"_s)
                                        .toObject();
    QMap<QString, QString> byKind {{QString(), u"v1alpha1.Config"_s}};
    for (auto it = definitions.begin(); it != definitions.end(); ++it) {
        const QJsonObject kind
            = it->toObject().value(u"properties"_s).toObject().value(u"kind"_s).toObject();
        for (const QJsonValue &name : kind.value(u"enum"_s).toArray()) {
            byKind.insert(name.toString(), it.key());
        }
    }
    byKind.insert(u"UnattendedInstallConfig"_s, byKind.value(u"UnattendedInstall"_s));
    return byKind;
}

/// What one of Talos's JSON schemas finds wrong in a machine config.
inline QStringList talosSchemaFindings(const QByteArray &config, const QString &schemaFile)
{
    const QMap<QString, QString> definitions = definitionsByKind(schemaFile);
    const QList<YamlValue> documents = readYamlDocuments(config).value();
    QStringList findings;
    for (const YamlValue &document : documents) {
        const QString kind = document.find(u"kind") ? document.find(u"kind")->text() : QString();
        findings += definitions.contains(kind)
            ? schemaFindings(document, schemaFile, definitions.value(kind))
            : QStringList {u"unknown kind "_s + kind};
    }
    findings.removeIf(isKnownFault);
    return findings;
}

} // namespace castello::test
