// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/api/upid.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QTimeZone>

namespace castello {

Result<Upid> Upid::parse(const QString &text)
{
    static const QRegularExpression form(
        QStringLiteral("\\AUPID:([a-zA-Z0-9]([a-zA-Z0-9-]*[a-zA-Z0-9])?):[0-9A-Fa-f]{8}:[0-9A-Fa-f]"
                       "{8,9}:([0-9A-Fa-f]{8}):([^:\\s]+):([^:\\s]*):[^:\\s]+:\\z"));
    const auto match = form.match(text);
    if (!match.hasMatch()) {
        return failure(ErrorCode::Unexpected,
            QCoreApplication::translate("castello::Proxmox",
                "The server returned a task ID that is not a valid Proxmox task ID (UPID)."),
            text);
    }
    constexpr int kHexadecimal = 16;
    const qint64 seconds = match.captured(3).toLongLong(nullptr, kHexadecimal);
    return Upid {text,
        match.captured(1),
        match.captured(4),
        match.captured(5),
        QDateTime::fromSecsSinceEpoch(seconds, QTimeZone::UTC)};
}

} // namespace castello
