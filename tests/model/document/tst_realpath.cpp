// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// Paths of a castle that somebody else wrote.

#include "model/document/castledocument.h"
#include "model/document/realpath.h"
#include "tests/support/files.h"
#include "tests/support/platform.h"
#include "tests/support/sample.h"

#include <QDir>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

namespace tst_realpath {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

class TestRealPath : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        for (const QString &folder :
            {u"repo/.git"_s, u"repo/castle/sub"_s, u"repo2"_s, u"loose/castle"_s}) {
            QVERIFY(QDir(m_folder.path()).mkpath(folder));
        }
        for (const QString &file :
            {u"repo/patch.yaml"_s, u"repo2/patch.yaml"_s, u"loose/patch.yaml"_s}) {
            QVERIFY(writeFile(m_folder.filePath(file), "machine: {sysctls: {a: b}}"));
        }
        const QMap<QString, QString> links {{u"out"_s, u"../../repo2"_s},
            {u"dangling"_s, u"../../missing/file"_s},
            {u"in"_s, u"sub"_s},
            {u"loop"_s, u"loop"_s}};
        for (const auto &[name, target] : links.asKeyValueRange()) {
            QVERIFY(kIsWindows || QFile::link(target, m_folder.filePath(u"repo/castle/"_s + name)));
        }
    }

    void understandsWindowsPaths()
    {
        if (!kIsWindows) {
            QVERIFY(isInside(u"/a"_s, uR"(/a/..\b)"_s));
            return;
        }
        QVERIFY(isInside(u"C:/a"_s, uR"(c:\a\b)"_s));
        QVERIFY(!isInside(u"C:/a"_s, uR"(C:\a\..\b)"_s));
        QVERIFY(!isInside(u"C:/a"_s, u"D:/a/b"_s));
        QVERIFY(!isInside(u"//localhost/a"_s, u"/localhost/a/b"_s));
    }

    void followsLinks_data()
    {
        QTest::addColumn<bool>("isBelow");
        for (const char *path :
            {"castle", "castle/new/file", "castle/in/file", "castle/../patch.yaml"}) {
            QTest::newRow(path) << true;
        }
        for (const char *path : {"..",
                 "../repo2",
                 "castle/out/patch.yaml",
                 "castle/out/../file",
                 "castle/dangling",
                 "castle/loop",
                 "missing/../castle/out",
                 ".git/hooks/pre-push",
                 ".GIT/config",
                 ".git. /config",
                 "GIT~1/config",
                 ".git::$INDEX_ALLOCATION/config"}) {
            QTest::newRow(path) << false;
        }
    }

    void followsLinks()
    {
        QFETCH(const bool, isBelow);
        if (QString::fromUtf8(QTest::currentDataTag())
                .contains(QRegularExpression(u"/(in|out|dangling|loop)"_s))) {
            CASTELLO_SKIP_ON_WINDOWS("creating a symbolic link needs a privilege on Windows");
        }
        const QString repository = m_folder.filePath(u"repo"_s);
        QCOMPARE(
            isInside(repository, repository + u'/' + QString::fromUtf8(QTest::currentDataTag())),
            isBelow);
    }

    void validationKeepsFilesInTheRepository_data()
    {
        QTest::addColumn<QString>("folder");
        QTest::addColumn<QString>("path");
        QTest::addColumn<bool>("isValid");
        QTest::newRow("above the castle") << u"repo"_s << u"../patch.yaml"_s << true;
        QTest::newRow("above, without a repository") << u"loose"_s << u"../patch.yaml"_s << false;
        QTest::newRow("in another folder") << u"repo"_s << u"../../repo2/patch.yaml"_s << false;
        QTest::newRow("through a link") << u"repo"_s << u"out/patch.yaml"_s << false;
        QTest::newRow("absolute") << u"repo"_s << m_folder.filePath(u"repo2/patch.yaml"_s) << false;
    }

    void validationKeepsFilesInTheRepository()
    {
        QFETCH(const QString, folder);
        QFETCH(const QString, path);
        QFETCH(const bool, isValid);
        if (path.startsWith(u"out/")) {
            CASTELLO_SKIP_ON_WINDOWS("creating a symbolic link needs a privilege on Windows");
        }
        auto document = CastleDocument::fromText(
            sampleCastleText(), m_folder.filePath(folder + u"/castle/x.castle.yaml"_s));
        QVERIFY(document.set(u"cluster.patches", u"['@%1']"_s.arg(path)));
        QVERIFY(document.set(u"secrets.bundle", path));
        QStringList rules;
        std::ranges::transform(
            document.diagnostics(), std::back_inserter(rules), &Diagnostic::rule);
        QCOMPARE(rules.join(u' '), isValid ? QString() : u"patch-file bundle-file"_s);
    }

private:
    QTemporaryDir m_folder;
};

QTEST_GUILESS_MAIN(TestRealPath)

} // namespace tst_realpath

#include "tst_realpath.moc"
