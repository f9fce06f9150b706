// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"

#include <QString>

class QWidget;

namespace castello {

class DocumentSession;

/// Translated: “Edit Helm values…”; empty if the item has neither values nor Talos patches.
[[nodiscard]] QString yamlBlockCommand(const QString &item);
/// Opens an editor for them. Applying is one step of undo.
void openYamlBlock(DocumentSession *session, const QString &item, QWidget *parent);

/// Names the Helm values that the chart at this path has. Translated.
[[nodiscard]] QString chartValuesText(const Castle &castle, const QString &item);

} // namespace castello
