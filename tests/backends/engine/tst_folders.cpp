// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/core/folders.h"
#include "backends/engine/core/keystores.h"
#include "backends/engine/report/redaction.h"
#include "backends/opening/target.h"
#include "model/system/environment.h"
#include "tests/support/platform.h"

#include <QDir>
#include <QTest>

namespace tst_folders {

using namespace castello;
using namespace Qt::StringLiterals;

class TestFolders : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void castlesOfOneNameRehearseApart();
    void aKeyFileMayBeNamedFromTheHome();
    void oneVariableMovesAllFolders();
    void aReportHidesTheHomeInBothSpellings();
};

void TestFolders::castlesOfOneNameRehearseApart()
{
    Castle sample;
    sample.name = u"tazlab"_s;
    Castle mine = sample;
    mine.id = QUuid::createUuid();
    Castle yours = sample;
    yours.id = QUuid::createUuid();
    QVERIFY(rehearsalFolder(mine) != rehearsalFolder(sample));
    QVERIFY(rehearsalFolder(mine) != rehearsalFolder(yours));
    Castle renamed = sample;
    renamed.name = u"other"_s;
    QVERIFY(rehearsalFolder(renamed) != rehearsalFolder(sample));
    renamed.id = mine.id;
    QCOMPARE(rehearsalFolder(renamed), rehearsalFolder(mine)); // its secrets lie there
}

void TestFolders::aKeyFileMayBeNamedFromTheHome()
{
    const auto placeOf
        = [](const QString &name) { return openKeyStore(name, {}).value()->description(); };
    QVERIFY(placeOf(u"file:~/keys.age"_s).endsWith(QDir::homePath() + u"/keys.age"_s));
    QVERIFY(placeOf(u"file:/tmp/~/keys.age"_s).endsWith(u" /tmp/~/keys.age"_s));
}

void TestFolders::oneVariableMovesAllFolders()
{
    const QString home = QDir::temp().filePath(u"Nicolò 東京"_s);
    test::useCastelloHome(home);
    QCOMPARE(logFile(), home + u"/state/castello.log"_s);
    QCOMPARE(labFolder(), home + u"/state/lab"_s);
    QCOMPARE(imageFolder(), home + u"/cache/images"_s);
    QCOMPARE(userFolder(UserFolder::Config), home + u"/config"_s);
    test::useCastelloHome({});
#ifdef Q_OS_LINUX // where released versions have their files
    qputenv("XDG_CONFIG_HOME", "/a");
    qputenv("XDG_STATE_HOME", "/b");
    qputenv("XDG_CACHE_HOME", "/c");
    QCOMPARE(userFolder(UserFolder::Config), u"/a/castello"_s);
    QCOMPARE(labFolder(), u"/b/castello/lab"_s);
    QCOMPARE(imageFolder(), u"/c/castello/images"_s);
#endif
}

void TestFolders::aReportHidesTheHomeInBothSpellings()
{
    const QString text = QDir::homePath() + u" and "_s + QDir::toNativeSeparators(QDir::homePath());
    QCOMPARE(Redaction(Castle()).of(text).toString(), u"~ and ~"_s);
}

QTEST_GUILESS_MAIN(TestFolders)

} // namespace tst_folders

#include "tst_folders.moc"
