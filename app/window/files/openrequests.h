// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>

namespace castello {

/// macOS hands a file that was opened in the Finder to the running application, not in arguments.
class OpenRequests : public QObject
{
    Q_OBJECT
public:
    explicit OpenRequests(QObject *parent);

Q_SIGNALS:
    void requested(const QString &path);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
};

} // namespace castello
