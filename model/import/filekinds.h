// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/foreignfiles.h"

namespace castello {

/// In the order in which they are believed.
enum class FileKind {
    TerraformState,
    Talhelper,
    Topf,
    Terraform,
    MachineConfig, ///< or a part of one
    Talosconfig,
    Schematic,
    Secrets,
    Template,
    Broken,
    Other,
};

struct SortedFile
{
    QString name;
    FileKind kind = FileKind::Other;
    QList<ForeignValue> documents {}; ///< of YAML
    QString remark {}; ///< translated: why it is passed by unless another file names it
};

/// By its name alone: whether a file in a folder is worth reading.
[[nodiscard]] bool mayBeImported(const QString &name);
[[nodiscard]] QString noInputRemark();

[[nodiscard]] SortedFile sortFile(const QString &name, const QByteArray &text);

} // namespace castello
