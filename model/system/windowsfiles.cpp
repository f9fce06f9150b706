// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/system/windowsfiles.h"

#ifdef Q_OS_WIN
#include <QDir>
#include <QFileInfo>
#include <QScopeGuard>

#include <windows.h>
// Needs windows.h first.
#include <sddl.h>

using namespace Qt::StringLiterals;

namespace castello::windows {

namespace {

/// The prefix lifts the limit of 260 characters.
std::wstring extendedPath(const QString &path)
{
    const QString native = QDir::toNativeSeparators(QFileInfo(path).absoluteFilePath());
    return (
        native.startsWith(uR"(\\)") ? uR"(\\?\UNC)"_s + native.sliced(1) : uR"(\\?\)"_s + native)
        .toStdWString();
}

/// Empty if Windows does not tell it.
std::wstring currentUserSid()
{
    HANDLE token = nullptr;
    if (!OpenProcessToken(GetCurrentProcess(), TOKEN_QUERY, &token)) {
        return {};
    }
    const auto close = qScopeGuard([token] { CloseHandle(token); });
    struct
    {
        TOKEN_USER user;
        BYTE sid[SECURITY_MAX_SID_SIZE];
    } answer {};
    DWORD size = 0;
    wchar_t *text = nullptr;
    if (!GetTokenInformation(token, TokenUser, &answer, sizeof answer, &size)
        || !ConvertSidToStringSidW(answer.user.User.Sid, &text)) {
        return {};
    }
    const auto release = qScopeGuard([text] { LocalFree(text); });
    return text;
}

} // namespace

Result<void> createPrivate(const QString &path, bool mustBeNew)
{
    // Without the flag P (SE_DACL_PROTECTED), which QFile::open() does not set, Windows adds the
    // folder's readers. Source: Microsoft, "DACL for a New Object".
    const std::wstring rules = L"D:P(A;;FA;;;" + currentUserSid() + L")(A;;FA;;;SY)";
    SECURITY_ATTRIBUTES security {sizeof security, nullptr, FALSE};
    if (!ConvertStringSecurityDescriptorToSecurityDescriptorW(
            rules.c_str(), SDDL_REVISION_1, &security.lpSecurityDescriptor, nullptr)) {
        return failure(ErrorCode::PermissionDenied, {}, qt_error_string());
    }
    const auto release = qScopeGuard([&security] { LocalFree(security.lpSecurityDescriptor); });
    const HANDLE file = CreateFileW(extendedPath(path).c_str(),
        GENERIC_WRITE,
        FILE_SHARE_READ | FILE_SHARE_WRITE,
        &security,
        mustBeNew ? CREATE_NEW : OPEN_ALWAYS,
        FILE_ATTRIBUTE_NORMAL,
        nullptr);
    if (file == INVALID_HANDLE_VALUE) {
        return failure(ErrorCode::PermissionDenied, {}, qt_error_string());
    }
    CloseHandle(file);
    return {};
}

Result<void> moveFile(const QString &from, const QString &to, bool mayReplace)
{
    const std::wstring source = extendedPath(from);
    const std::wstring target = extendedPath(to);
    const DWORD flags = MOVEFILE_WRITE_THROUGH | (mayReplace ? MOVEFILE_REPLACE_EXISTING : 0);
    constexpr DWORD kLongestPause = 1024; // milliseconds
    for (DWORD pause = 1; !MoveFileExW(source.c_str(), target.c_str(), flags); pause *= 2) {
        const DWORD error = GetLastError();
        const bool isInUse
            = error == ERROR_SHARING_VIOLATION || (mayReplace && error == ERROR_ACCESS_DENIED);
        if (!isInUse || pause > kLongestPause) {
            return failure(isInUse ? ErrorCode::Conflict : ErrorCode::PermissionDenied,
                {},
                qt_error_string(int(error)));
        }
        Sleep(pause);
    }
    return {};
}

} // namespace castello::windows
#endif
