// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/core/generatedfolder.h"
#include "backends/secrets/sops/sops.h"
#include "tests/support/files.h"

#include <QCryptographicHash>
#include <QTemporaryDir>
#include <QTest>

namespace tst_generatedfolder {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

class TestGeneratedFolder : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_encryption = {{m_operator.recipient()}, {m_operator}, QDateTime::currentDateTimeUtc()};
    }

    void leavesAloneWhatAPersonChanged();
    void leavesAloneWhatItDidNotWrite();
    void namesWhatIsGone();
    void leavesAloneWhatAPersonEmptied();
    void keepsCastlesApart();
    void encryptsAnewForOtherOperators();
    void goesOnAfterAnInterruption();
    void knowsWhatGitOnWindowsCheckedOut();
    void keepsToItsFolder();

private:
    [[nodiscard]] QString path(const QString &relative) const
    {
        return m_folder->filePath(relative);
    }
    [[nodiscard]] QByteArray at(const QString &relative) const { return contentOf(path(relative)); }
    [[nodiscard]] FolderFindings update(
        const QList<GeneratedFile> &files, const QUuid &castle = kCastle) const
    {
        return updateGeneratedFolder(m_folder->path(), castle, files, m_encryption).value();
    }

    static constexpr QUuid kCastle {1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0};
    static constexpr QUuid kOther {2, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0};
    const QString m_list = u".castello/00000001-0000-0000-0000-000000000000.sha256"_s;
    std::unique_ptr<QTemporaryDir> m_folder;
    AgeIdentity m_operator = AgeIdentity::create().value();
    FileEncryption m_encryption;
};

namespace {

QList<GeneratedFile> version(const QByteArray &number)
{
    return {{u"a/plain.yaml"_s, "plain: " + number + '\n'},
        {u"a/edited.yaml"_s, "edited: " + number + '\n'},
        {u"a/secret.yaml"_s, "secret: " + number + '\n', Sensitivity::Secret}};
}

} // namespace

void TestGeneratedFolder::leavesAloneWhatAPersonChanged()
{
    QCOMPARE(update(version("1")), FolderFindings());
    const QByteArray encrypted = at(u"a/secret.sops.yaml"_s);
    QVERIFY(encrypted.contains("secret: ENC["));

    QVERIFY(writeFile(path(u"a/edited.yaml"_s), "edited: by hand\n"));
    for (const QByteArray number : {"2", "3"}) {
        QCOMPARE(update(version(number)), (FolderFindings {{u"a/edited.yaml"_s}, {}}));
        QCOMPARE(at(u"a/edited.yaml"_s), "edited: by hand\n");
        QCOMPARE(at(u"a/plain.yaml"_s), "plain: " + number + '\n');
        QVERIFY(at(u"a/secret.sops.yaml"_s) != encrypted);
    }

    QVERIFY(QFile::remove(path(u"a/edited.yaml"_s)));
    QCOMPARE(update(version("4")), FolderFindings());
    QCOMPARE(at(u"a/edited.yaml"_s), "edited: 4\n");
}

void TestGeneratedFolder::leavesAloneWhatItDidNotWrite()
{
    const QByteArray image = "an image";
    const QByteArray sums = QCryptographicHash::hash(image, QCryptographicHash::Sha256).toHex()
        + "  image.iso\n"; // of somebody else, in the form of ours
    QVERIFY(writeFile(path(u"image.iso"_s), image) && writeFile(path(u"SHA256SUMS"_s), sums));
    QVERIFY(writeFile(path(u"mine.yaml"_s), "mine: 1\n"));
    QCOMPARE(update({{u"image.iso"_s, "b: 1\n"}, {u"mine.yaml"_s, "b: 1\n"}}),
        (FolderFindings {{u"image.iso"_s, u"mine.yaml"_s}, {}}));
    QCOMPARE(at(u"image.iso"_s), image);
    QCOMPARE(at(u"SHA256SUMS"_s), sums);
    QCOMPARE(at(u"mine.yaml"_s), "mine: 1\n");
}

void TestGeneratedFolder::namesWhatIsGone()
{
    const GeneratedFile stays {u"stays.yaml"_s, "a: 1\n"};
    QCOMPARE(update({stays, {u"old/gone.yaml"_s, "a: 1\n"}, {u"edited.yaml"_s, "a: 1\n"}}),
        FolderFindings());
    QVERIFY(writeFile(path(u"edited.yaml"_s), "a: 2\n")); // and so a person's
    for (int again = 0; again < 2; ++again) {
        QCOMPARE(update({stays}), (FolderFindings {{}, {u"old/gone.yaml"_s}}));
        QVERIFY(QFile::exists(path(u"old/gone.yaml"_s)));
    }
    QVERIFY(QFile::remove(path(u"old/gone.yaml"_s)));
    QCOMPARE(update({stays}), FolderFindings());
}

