// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/widgets/codelayout.h"

#include <QFontMetricsF>
#include <QTextBlock>
#include <QTextLayout>
#include <QTextLine>

namespace castello {

QRectF CodeLayout::blockBoundingRect(const QTextBlock &block) const
{
    ensureBlockLayout(block);
    QTextLayout *layout = block.layout();
    if (layout != nullptr && layout->lineAt(0).y() < kPadding) { // still as the base class left it
        const QRectF room = layout->lineAt(0).rect();
        const QString text = block.text();
        const auto spaces
            = std::ranges::find_if(text, [](QChar c) { return c != u' '; }) - text.cbegin();
        const qreal hanging = std::min(room.width() / 3,
            qreal(spaces + 2) * QFontMetricsF(document()->defaultFont()).horizontalAdvance(u' '));
        qreal top = kPadding;
        layout->beginLayout();
        for (QTextLine row = layout->createLine(); row.isValid(); row = layout->createLine()) {
            const qreal indent = row.lineNumber() == 0 ? 0 : hanging;
            row.setLineWidth(room.width() - indent);
            row.setPosition({room.left() + indent, top});
            top += row.height() + 2 * kPadding;
        }
        layout->endLayout();
        if (block.lineCount() != layout->lineCount()) {
            QTextBlock(block).setLineCount(layout->lineCount());
            Q_EMIT document()->documentLayout()->documentSizeChanged(documentSize());
        }
    }
    return QPlainTextDocumentLayout::blockBoundingRect(block).adjusted(
        0, 0, 0, block.isValid() ? kPadding : 0);
}

} // namespace castello
