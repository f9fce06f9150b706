// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/core/keystores.h"
#include "backends/opening/target.h"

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

QTEST_GUILESS_MAIN(TestFolders)

} // namespace tst_folders

#include "tst_folders.moc"
