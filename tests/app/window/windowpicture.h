// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QApplication>
#include <QPainter>
#include <QWidget>

namespace castello::test {

/// The open popup or modal dialog; null if there is none.
inline QWidget *openDialog()
{
    QWidget *popup = QApplication::activePopupWidget();
    return popup != nullptr ? popup : QApplication::activeModalWidget();
}

/// A picture of the window, with any open dialog in its middle.
inline QPixmap grabWithDialog(QWidget &window)
{
    QPixmap picture = window.grab();
    if (QWidget *dialog = openDialog()) {
        QPainter painter(&picture);
        painter.fillRect(window.rect(), QColor(0, 0, 0, 90));
        painter.drawPixmap(window.rect().center() - dialog->rect().center(), dialog->grab());
    }
    return picture;
}

} // namespace castello::test
