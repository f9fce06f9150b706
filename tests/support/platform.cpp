// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/support/platform.h"

#include <QFile>
#include <QRegularExpression>

#ifdef Q_OS_WIN
#include <windows.h>
// Needs windows.h first.
#include <sddl.h>
#else
#include <csignal>
#endif

using namespace Qt::StringLiterals;

namespace castello::test {

void useCastelloHome(const QString &folder)
{
    setVariable("CASTELLO_HOME", folder);
}

void useUserHome(const QString &folder)
{
    for (const char *name :
        {"CASTELLO_HOME", "HOME", "XDG_CONFIG_HOME", "USERPROFILE", "APPDATA"}) {
        setVariable(name, folder);
    }
}

#ifdef Q_OS_WIN

void setVariable(const char *name, const QString &value)
{
    _wputenv_s(qUtf16Printable(QString::fromLatin1(name)), qUtf16Printable(value));
}

bool isPrivateFile(const QString &path)
{
    QByteArray descriptor(4096, 0);
    DWORD size = 0;
    wchar_t *text = nullptr;
    if (!GetFileSecurityW(qUtf16Printable(path),
            DACL_SECURITY_INFORMATION,
            descriptor.data(),
            DWORD(descriptor.size()),
            &size)
        || !ConvertSecurityDescriptorToStringSecurityDescriptorW(
            descriptor.data(), SDDL_REVISION_1, DACL_SECURITY_INFORMATION, &text, nullptr)) {
        return false;
    }
    const QString rules = QString::fromWCharArray(text);
    LocalFree(text);
    static const QRegularExpression systemAndOneAccount(
        uR"(^D:\w*(\(A;;\w+;;;(SY|LA|S-1-[-\d]+)\)){2}$)"_s);
    return rules.contains(systemAndOneAccount);
}

bool killProcess(int id)
{
    const HANDLE process = OpenProcess(PROCESS_TERMINATE, FALSE, DWORD(id));
    return process != nullptr && TerminateProcess(process, 1) && CloseHandle(process);
}

#else

void setVariable(const char *name, const QString &value)
{
    qputenv(name, value.toUtf8());
}

bool isPrivateFile(const QString &path)
{
    return QFile::exists(path)
        && !QFile::permissions(path).testAnyFlags(
            QFile::ReadGroup | QFile::WriteGroup | QFile::ReadOther | QFile::WriteOther);
}

bool killProcess(int id)
{
    return ::kill(id, SIGKILL) == 0;
}

#endif

} // namespace castello::test
