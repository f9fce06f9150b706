// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/console.h"

#include "app/cli/interrupt.h"
#include "app/cli/terminal.h"
#include "model/base/printable.h"

#include <QCoreApplication>
#include <QFile>
#include <QJsonDocument>
#include <QTextStream>

#include <cerrno>

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

/// False if the bytes were not written.
bool writeRaw(FILE *stream, const QByteArray &line)
{
    const QByteArray bytes = line + '\n';
    const auto size = size_t(bytes.size());
    return std::fwrite(bytes.constData(), 1, size, stream) == size && std::fflush(stream) == 0;
}

bool write(FILE *stream, const QString &text)
{
    return writeRaw(stream, printableLines(text).toUtf8());
}

QString severityWord(Severity severity)
{
    switch (severity) {
    case Severity::Error:
        return QCoreApplication::translate("castello::cli", "error");
    case Severity::Warning:
        return QCoreApplication::translate("castello::cli", "warning");
    case Severity::Hint:
        break;
    }
    return QCoreApplication::translate("castello::cli", "hint");
}

} // namespace

Console::Console(bool isJson)
    : m_isJson(isJson)

    , m_isTerminal(isInteractive())
{ }

void Console::print(const QString &line) const
{
    if (!m_isJson && !write(stdout, line)) {
        noteFailedOutput(errno);
    }
}

void Console::printJson(const QJsonObject &object) const
{
    if (m_isJson && !writeRaw(stdout, QJsonDocument(object).toJson(QJsonDocument::Compact))) {
        noteFailedOutput(errno);
    }
}

void Console::noteFailedOutput(int error) const
{
    if (std::exchange(m_outputError, error) == 0 && onFailedOutput) {
        onFailedOutput();
    }
}

int Console::exitCode(int code, bool toleratesClosedPipe) const
{
    if (m_outputError == 0 || (m_outputError == EPIPE && toleratesClosedPipe)) {
        return code;
    }
    if (m_outputError != EPIPE) { // its reader has what it wanted
        write(stderr,
            u"castello: "_s
                + QCoreApplication::translate("castello::cli",
                    "the output is incomplete, because it could not be written: %1")
                    .arg(qt_error_string(m_outputError)));
    }
    return 1;
}

void Console::printJson(const QByteArray &json) const
{
    printJson(QJsonDocument::fromJson(json).object());
}

void Console::note(const QString &line) const
{
    write(stderr, line);
}

int Console::fail(const Error &error) const
{
    write(stderr, u"castello: %1"_s.arg(error.toString()));
    printJson({{u"error"_s, error.toString()}});
    return 1;
}

void Console::show(const QList<Diagnostic> &diagnostics, const QString &fileName) const
{
    for (const Diagnostic &diagnostic : diagnostics) {
        const auto &position = diagnostic.position;
        const QString place = position.line > 0
            ? fileName + u":%1:%2"_s.arg(position.line).arg(position.column)
            : fileName;
        write(stderr,
            u"%1: %2: %3 [%4]"_s.arg(
                place, severityWord(diagnostic.severity), diagnostic.summary, diagnostic.rule));
        if (!diagnostic.detail.isEmpty()) {
            write(stderr, u"    "_s + diagnostic.detail);
        }
    }
}

Result<void> Console::confirm(const QString &question, const QString &expected) const
{
    QFile input;
    if (!m_isTerminal || !input.open(stdin, QIODevice::ReadOnly | QIODevice::Text)) {
        return failure(ErrorCode::InvalidInput,
            QCoreApplication::translate("castello::cli",
                "cannot ask for confirmation without an interactive terminal; nothing was done. "
                "Add --yes to go ahead"));
    }
    std::fputs((printableLines(question) + u' ').toUtf8().constData(), stderr);
    std::fflush(stderr);
    const TypingCanEnd typingCanEnd;
    if (QString::fromUtf8(input.readLine()).trimmed() != expected) {
        return failure(
            ErrorCode::Cancelled, QCoreApplication::translate("castello::cli", "nothing was done"));
    }
    return {};
}

QJsonObject diagnosticToJson(const Diagnostic &diagnostic)
{
    const QString severity = diagnostic.severity == Severity::Error ? u"error"_s
        : diagnostic.severity == Severity::Warning                  ? u"warning"_s
                                                                    : u"hint"_s;
    return {{u"severity"_s, severity},
        {u"rule"_s, diagnostic.rule},
        {u"subject"_s, diagnostic.subject},
        {u"line"_s, diagnostic.position.line},
        {u"column"_s, diagnostic.position.column},
        {u"summary"_s, diagnostic.summary},
        {u"detail"_s, diagnostic.detail}};
}

} // namespace castello::cli
