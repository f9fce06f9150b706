// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QAbstractButton>
#include <QComboBox>
#include <QCoreApplication>
#include <QLabel>
#include <QTabBar>
#include <QWidget>

namespace castello::test {

/// The texts of the visible labels, buttons, choices and tab bars that have less room than they
/// need, or that reach beyond the side of a parent. Rows of tables and trees are not checked.
[[nodiscard]] inline QStringList cutLabelsIn(const QWidget *window)
{
    QCoreApplication::sendPostedEvents();
    for (int depth = 0; depth < 16; ++depth) { // a layout request moves up one parent at a time
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
    }
    QStringList cut;
    for (const QWidget *widget : window->findChildren<QWidget *>()) {
        const auto *label = qobject_cast<const QLabel *>(widget);
        const auto *tabs = qobject_cast<const QTabBar *>(widget);
        const QString text = tabs ? tabs->tabText(0)
            : label || qobject_cast<const QAbstractButton *>(widget)
            ? widget->property("text").toString()
            : widget->property("currentText").toString();
        if (!widget->isVisible() || text.isEmpty()) {
            continue;
        }
        QSize needed(widget->sizeHint().width(), widget->fontMetrics().height());
        if (label != nullptr && label->wordWrap()) {
            needed = {label->minimumSizeHint().width(), label->heightForWidth(label->width())};
        } else if (widget->inherits("QComboBox")) {
            needed.setWidth(widget->fontMetrics().horizontalAdvance(text) + 24);
        }
        bool isCut = widget->width() < needed.width() || widget->height() < needed.height();
        for (const QWidget *outer = widget; !outer->isWindow(); outer = outer->parentWidget()) {
            isCut |= widget->mapTo(outer->parentWidget(), widget->rect().topRight()).x()
                >= outer->parentWidget()->width();
        }
        if (isCut) {
            cut << text;
        }
    }
    return cut;
}

} // namespace castello::test
