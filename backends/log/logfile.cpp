// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/log/logfile.h"

#include "model/system/files.h"
#include "model/validate/clearsecrets.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QDir>
#include <QFileInfo>
#include <QLockFile>
#include <QLoggingCategory>

#include <cstdio>
#include <mutex>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView kCategoryPrefix("castello.");
constexpr qsizetype kLongestMessage = 2000;

struct LogState
{
    std::mutex mutex;
    QString file;
    QString castle = u"-"_s;
    bool isVerbose = false;
    QtMessageHandler nextHandler = nullptr;
    QLoggingCategory::CategoryFilter nextFilter = nullptr;
};

/// Never destroyed: a thread of the pool can log while the program exits.
LogState &logState()
{
    static auto *const state = new LogState;
    return *state;
}

QString olderLog(const QString &file)
{
    return file + ".1"_L1;
}

/// Messages quote servers, whose text must not start a line or control the terminal.
QString asOneLine(QString text)
{
    for (QChar &character : text) {
        if (!character.isPrint() && !character.isSurrogate()) {
            character = u' ';
        }
    }
    return text;
}

/// The lock keeps two processes from both renaming, which would lose the older lines.
void rotateIfFull(const QString &file)
{
    const auto isFull = [&file] { return QFileInfo(file).size() >= kLargestLogFile; };
    if (!isFull()) {
        return;
    }
    if (QLockFile lock(file + ".lock"_L1); lock.tryLock() && isFull()) {
        QFile::remove(olderLog(file));
        QFile::rename(file, olderLog(file));
    }
}

/// The file is opened for each line, because another process may have rotated it.
void appendLine(const QString &path, const QString &line)
{
    rotateIfFull(path);
    QFile file(path);
    const auto open = [&file] { return openPrivate(file, QIODevice::Append).has_value(); };
    if (open() || (QDir().mkpath(QFileInfo(path).path()) && open())) {
        file.write(line.toUtf8());
    }
}

void handleMessage(QtMsgType type, const QMessageLogContext &context, const QString &message)
{
    LogState &state = logState();
    const QLatin1StringView category(context.category);
    if (!category.startsWith(kCategoryPrefix)) {
        state.nextHandler(type, context, message);
        return;
    }
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const QString entry = u"%1: %2\n"_s.arg(category.sliced(kCategoryPrefix.size()),
        asOneLine(withoutClearSecrets(message).left(kLongestMessage)));
    const std::scoped_lock lock(state.mutex);
    appendLine(state.file,
        u"%1 %2 %3 %4"_s.arg(now.toString(Qt::ISODateWithMs),
            QString::number(QCoreApplication::applicationPid()),
            state.castle,
            entry));
    if (state.isVerbose) {
        std::fputs(qUtf8Printable(now.time().toString(Qt::ISODateWithMs) + u' ' + entry), stderr);
    }
}

void enableOwnCategories(QLoggingCategory *category)
{
    if (QLatin1StringView(category->categoryName()).startsWith(kCategoryPrefix)) {
        category->setEnabled(QtInfoMsg, true);
    } else if (logState().nextFilter != nullptr) { // null while this filter is being installed
        logState().nextFilter(category);
    }
}

} // namespace

void startLog(const QString &file, bool isVerbose)
{
    LogState &state = logState();
    state.file = file;
    state.isVerbose = isVerbose;
    if (state.nextHandler == nullptr) {
        state.nextHandler = qInstallMessageHandler(handleMessage);
        state.nextFilter = QLoggingCategory::installFilter(enableOwnCategories);
    }
}

void setLoggedCastle(const QString &name)
{
    const std::scoped_lock lock(logState().mutex);
    logState().castle = asOneLine(name);
}

QStringList readLog(const QString &file, const QString &castle, qsizetype count)
{
    QStringList lines;
    for (const QString &path : {olderLog(file), file}) {
        if (QFile part(path); part.open(QIODevice::ReadOnly)) {
            lines += QString::fromUtf8(part.readAll()).split(u'\n');
        }
    }
    lines.removeIf([&castle](const QString &line) { return line.section(u' ', 2, 2) != castle; });
    return lines.last(std::min(count, lines.size()));
}

} // namespace castello
