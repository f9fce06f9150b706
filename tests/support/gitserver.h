// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/secrets/pki/sshkey.h"
#include "tests/support/files.h"
#include "tests/support/timeouts.h"

#include <QDir>
#include <QProcess>
#include <QStandardPaths>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QTest>

namespace castello::test {

using namespace Qt::StringLiterals;

/// A port of this computer that nobody listens on.
inline quint16 freePort()
{
    QTcpServer server;
    return server.listen(QHostAddress::LocalHost) ? server.serverPort() : 0;
}

/// OpenSSH before an empty repository, and a home whose key it lets in: that of this process from
/// then on, since libgit2 and we look there for keys and known servers.
class GitServer
{
public:
    GitServer() = default;
    GitServer(const GitServer &) = delete;
    GitServer &operator=(const GitServer &) = delete;
    ~GitServer()
    {
        m_server.terminate();
        m_server.waitForFinished();
    }

    [[nodiscard]] static QString program()
    {
        return QStandardPaths::findExecutable(u"sshd"_s, {u"/usr/sbin"_s});
    }
    /// Precondition: there is a program.
    void start();
    /// Lets somebody else in, too.
    [[nodiscard]] bool allow(const QByteArray &publicKey)
    {
        m_allowed += publicKey.trimmed() + '\n';
        return writeFile(path(u"authorized"_s), m_allowed);
    }

    [[nodiscard]] QString path(const QString &relative) const { return m_home.filePath(relative); }
    [[nodiscard]] const SshKey &key() const { return m_key; }
    [[nodiscard]] QString url() const
    {
        return u"ssh://%1@127.0.0.1:%2%3"_s.arg(qEnvironmentVariable("USER", u"root"_s))
            .arg(m_port)
            .arg(path(u"remote.git"_s));
    }

private:
    QTemporaryDir m_home;
    QProcess m_server;
    SshKey m_key;
    QByteArray m_allowed;
    quint16 m_port = 0;
};

inline void GitServer::start()
{
    qputenv("HOME", m_home.path().toUtf8());
    qunsetenv("SSH_AUTH_SOCK");
    QVERIFY(QDir(m_home.path()).mkpath(u".ssh"_s));
    const auto key = createSshKey("castello");
    QVERIFY(key);
    m_key = *key;
    const QString keyFile = path(u".ssh/id_ed25519"_s);
    QVERIFY(writeFile(keyFile, m_key.privateKey.reveal().toByteArray()));
    QVERIFY(QFile::setPermissions(keyFile, QFile::ReadOwner | QFile::WriteOwner));
    QVERIFY(allow(m_key.publicKey));
    const QString host = path(u"host"_s);
    QCOMPARE(QProcess::execute(u"ssh-keygen"_s,
                 {u"-q"_s, u"-t"_s, u"ed25519"_s, u"-N"_s, QString(), u"-f"_s, host}),
        0);
    QCOMPARE(QProcess::execute(u"git"_s,
                 {u"init"_s, u"-q"_s, u"--bare"_s, u"-b"_s, u"main"_s, path(u"remote.git"_s)}),
        0);
    m_port = freePort();
    QFile hostKey(host + u".pub"_s);
    QVERIFY(hostKey.open(QIODevice::ReadOnly));
    QVERIFY(writeFile(path(u".ssh/known_hosts"_s),
        "[127.0.0.1]:" + QByteArray::number(m_port) + ' ' + hostKey.readAll()));
    QDir().mkpath(u"/run/sshd"_s); // where root's sshd keeps apart what is not root's
    m_server.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    QStringList arguments {u"-D"_s, u"-e"_s, u"-q"_s, u"-f"_s, u"/dev/null"_s, u"-h"_s, host};
    arguments += {u"-p"_s, QString::number(m_port)};
    for (const QString &option : {u"ListenAddress=127.0.0.1"_s,
             u"AuthorizedKeysFile="_s + path(u"authorized"_s),
             u"StrictModes=no"_s,
             u"PidFile=none"_s}) {
        arguments += {u"-o"_s, option};
    }
    m_server.start(program(), arguments);
    QVERIFY(m_server.waitForStarted());
    QTRY_VERIFY([this] {
        QTcpSocket socket;
        socket.connectToHost(QHostAddress::LocalHost, m_port);
        return socket.waitForConnected(1000);
    }());
}

} // namespace castello::test
