// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/foreignfiles.h"
#include "model/import/foundcluster.h"

namespace castello {

/// The variables that talhelper puts into its config and its patches: `${NAME}`, `$NAME`,
/// `${NAME:-default}`, and `$$` for a dollar. Source: talhelper v3 pkg/substitute,
/// cmd/genconfig.go.
class Talenv
{
public:
    /// Of the `talenv.yaml` and `talenv.sops.yaml` in the folder.
    Talenv(const QString &folder, ForeignFiles &files, FoundCluster &found);

    /// With those in clear, before the text is parsed, as talhelper does it.
    [[nodiscard]] QByteArray withClearValues(const QByteArray &text) const;
    /// With the others and the dollars, afterwards, so that no part of a secret loses its mark.
    [[nodiscard]] YamlValue completed(const YamlValue &value) const;

private:
    [[nodiscard]] QString substituted(const QString &text, bool isLastPass) const;

    QHash<QString, QString> m_values;
    /// Characters that may still be put in; after that variables stay unresolved.
    mutable qsizetype m_room = 4'000'000;
};

} // namespace castello
