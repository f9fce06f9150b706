// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/api/keyprocess.h"

#include "backends/async/clock.h"
#include "model/base/text.h"

#include <QDir>
#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>

namespace castello::aws {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kLongestOutput = 1 << 20;

QString pathOfProgram(const QString &program, const QProcessEnvironment &environment)
{
    const QStringList folders
        = environment.value(u"PATH"_s).split(QDir::listSeparator(), Qt::SkipEmptyParts);
    // Without folders Qt would search our own PATH.
    return folders.isEmpty() && !QDir::isAbsolutePath(program)
        ? QString()
        : QStandardPaths::findExecutable(program, folders);
}

/// The rest of the text may hold secrets. Source: botocore, ClientError.MSG_TEMPLATE.
QString awsErrorPrintedBy(QProcess &process)
{
    static const QRegularExpression form(
        uR"(An error occurred \(([A-Za-z.]{1,60})\) when calling the ([A-Za-z]{1,60}) operation)"_s);
    QByteArray printed = process.readAllStandardError();
    const auto match = form.match(QString::fromLatin1(printed));
    wipe(printed);
    return match.hasMatch() ? u", %1: %2"_s.arg(match.captured(2), match.captured(1)) : QString();
}

Result<AccessKeys> keysPrintedBy(QProcess &process, const QString &program)
{
    QByteArray output = process.readAllStandardOutput();
    const auto keys = keysFromProcessOutput(output);
    wipe(output);
    if (process.state() == QProcess::NotRunning
        && (process.error() != QProcess::UnknownError || process.exitCode() != 0)) {
        return failure(ErrorCode::PermissionDenied,
            Text::tr("%1 returned no AWS keys; run it in a terminal to see why.").arg(program),
            process.error() == QProcess::UnknownError
                ? u"exit code %1%2"_s.arg(process.exitCode()).arg(awsErrorPrintedBy(process))
                : process.errorString());
    }
    if (!keys) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("%1 printed no AWS keys; a credential_process must print JSON with Version 1, "
                     "AccessKeyId and SecretAccessKey.")
                .arg(program));
    }
    return *keys;
}

} // namespace

Async<AccessKeys> runKeyCommand(KeyCommand command,
    QProcessEnvironment environment,
    std::chrono::milliseconds patience,
    std::stop_token stop)
{
#ifdef Q_OS_MACOS
    // A program that the Finder starts does not have Homebrew's folders in its PATH.
    if (const QString folders = environment.value(u"PATH"_s);
        folders.split(u':').contains(u"/usr/bin"_s)) {
        environment.insert(u"PATH"_s, folders + u":/opt/homebrew/bin:/usr/local/bin"_s);
    }
#endif
    const QString program = command.words.value(0);
    const QString path = pathOfProgram(program, environment);
    if (path.isEmpty()) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("%1, the program that provides the AWS keys, was not found; install it, or "
                     "specify its full path.")
                .arg(program));
    }
    std::stop_source over;
    const std::stop_callback cancel(stop, [&over] { over.request_stop(); });
    QProcess process;
    process.setProcessEnvironment(environment);
    process.setStandardInputFile(QProcess::nullDevice());
    QObject::connect(&process, &QProcess::finished, &process, [&over] { over.request_stop(); });
    QObject::connect(
        &process, &QProcess::errorOccurred, &process, [&over] { over.request_stop(); });
    QObject::connect(&process, &QProcess::channelReadyRead, &process, [&](int channel) {
        process.setCurrentReadChannel(channel);
        if (process.bytesAvailable() > kLongestOutput) {
            over.request_stop();
        }
    });
    if (!stop.stop_requested()) {
        process.start(path, command.words.mid(1));
    }
    const SystemClock realTime;
    const bool isLate = (co_await realTime.sleepFor(patience, over.get_token())).has_value();

    Result<AccessKeys> keys = keysPrintedBy(process, program);
    if (process.state() != QProcess::NotRunning) {
        process.kill();
        process.waitForFinished(); // at once
    }
    if (stop.stop_requested()) {
        co_return failure(ErrorCode::Cancelled, u"cancelled"_s);
    }
    if (isLate) {
        co_return failure(ErrorCode::Timeout,
            Text::tr("%1 timed out without returning AWS keys; run it in a terminal to see what it "
                     "is waiting for.")
                .arg(program));
    }
    co_return keys;
}

} // namespace castello::aws
