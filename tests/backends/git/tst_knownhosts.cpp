// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/git/knownhosts.h"

#include <QMessageAuthenticationCode>
#include <QTest>

namespace tst_knownhosts {

using namespace castello;
using namespace Qt::StringLiterals;

class TestKnownHosts : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void finds_data();
    void finds();
};

void TestKnownHosts::finds_data()
{
    QTest::addColumn<QByteArray>("line");
    QTest::addColumn<QString>("url");
    QTest::addColumn<bool>("isFound");
    const QString github = u"ssh://git@github.com/tazlab/k8s"_s;
    QTest::newRow("its name") << "github.com ssh-ed25519 AAAA"_ba << github << true;
    QTest::newRow("one of several")
        << "github.com,140.82.121.4 ssh-ed25519 AAAA"_ba << github << true;
    QTest::newRow("another name") << "gitlab.com ssh-ed25519 AAAA"_ba << github << false;
    QTest::newRow("the same name at another port")
        << "[github.com]:2222 ssh-ed25519 AAAA"_ba << github << false;
    QTest::newRow("a port") << "[git.example.org]:2222 ssh-ed25519 AAAA"_ba
                            << u"ssh://git@git.example.org:2222/k8s"_s << true;
    // HMAC-SHA1 of the name, under the salt before it.
    QTest::newRow("hashed") << "|1|AAECAwQFBgcICQoLDA0ODxAREhM=|"_ba
            + QMessageAuthenticationCode::hash("github.com",
                QByteArray::fromBase64("AAECAwQFBgcICQoLDA0ODxAREhM="),
                QCryptographicHash::Sha1)
                  .toBase64()
            + " ssh-ed25519 AAAA"
                            << github << true;
    QTest::newRow("half a line, and no name") << "github.com"_ba << QString() << false;
    QTest::newRow("a comment") << "# github.com ssh-ed25519 AAAA"_ba << github << false;
    QTest::newRow("a revoked key") << "@revoked github.com ssh-ed25519 AAAA"_ba << github << false;
}

void TestKnownHosts::finds()
{
    QFETCH(QByteArray, line);
    QFETCH(QString, url);
    QFETCH(bool, isFound);
    const QByteArray file = "other.org ssh-rsa BBBB\n" + line + "\n\n";
    QCOMPARE(knownHostLines(file, url), isFound ? line + '\n' : QByteArray());
}

QTEST_GUILESS_MAIN(TestKnownHosts)

} // namespace tst_knownhosts

#include "tst_knownhosts.moc"
