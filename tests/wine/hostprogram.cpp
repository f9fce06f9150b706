// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// As NAME.exe under Wine, this runs the Linux program NAME and passes on its output and exit code.
// It has no input. Wine can start a Linux program, but cannot wait for it or connect it to a
// Windows pipe.
#include <QCoreApplication>
#include <QFile>
#include <QProcessEnvironment>
#include <QRegularExpression>
#include <QTemporaryDir>

#include <bit>
#include <fcntl.h>
#include <io.h>
#include <windows.h>

using namespace Qt::StringLiterals;

namespace {

/// Converts `C:/path` and `option=C:/path`.
QByteArray forLinux(const QString &word)
{
    static const QRegularExpression drive(uR"((?<=^|=)[A-Z]:[/\\])"_s);
    const qsizetype start = word.indexOf(drive);
    const auto convert = std::bit_cast<char *(*)(const wchar_t *)>(
        GetProcAddress(GetModuleHandleW(L"kernel32"), "wine_get_unix_file_name"));
    if (start < 0) {
        return word.toUtf8();
    }
    // OpenSSL would take the text before a colon for the scheme of a URI.
    const QByteArray root = QByteArray(convert(qUtf16Printable(word.sliced(start, 3))))
                                .replace("dosdevices/c:", "drive_c");
    return word.first(start).toUtf8() + root + '/'
        + QDir::fromNativeSeparators(word.sliced(start + 3)).toUtf8();
}

void copyTo(FILE *stream, const QString &path)
{
    _setmode(_fileno(stream), _O_BINARY);
    QFile file(path);
    const QByteArray content = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    std::fwrite(content.constData(), 1, size_t(content.size()), stream);
}

} // namespace

int main(int argc, char **argv)
{
    const QCoreApplication application(argc, argv);
    const QTemporaryDir output;
    QByteArrayList words {"/bin/sh",
        "-c",
        R"(exec env "$@" </dev/null >"$0/1" 2>"$0/2")",
        forLinux(output.path()),
        "--chdir",
        forLinux(QDir::currentPath())};
    const QStringList variables = QProcessEnvironment::systemEnvironment().toStringList().filter(
        QRegularExpression(u"^(GIT_|HOME=|KUBECONFIG=)"_s));
    for (const QString &word : variables + QStringList {QCoreApplication::applicationName()}
            + QCoreApplication::arguments().sliced(1)) {
        words << forLinux(word);
    }
    std::vector<char *> pointers;
    for (QByteArray &word : words) {
        pointers.push_back(word.data());
    }
    pointers.push_back(nullptr);
    const auto spawn = std::bit_cast<int (*)(char **, int waits)>(
        GetProcAddress(GetModuleHandleW(L"ntdll"), "__wine_unix_spawnvp"));
    const int code = spawn(pointers.data(), 1);
    copyTo(stdout, output.filePath(u"1"_s));
    copyTo(stderr, output.filePath(u"2"_s));
    return code;
}
