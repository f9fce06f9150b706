// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/panels/preview/previewstate.h"
#include "app/widgets/codeview.h"

namespace castello {

/// How a file is looked at.
enum class FileView {
    Whole, ///< as it is
    DiskDifference,
    DeployDifference,
};

/// What is shown of a file.
struct FileContent
{
    QString text; ///< empty when there is only the note to show
    QList<LineNumbers> numbers; ///< of a comparison
    int changedLines = 0;
    QList<CodeMark> marks; ///< added and removed lines
    QString note; ///< translated, above the text; empty when there is nothing to say
    friend bool operator==(const FileContent &, const FileContent &) = default;
};

enum class Lines { All, ChangesOnly };

[[nodiscard]] FileContent contentOf(const PreviewInput &input,
    const PreviewState &state,
    const QString &path,
    FileView view,
    Lines lines = Lines::All);

/// The file as it is, with the lines marked that the last edit changed.
[[nodiscard]] FileContent editedContentOf(const PreviewState &state, const QString &path);

} // namespace castello
