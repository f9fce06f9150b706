// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/text/suggestions.h"

#include <QTest>

namespace tst_suggestions {

using namespace castello;
using namespace Qt::StringLiterals;

class TestSuggestions : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aPlaceIsSpelledAsTheCommandLineReadsIt()
    {
        QCOMPARE(providerArgument(false, {}), QString());
        QCOMPARE(providerArgument(true, {}), u"lab"_s);
        QCOMPARE(providerArgument(false, u"sky"_s), u"sky"_s);
        QCOMPARE(providerArgument(true, u"sky"_s), u"lab/sky"_s);
    }

    void everyCommandInATextGetsThePlace()
    {
        const QString text
            = u"“castello backups FILE” lists, “castello restore FILE a/b c” takes one"_s;
        QCOMPARE(suggestedAt({}, text), text);
        const QString placed = suggestedAt(u"lab"_s, text);
        QCOMPARE(placed,
            u"“castello backups FILE --provider lab” lists, “castello restore FILE --provider lab a/b c” takes one"_s);
        QCOMPARE(suggestedAt(u"lab"_s, placed), placed);
    }

    void aCommandWithoutThatOptionStays()
    {
        const QString text
            = u"“castello new FILE --from THIS”, “castello identity cluster FILE”, “castello port FILE --to sky”"_s;
        QCOMPARE(suggestedAt(u"lab"_s, text), text);
    }
};

QTEST_GUILESS_MAIN(TestSuggestions)

} // namespace tst_suggestions

#include "tst_suggestions.moc"
