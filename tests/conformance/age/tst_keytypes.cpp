// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/age/age.h"
#include "backends/secrets/sops/sops.h"
#include "model/validate/validate.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/files.h"

#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

namespace tst_keytypes {

using namespace castello;
using namespace Qt::StringLiterals;

/// Post-quantum and SSH keys, as their own programs make them, in both directions.
class TestKeyTypes : public QObject
{
    Q_OBJECT

    std::optional<QTemporaryDir> m_folder;
    AgeIdentity m_identity;
    AgeRecipient m_recipient;

    /// What a command line prints; nothing when it fails.
    QByteArray shell(const QString &line, const QByteArray &input = {}) const
    {
        QProcess process;
        process.setWorkingDirectory(m_folder->path());
        process.start(u"sh"_s, {u"-c"_s, u"export HOME=$PWD; "_s + line});
        process.write(input);
        process.closeWriteChannel();
        return process.waitForFinished() && process.exitCode() == 0 ? process.readAll()
                                                                    : QByteArray();
    }

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<QString>("keygen");
        QTest::newRow("post-quantum") << u"age-keygen -pq -o key && age-keygen -y key >key.pub"_s;
        QTest::newRow("ssh-ed25519")
            << u"ssh-keygen -q -t ed25519 -N '' -C 'anna at home' -f key"_s;
        QTest::newRow("ssh-rsa") << u"ssh-keygen -q -t rsa -b 2048 -N '' -f key"_s;
    }

    void init()
    {
        QFETCH_GLOBAL(QString, keygen);
        m_folder.emplace();
        const QByteArray key = shell(keygen + u" && command -v age >/dev/null && cat key"_s);
        if (key.isEmpty()) {
            QSKIP(
                "needs ssh-keygen and age, for post-quantum keys 1.3: ./dev conformance brings it");
        }
        m_identity = AgeIdentity::parseFile(Secret(key)).value().first();
        m_recipient
            = AgeRecipient::parse(QString::fromUtf8(shell(u"cat key.pub"_s)).trimmed()).value();
        QVERIFY(m_recipient == m_identity.recipient());
    }

    void isAnOperator()
    {
        Castle castle = test::CastleBuilder().castle();
        castle.secrets.operators = {m_recipient.toString()};
        QVERIFY(!hasErrors(validate(castle)));
    }

    void age()
    {
        const AgeIdentity other = AgeIdentity::create().value();
        QCOMPARE(
            shell(u"age -d -i key"_s, encryptAge("ours", {other.recipient(), m_recipient}).value()),
            "ours");
        const QByteArray theirs = shell(u"age -R key.pub"_s, "theirs");
        QCOMPARE(decryptAge(theirs, {other, m_identity}).value().reveal(), "theirs");
        QCOMPARE(decryptAge(theirs, {other}).error().code, ErrorCode::PermissionDenied);
    }

    void sops()
    {
        if (QStandardPaths::findExecutable(u"sops"_s).isEmpty()) {
            QSKIP("needs sops, which ./dev conformance brings");
        }
        const QString yaml = u" --input-type yaml --output-type yaml /dev/stdin"_s;
        const QString variable = m_recipient.type() == AgeKeyType::PostQuantum
            ? u"SOPS_AGE_KEY_FILE"_s
            : u"SOPS_AGE_SSH_PRIVATE_KEY_FILE"_s;
        const YamlValue document = YamlValue::mapping({{u"a"_s, u"b"_s}});
        const auto ours
            = encryptSops(document, {.recipients = {m_recipient}}, QDateTime::currentDateTimeUtc());
        QCOMPARE(shell(variable + u"=key sops decrypt"_s + yaml, ours.value()), "a: b\n");
        const QByteArray theirs
            = shell(u"sops encrypt --age \"$(cat key.pub)\""_s + yaml, "a: b\n");
        QVERIFY(decryptSops(theirs, {m_identity}) == document);
        QCOMPARE(sopsRecipients(theirs).value(), sopsRecipients(*ours).value());
    }

    void namesAPassphrase()
    {
        const QByteArray locked
            = shell(u"ssh-keygen -q -a 1 -t ed25519 -N castle -f locked && cat locked"_s);
        QVERIFY(AgeIdentity::parseFile(Secret(locked)).error().message.contains(u"passphrase"));
    }
};

QTEST_GUILESS_MAIN(TestKeyTypes)

} // namespace tst_keytypes

#include "tst_keytypes.moc"
