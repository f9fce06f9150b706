// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/files/openrequests.h"

#include <QCoreApplication>
#include <QFileOpenEvent>

namespace castello {

OpenRequests::OpenRequests(QObject *parent)
    : QObject(parent)
{
    QCoreApplication::instance()->installEventFilter(this);
}

bool OpenRequests::eventFilter(QObject *, QEvent *event)
{
    if (event->type() != QEvent::FileOpen) {
        return false;
    }
    Q_EMIT requested(static_cast<QFileOpenEvent *>(event)->file());
    return true;
}

} // namespace castello
