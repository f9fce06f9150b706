// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/diagnostic.h"
#include "model/base/error.h"

#include <QJsonObject>
#include <QString>

#include <functional>

namespace castello::cli {

/// Where a command's words go: results to standard output, everything else to standard error.
class Console
{
public:
    explicit Console(bool isJson);

    [[nodiscard]] bool isJson() const { return m_isJson; }

    /// A line of the result; left out with --json.
    void print(const QString &line) const;
    /// The result as JSON; left out without --json.
    void printJson(const QJsonObject &object) const;
    /// The same for a document that is JSON already.
    void printJson(const QByteArray &json) const;
    /// A line about what is going on.
    void note(const QString &line) const;
    /// Prints the error and returns the exit code 1.
    [[nodiscard]] int fail(const Error &error) const;
    void show(const QList<Diagnostic> &diagnostics, const QString &fileName) const;

    /// Asks on the terminal. Errors, with nothing done yet: InvalidInput (there is none), Cancelled
    /// (another answer).
    [[nodiscard]] Result<void> confirm(const QString &question, const QString &expected) const;

    /// Records that standard output failed with this `errno`.
    void noteFailedOutput(int error) const;
    /// `code`, or 1 with a message if a result could not be written.
    [[nodiscard]] int exitCode(int code, bool toleratesClosedPipe = false) const;

    std::function<void()> onFailedOutput; ///< called once; may be empty

private:
    mutable int m_outputError = 0;
    bool m_isJson;

    bool m_isTerminal;
};

[[nodiscard]] QJsonObject diagnosticToJson(const Diagnostic &diagnostic);

} // namespace castello::cli
