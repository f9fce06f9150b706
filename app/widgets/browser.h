// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QUrl>

class QWidget;

namespace castello {

/// Opens a page in the person's browser; where none opens, its address is shown under `title`.
void openInBrowser(const QUrl &page, const QString &title, QWidget *parent);
/// Says something that a person will want to copy: an address, a command line.
void showToCopy(const QString &title, const QString &text, const QString &toCopy, QWidget *parent);

} // namespace castello
