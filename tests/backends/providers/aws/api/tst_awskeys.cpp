// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/api/keyprocess.h"
#include "backends/providers/aws/api/keysource.h"
#include "backends/providers/credentials.h"
#include "tests/support/await.h"
#include "tests/support/files.h"
#include "tests/support/memorykeystore.h"
#include "tests/support/platform.h"
#include "tests/support/says.h"

#include <QTemporaryDir>
#include <QTest>
#include <QTimeZone>

namespace tst_awskeys {

using namespace castello;
using namespace castello::aws;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

const QByteArray kId = "AKIAFALSEEXAMPLE0000";
/// Prints keys whose secret is the shell's `$secret`.
const QByteArray kPrintKeys = R"(printf '{"Version": 1, "AccessKeyId": "AKIAFALSEEXAMPLE0000",
    "SecretAccessKey": "%s", "SessionToken": "t", "Expiration": "2026-08-12T12:00:00+02:00"}' "$secret")";

QByteArray section(const QByteArray &head, const QByteArray &secret)
{
    return '[' + head + "]\naws_access_key_id = " + kId + "\naws_secret_access_key = " + secret
        + '\n';
}

/// Somebody's home and environment; the only programs are those of the test.
struct Desk
{
    Desk()
    {
        QDir(home.path()).mkdir(u".aws"_s);
        environment.insert(u"HOME"_s, home.path());
        environment.insert(u"PATH"_s, home.path());
    }

    void write(const char *name, const QByteArray &content) const
    {
        QVERIFY(writeFile(home.filePath(QString::fromLatin1(name)), content));
    }

    void program(const char *name, const QByteArray &script) const
    {
        write(name, "#!/bin/sh\n" + script + '\n');
        QFile::setPermissions(
            home.filePath(QString::fromLatin1(name)), QFile::ReadOwner | QFile::ExeOwner);
    }

    [[nodiscard]] Result<AccessKeys> keys(const QString &credentials = {}) const
    {
        return await(keysNamed(credentials, store, environment)({}));
    }

    /// The false secret, or the error.
    [[nodiscard]] QString secret(const QString &credentials = {}) const
    {
        const auto found = keys(credentials);
        return found ? QString::fromUtf8(found->secret.reveal()) : found.error().toString();
    }

    QTemporaryDir home;
    QProcessEnvironment environment;
    std::shared_ptr<MemoryKeyStore> store = std::make_shared<MemoryKeyStore>();
};

} // namespace

