// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/widgets/browser.h"

#include "model/base/text.h"

#include <QDesktopServices>
#include <QMessageBox>

namespace castello {

void openInBrowser(const QUrl &page, const QString &title, QWidget *parent)
{
    if (!QDesktopServices::openUrl(page)) {
        showToCopy(title,
            Text::tr("No browser could be opened here. The address is:"),
            page.toString(QUrl::FullyEncoded),
            parent);
    }
}

void showToCopy(const QString &title, const QString &text, const QString &toCopy, QWidget *parent)
{
    auto *message
        = new QMessageBox(QMessageBox::Information, title, text, QMessageBox::Close, parent);
    message->setAttribute(Qt::WA_DeleteOnClose);
    message->setTextFormat(Qt::PlainText);
    message->setInformativeText(toCopy);
    message->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    message->open();
}

} // namespace castello
