// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/error.h"

namespace castello {

Error Error::within(QString what) &&
{
    context.append(std::move(what));
    return std::move(*this);
}

QString Error::toString() const
{
    QString text;
    for (auto it = context.crbegin(); it != context.crend(); ++it) {
        text += *it + QStringLiteral(": ");
    }
    text += message;
    if (!detail.isEmpty() && !message.contains(detail)) {
        text += QStringLiteral(" (%1)").arg(detail);
    }
    return remedy.after(text);
}

std::unexpected<Error> failure(ErrorCode code, QString message, QString detail)
{
    return std::unexpected(Error {code, std::move(message), std::move(detail), {}});
}

std::unexpected<Error> failureWithRemedy(
    ErrorCode code, QString message, Remedy remedy, QString detail)
{
    return std::unexpected(
        Error {code, std::move(message), std::move(detail), {}, std::move(remedy)});
}

std::unexpected<Error> failureWithRemedy(ErrorCode code, Note note)
{
    return failureWithRemedy(code, std::move(note.text), std::move(note.remedy));
}

} // namespace castello
