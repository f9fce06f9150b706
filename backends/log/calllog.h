// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QElapsedTimer>
#include <QLoggingCategory>

/// Defines a category that is silent until startLog enables it.
#define CASTELLO_LOG_CATEGORY(function, name)                                                      \
    Q_LOGGING_CATEGORY(function, "castello." name, QtWarningMsg)

namespace castello {

using LogCategory = const QLoggingCategory &(*)();

/// Times one call to a server, and logs it as “GET host/path -> 200 (12 ms)”.
class CallLog
{
public:
    /// A null category logs nothing. The query of `target` is dropped, since it can hold a
    /// signature or a command line.
    CallLog(LogCategory category, QString method, const QString &target);
    void finish(const QString &status) const;

private:
    LogCategory m_category;
    QString m_call;
    QElapsedTimer m_timer;
};

} // namespace castello
