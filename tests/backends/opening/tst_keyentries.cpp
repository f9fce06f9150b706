// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/git/knownhosts.h"
#include "backends/opening/setup/keyentries.h"
#include "backends/secrets/pki/sshkey.h"
#include "tests/support/await.h"
#include "tests/support/files.h"
#include "tests/support/memorykeystore.h"
#include "tests/support/platform.h"

#include <QFile>
#include <QObject>
#include <QTemporaryDir>
#include <QTest>

namespace tst_keyentries {

using namespace castello;
using namespace Qt::StringLiterals;

using namespace castello::test;

class TestKeyEntries : public QObject
{
    Q_OBJECT

    QTemporaryDir m_home;

private Q_SLOTS:
    void initTestCase() { test::useUserHome(m_home.path()); }

    void anAgeKeyIsBackedUpAndNeverReplaced()
    {
        const auto keys = std::make_shared<MemoryKeyStore>();
        const QString castle = m_home.filePath(u"castle/a.castle.yaml"_s);
        const QString file = m_home.filePath(u"backup.agekey"_s);
        const QString recipient = await(addAgeKey(keys, {})).value();
        QCOMPARE(codeOf(await(addAgeKey(keys, {}))), ErrorCode::Conflict);
        QCOMPARE(
            codeOf(await(backUpAgeKey(keys, castle + u".key"_s, castle))), ErrorCode::InvalidInput);
        QVERIFY(!findAgeKeyBackup(recipient));
        QVERIFY(await(backUpAgeKey(keys, file, castle)));
        QVERIFY(test::isPrivateFile(file));
        QCOMPARE(findAgeKeyBackup(recipient).value().file, file);

        const auto others = std::make_shared<MemoryKeyStore>();
        QVERIFY(await(addAgeKey(others, {})));
        QCOMPARE(codeOf(await(backUpAgeKey(others, file, castle))), ErrorCode::Conflict);
        QVERIFY(writeFile(file, "# saved on Windows\r\n" + contentOf(file).replace("\n", "\r\n")));
        QCOMPARE(await(addAgeKey(std::make_shared<MemoryKeyStore>(), file)).value(), recipient);

        QVERIFY(writeFile(file, "overwritten"));
        QVERIFY(!findAgeKeyBackup(recipient));
        QCOMPARE(codeOf(await(addAgeKey(std::make_shared<MemoryKeyStore>(), file))),
            ErrorCode::InvalidInput);
    }

    void aHostKeyIsAddedOnceAndForOneServer()
    {
        const QString url = u"ssh://git@git.example.org:2222/a"_s;
        const QByteArray encoded = createSshKey("host")->publicKey.split(' ').at(1);
        const QByteArray key = QByteArray::fromBase64(encoded);
        QCOMPARE(codeOf(trustHostKey(url, QByteArray(key).replace("ssh-ed", "x\n* ed"))),
            ErrorCode::InvalidInput);
        QCOMPARE(codeOf(trustHostKey(u"ssh://git@a,b/a"_s, key)), ErrorCode::InvalidInput);
        QVERIFY(trustHostKey(url, key));
        QCOMPARE(knownHostLines(url), "[git.example.org]:2222 ssh-ed25519 " + encoded + '\n');
        QCOMPARE(codeOf(trustHostKey(url, key)), ErrorCode::Conflict);
    }
};

QTEST_GUILESS_MAIN(TestKeyEntries)

} // namespace tst_keyentries

#include "tst_keyentries.moc"
