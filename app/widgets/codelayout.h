// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QPlainTextDocumentLayout>
#include <QPlainTextEdit>

class QTextBlock;

namespace castello {

/// Adds space between lines, and indents the rows of a wrapped line, which would otherwise look
/// like top-level YAML. QPlainTextEdit ignores the block formats for both.
class CodeLayout : public QPlainTextDocumentLayout
{
public:
    static constexpr int kPadding = 3; ///< pixels above and below each row

    using QPlainTextDocumentLayout::QPlainTextDocumentLayout;

    [[nodiscard]] QRectF blockBoundingRect(const QTextBlock &block) const override;
};

} // namespace castello
