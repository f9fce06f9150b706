// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/widgets/browser.h"

#include "app/widgets/confirmation.h"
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
    QMessageBox *message = makeQuestion(parent, QStringLiteral("copyNote"), text, toCopy);
    message->setWindowTitle(title);
    message->addButton(QMessageBox::Close);
    message->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    message->open();
}

} // namespace castello