class TestAwsKeys : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void placesAreAskedInTheSdksOrder()
    {
        Desk desk;
        QCOMPARE(codeOf(desk.keys()), ErrorCode::NotFound);
        desk.write(".aws/config", section("default", "config") + section("profile work", "work"));
        QCOMPARE(desk.secret(), u"config"_s);
        desk.write(".aws/credentials", section("default", "credentials"));
        QCOMPARE(desk.secret(), u"credentials"_s);
        desk.write("other", section("default", "other"));
        desk.environment.insert(u"AWS_SHARED_CREDENTIALS_FILE"_s, u"~/other"_s);
        QCOMPARE(desk.secret(), u"other"_s);
        desk.environment.insert(u"AWS_PROFILE"_s, u"work"_s);
        QCOMPARE(desk.secret(), u"work"_s);
        desk.environment.insert(u"AWS_ACCESS_KEY_ID"_s, QString::fromLatin1(kId));
        QCOMPARE(codeOf(desk.keys()), ErrorCode::InvalidInput);
        desk.environment.insert(u"AWS_SECRET_ACCESS_KEY"_s, u"environment"_s);
        QCOMPARE(desk.secret(), u"environment"_s);
        QCOMPARE(desk.secret(u"profile:work"_s), u"work"_s);
        QCOMPARE(codeOf(desk.keys(u"profile:none"_s)), ErrorCode::NotFound);
        QCOMPARE(codeOf(desk.keys(u"entry"_s)), ErrorCode::NotFound);
    }

    void profilesAreReadAsBotocoreDoes_data()
    {
        QTest::addColumn<QByteArray>("credentials");
        QTest::addColumn<QByteArray>("config");
        QTest::addColumn<Profile>("profile");
        const Profile keys = AccessKeys {kId, Secret("s=1")};
        const Profile cli = NeedsAwsCli {};
        const QByteArray process = "[profile a b]\n[profile 'a b']\ncredential_process = x 'y z'\n";
        QTest::newRow("comments, capitals, colons, CRLF")
            << "\xef\xbb\xbf[a b]\r\n# x\r\n  AWS_Access_Key_Id: " + kId
                + "\r\n; y\r\n  aws_secret_access_key=s=1"
            << QByteArray() << keys;
        QTest::newRow("nested settings are not the profile's")
            << section("a b", "s=1") + "s3 =\n  aws_session_token = no\n"
            << QByteArray() << keys;
        QTest::newRow("keys come from one file")
            << section("a b", "s=1") << "[profile \"a b\"]\naws_session_token = no"_ba << keys;
        QTest::newRow("keys beat a process") << section("a b", "s=1") << process << keys;
        QTest::newRow("a process")
            << QByteArray() << process << Profile(KeyCommand {{u"x"_s, u"y z"_s}});
        QTest::newRow("a role beats keys")
            << section("a b", "s") << "[profile 'a b']\nrole_arn=r"_ba << cli;
        QTest::newRow("single sign-on")
            << QByteArray() << "[profile 'a b']\nsso_session=f\n" + section("a b", "s")
            << Profile(NeedsAwsCli {NeedsAwsCli::Login::SingleSignOn});
    }

    void profilesAreReadAsBotocoreDoes()
    {
        QFETCH(const QByteArray, credentials);
        QFETCH(const QByteArray, config);
        QFETCH(const Profile, profile);
        QVERIFY(findProfile({Secret(credentials), Secret(config)}, u"a b"_s) == profile);
    }

    void brokenProfilesAreNamedAndNotQuoted()
    {
        for (const char *line : {"credential_process = x 'hidden", "aws_access_key_id = hidden"}) {
            const auto profile = findProfile({Secret("[p]\n"_ba + line), {}}, u"p"_s);
            QCOMPARE(codeOf(profile), ErrorCode::InvalidInput);
            QVERIFY(!profile.error().toString().contains(u"hidden"));
        }
    }

    void theKeyStoreGivesOnlyWhatIsForAws()
    {
        Desk desk;
        desk.store->entries = {{u"aws"_s, Secret(kId + ":s:t\n")},
            {u"token"_s, Secret("user@realm!id=hidden:1")},
            {u"bound"_s, Secret(kId + ":s\nfor 127.0.0.1:8006")}};
        QVERIFY(desk.keys(u"aws"_s) == (AccessKeys {kId, Secret("s"), Secret("t")}));
        QCOMPARE(codeOf(desk.keys(u"token"_s)), ErrorCode::InvalidInput);
        QVERIFY(!desk.secret(u"token"_s).contains(u"hidden"));
        QCOMPARE(codeOf(desk.keys(u"bound"_s)), ErrorCode::Conflict);

        QVERIFY(await(allowServer(desk.store, u"aws"_s, keysServer())));
        QCOMPARE(desk.secret(u"aws"_s), u"s"_s);
        QCOMPARE(codeOf(await(findLogin(desk.store, u"aws"_s, QUrl(u"https://127.0.0.1"_s)))),
            ErrorCode::Conflict);
    }

    void aProcessRunsWithoutAShellAndWithoutOurSecrets()
    {
        CASTELLO_SKIP_ON_WINDOWS("the helper is a POSIX shell script");
        Desk desk;
        desk.environment.insert(u"CASTELLO_SECRET_X"_s, u"hidden"_s);
        desk.program("a helper", "secret=$#,$1,$2,$CASTELLO_SECRET_X\n" + kPrintKeys);
        desk.write(".aws/config", "[default]\ncredential_process = a\\ helper $HOME;x \"*\"");
        QCOMPARE(desk.secret(), u"2,$HOME;x,*,"_s);
        QCOMPARE(desk.keys()->expiry, QDateTime(QDate(2026, 8, 12), QTime(10, 0), QTimeZone::UTC));
    }

    void otherProfilesGoThroughTheCliWhichAsksNoMetadata()
    {
        CASTELLO_SKIP_ON_WINDOWS("the helper is a POSIX shell script");
        Desk desk;
        desk.environment.insert(u"AWS_CONTAINER_CREDENTIALS_RELATIVE_URI"_s, u"/x"_s);
        desk.write(".aws/config", "[profile firm]\nsso_session = firm");
        CASTELLO_SAYS(desk.secret(u"profile:firm"_s), u"install version 2 of the AWS CLI");
        desk.program("aws",
            "secret=$1,$2,$3,$AWS_EC2_METADATA_DISABLED,$AWS_CONTAINER_CREDENTIALS_RELATIVE_URI\n"
                + kPrintKeys);
        QCOMPARE(
            desk.secret(u"profile:firm"_s), u"configure,export-credentials,--profile=firm,true,"_s);
        QVERIFY(QFile::remove(desk.home.filePath(u"aws"_s)));
        desk.program("aws", "exit 255");
        CASTELLO_SAYS(desk.secret(u"profile:firm"_s), u"aws sso login --profile firm");
    }

    void theAdviceFitsTheProfile()
    {
        CASTELLO_SKIP_ON_WINDOWS("the helper is a POSIX shell script");
        Desk desk;
        desk.write(".aws/config",
            "[profile web]\nlogin_session = me\n[profile code]\nrole_arn = r\nmfa_serial = m\n"
            "[profile role]\nrole_arn = r");
        desk.program("aws",
            "echo 'An error occurred (AccessDenied) when calling the AssumeRole operation: hidden' "
            ">&2; exit 255");
        CASTELLO_SAYS(desk.secret(u"profile:web"_s), u"aws login --profile web");
        CASTELLO_SAYS(desk.secret(u"profile:code"_s), u"needs an MFA code");
        const QString error = desk.secret(u"profile:role"_s);
        CASTELLO_SAYS(error, u"AssumeRole: AccessDenied");
        QVERIFY2(!error.contains(u"sso") && !error.contains(u"hidden"), qPrintable(error));
    }

    void theDefaultProfileIsThatOfTheAwsCli()
    {
        Desk desk;
        desk.write(
            ".aws/credentials", section("default", "0") + section("a", "1") + section("b", "2"));
        desk.environment.insert(u"AWS_DEFAULT_PROFILE"_s, u"a"_s);
        QCOMPARE(desk.secret({}), u"1"_s);
        desk.environment.insert(u"AWS_PROFILE"_s, u"b"_s);
        QCOMPARE(desk.secret({}), u"2"_s);
    }

    void aProcessThatFailsIsNotQuoted_data()
    {
        QTest::addColumn<QByteArray>("script");
        QTest::addColumn<ErrorCode>("code");
        QTest::newRow("fails") << "secret=hidden; echo hidden >&2\n" + kPrintKeys + "; exit 1"
                               << ErrorCode::PermissionDenied;
        QTest::newRow("crashes") << "kill -9 $$"_ba << ErrorCode::PermissionDenied;
        QTest::newRow("prints no JSON") << "echo hidden"_ba << ErrorCode::InvalidInput;
        QTest::newRow("asks") << "read answer; echo hidden"_ba << ErrorCode::InvalidInput;
        QTest::newRow("another version")
            << "secret=hidden\n" + QByteArray(kPrintKeys).replace(": 1", ": 2")
            << ErrorCode::InvalidInput;
        QTest::newRow("prints without end")
            << "while :; do printf %9999s hidden; done"_ba << ErrorCode::InvalidInput;
    }

    void aProcessThatFailsIsNotQuoted()
    {
        CASTELLO_SKIP_ON_WINDOWS("the helper is a POSIX shell script");
        QFETCH(const QByteArray, script);
        const Desk desk;
        desk.program("helper", script);
        const auto keys = await(runKeyCommand({{u"helper"_s}}, desk.environment, 60s, {}));
        QVERIFY(!keys);
        QTEST(keys.error().code, "code");
        QVERIFY(!keys.error().toString().contains(u"hidden"));
    }

    void aProcessThatHangsIsEnded()
    {
        CASTELLO_SKIP_ON_WINDOWS("the helper is a POSIX shell script");
        const Desk desk;
        desk.program("helper", "kill -STOP $$");
        const KeyCommand command {{u"helper"_s}};
        QCOMPARE(
            codeOf(await(runKeyCommand(command, desk.environment, 20ms, {}))), ErrorCode::Timeout);
        std::stop_source stop;
        auto running = runKeyCommand(command, desk.environment, 1h, stop.get_token());
        stop.request_stop();
        QCOMPARE(codeOf(await(std::move(running))), ErrorCode::Cancelled);
    }
};

QTEST_GUILESS_MAIN(TestAwsKeys)

} // namespace tst_awskeys

#include "tst_awskeys.moc"
