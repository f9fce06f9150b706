// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/shellword.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace tst_shellword {

using namespace castello;

class TestShellWord : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void quotesForBothWindowsShells()
    {
        QCOMPARE(windowsShellWord(u"C:\\lab\\a.yaml"_s), u"C:\\lab\\a.yaml"_s);
        QCOMPARE(windowsShellWord(u"C:\\D'Alò Rossi\\"_s), u"\"C:\\D'Alò Rossi\\\\\""_s);
        QCOMPARE(windowsShellWord({}), u"\"\""_s);
        QCOMPARE(windowsShellWord(u"@a"_s), u"\"@a\""_s);
        QCOMPARE(windowsShellWord(u"a,b"_s), u"\"a,b\""_s);
    }

    void noTextBecomesACommand()
    {
        QCOMPARE(windowsShellWord(u"a\" & calc\r\nb"_s), u"\"a\"\" & calc b\""_s);
        QCOMPARE(windowsShellWord(u"$(calc)`”"_s), u"\"`$(calc)```”\""_s);
        QCOMPARE(windowsShellWord(u"%PATH%"_s), u"\"%$()PATH%$()\""_s);
        QCOMPARE(shellWord(u"a';\nb"_s), u"'a'\\''; b'"_s);
    }
};

QTEST_GUILESS_MAIN(TestShellWord)

} // namespace tst_shellword

#include "tst_shellword.moc"