void TestGeneratedFolder::leavesAloneWhatAPersonEmptied()
{
    QCOMPARE(update(version("1")), FolderFindings());
    QVERIFY(writeFile(path(u"a/plain.yaml"_s), {}) && writeFile(path(u"a/secret.sops.yaml"_s), {}));
    QCOMPARE(
        update(version("1")), (FolderFindings {{u"a/plain.yaml"_s, u"a/secret.sops.yaml"_s}, {}}));
    QCOMPARE(at(u"a/plain.yaml"_s), QByteArray());
}

void TestGeneratedFolder::encryptsAnewForOtherOperators()
{
    QCOMPARE(update(version("1")), FolderFindings());
    const AgeIdentity colleague = AgeIdentity::create().value();
    m_encryption.recipients = {colleague.recipient()};
    m_encryption.identities = {colleague};
    const QByteArray before = at(u"a/secret.sops.yaml"_s);
    QCOMPARE(update(version("1")), FolderFindings());
    QVERIFY(at(u"a/secret.sops.yaml"_s) != before);
    QCOMPARE(decryptSops(at(u"a/secret.sops.yaml"_s), {colleague}).value(),
        YamlValue::mapping({{u"secret"_s, 1}}));

    QVERIFY(QFile::remove(path(m_list))); // whose it is, nobody knows then
    m_encryption.identities = {m_operator};
    QCOMPARE(update(version("1")), (FolderFindings {{u"a/secret.sops.yaml"_s}, {}}));
}

void TestGeneratedFolder::keepsCastlesApart()
{
    const GeneratedFile shared {u"shared.yaml"_s, "a: 1\n"};
    QCOMPARE(update({shared, {u"one.yaml"_s, "a: 1\n"}, {u"name.yaml"_s, "one: 1\n"}}),
        FolderFindings());
    QCOMPARE(update({shared, {u"other.yaml"_s, "a: 1\n"}, {u"name.yaml"_s, "other: 1\n"}}, kOther),
        (FolderFindings {{u"name.yaml"_s}, {}}));
    QCOMPARE(at(u"name.yaml"_s), "one: 1\n");
    QCOMPARE(at(u"one.yaml"_s), "a: 1\n");
    QCOMPARE(update({}, kOther), (FolderFindings {{}, {u"other.yaml"_s}})); // the rest is used
}

/// Some files are new then and some old, and none of them is a person's.
void TestGeneratedFolder::goesOnAfterAnInterruption()
{
    QCOMPARE(update(version("1")), FolderFindings());
    QVERIFY(writeFile(path(u"b"_s), "in the way\n"));
    const QList<GeneratedFile> last {{u"b/last.yaml"_s, "a: 1\n"}};
    QVERIFY(!updateGeneratedFolder(m_folder->path(), kCastle, version("2") + last, m_encryption));
    QCOMPARE(at(u"a/plain.yaml"_s), "plain: 2\n");
    QVERIFY(writeFile(path(u"a/edited.yaml"_s), "edited: 1\n")); // had it ended earlier
    QCOMPARE(update(version("3")), FolderFindings());
    QCOMPARE(at(u"a/edited.yaml"_s), "edited: 3\n");

    const QByteArray list = at(m_list);
    QCOMPARE(list.count('\n'), 3);
    QCOMPARE(update(version("3")), FolderFindings());
    QCOMPARE(at(m_list), list);
}

void TestGeneratedFolder::knowsWhatGitOnWindowsCheckedOut()
{
    QCOMPARE(update(version("1")), FolderFindings());
    for (const QByteArray number : {"1", "2"}) {
        for (const QString &file : {m_list, u"a/plain.yaml"_s, u"a/secret.sops.yaml"_s}) {
            QVERIFY(writeFile(path(file), at(file).replace("\n", "\r\n")));
        }
        QCOMPARE(update(version(number)), FolderFindings());
    }
    QCOMPARE(at(u"a/plain.yaml"_s), "plain: 2\n");
}

void TestGeneratedFolder::keepsToItsFolder()
{
    const QTemporaryDir outside;
    const QString mine = outside.filePath(u"mine"_s);
    QVERIFY(writeFile(mine, "mine") && QDir().mkpath(path(u".castello"_s)));
    const QByteArray sum = QCryptographicHash::hash("mine", QCryptographicHash::Sha256).toHex();
    const QByteArray way = QDir(m_folder->path()).relativeFilePath(mine).toUtf8();
    QVERIFY(writeFile(path(m_list),
        sum + "  " + way + '\n' + sum + "  a/../" + way + '\n' + sum + "  " + mine.toUtf8()
            + "\nnonsense\n"));
    QCOMPARE(update({}), FolderFindings());
}

QTEST_GUILESS_MAIN(TestGeneratedFolder)

} // namespace tst_generatedfolder

#include "tst_generatedfolder.moc"
