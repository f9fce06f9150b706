// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

class QWidget;

namespace castello {

class DocumentSession;

/// Translated: “Edit Helm values…”; empty if the item has neither values nor Talos patches.
[[nodiscard]] QString yamlBlockCommand(const QString &item);
/// Opens an editor for them. Applying is one step of undo.
void openYamlBlock(DocumentSession *session, const QString &item, QWidget *parent);

} // namespace castello
