// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/git/knownhosts.h"

#include "model/base/text.h"

#include <QDir>
#include <QFile>
#include <QMessageAuthenticationCode>
#include <QRegularExpression>
#include <QUrl>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr int kSshPort = 22;

/// How the files write a server: `github.com`, `[git.example.org]:2222`.
QByteArray nameOf(const QUrl &url)
{
    const QByteArray host = url.host().toLower().toUtf8();
    const int port = url.port(kSshPort);
    return port == kSshPort ? host : '[' + host + "]:" + QByteArray::number(port);
}

/// `|1|SALT|HASH`: who reads the file does not learn whom one visits.
bool isHashOf(const QByteArray &pattern, const QByteArray &name)
{
    const QList<QByteArray> parts = pattern.split('|');
    return parts.size() == 4 && parts.at(1) == "1"
        && QMessageAuthenticationCode::hash(
               name, QByteArray::fromBase64(parts.at(2)), QCryptographicHash::Sha1)
        == QByteArray::fromBase64(parts.at(3));
}

} // namespace

QByteArray knownHostLines(const QByteArray &file, const QString &url)
{
    const QByteArray name = nameOf(QUrl(url));
    QByteArray found;
    for (const QByteArray &line : file.split('\n')) {
        const QByteArray entry = line.trimmed();
        const qsizetype end = entry.indexOf(' ');
        const bool isPlain = end > 0 && !entry.startsWith('#') && !entry.startsWith('@');
        const QList<QByteArray> names = entry.first(std::max<qsizetype>(0, end)).split(',');
        if (isPlain && std::ranges::any_of(names, [&name](const QByteArray &one) {
                return one == name || (one.startsWith('|') && isHashOf(one, name));
            })) {
            found += entry + '\n';
        }
    }
    return found;
}

QByteArray knownHostLines(const QString &url)
{
    // libgit2 reads no other file. Source: libgit2 1.9, transports/ssh_libssh2.c.
    QFile file(QDir::home().filePath(u".ssh/known_hosts"_s));
    return file.open(QIODevice::ReadOnly) ? knownHostLines(file.readAll(), url) : QByteArray();
}

QString sshFingerprint(const QByteArray &key)
{
    return u"SHA256:"_s
        + QString::fromLatin1(QCryptographicHash::hash(key, QCryptographicHash::Sha256)
                .toBase64(QByteArray::OmitTrailingEquals));
}

Result<void> trustHostKey(const QString &url, const QByteArray &key)
{
    // A key begins with the length and the name of its type. Source: RFC 4253, section 6.6.
    static const QRegularExpression plain(uR"(\A[\w.:\[\]-]+ [\w@.-]+\z)"_s);
    const QByteArray entry
        = nameOf(QUrl(url)) + ' ' + key.mid(4, key.size() > 4 ? uchar(key.at(3)) : 0);
    if (!plain.match(QString::fromLatin1(entry)).hasMatch()) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("The server of %1 sent an invalid SSH key. Check the URL.").arg(url));
    }
    QFile file(QDir::home().filePath(u".ssh/known_hosts"_s));
    if (!knownHostLines(url).isEmpty()) {
        return failure(ErrorCode::Conflict,
            Text::tr("The server of %1 already has a trusted key. To replace it, edit %2.")
                .arg(url, file.fileName()));
    }
    QDir::home().mkdir(u".ssh"_s, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    const QByteArray line = (file.size() > 0 ? "\n" : "") + entry + ' ' + key.toBase64() + '\n';
    if (!file.open(QIODevice::Append) || file.write(line) != line.size() || !file.flush()) {
        return failure(ErrorCode::PermissionDenied,
            Text::tr("%1 cannot be written").arg(file.fileName()),
            file.errorString());
    }
    return {};
}

} // namespace castello
