// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/text/worddiff.h"

#include <QObject>
#include <QTest>

namespace tst_worddiff {

using namespace castello;
using namespace Qt::StringLiterals;

QString marked(QString line, const QList<WordRange> &ranges)
{
    for (auto range = ranges.crbegin(); range != ranges.crend(); ++range) {
        line.insert(range->end, u'>').insert(range->start, u'<');
    }
    return line;
}

class TestWordDiff : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void marksChangedWords_data()
    {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("after");
        QTest::newRow("version") << u"image: a/b:<v1.13.9>"_s << u"image: a/b:<v1.14.0>"_s;
        QTest::newRow("addition") << u"[a]"_s << u"[a<, b>]"_s;
        QTest::newRow("beyond ASCII") << u"🏰 <città> x"_s << u"🏰 <però> x"_s;
        QTest::newRow("empty") << QString() << u"<a b>"_s;
    }

    void marksChangedWords()
    {
        QFETCH(const QString, before);
        QFETCH(const QString, after);
        const auto plain = [](QString line) { return line.remove(u'<').remove(u'>'); };
        const WordDifference found = diffWords(plain(before), plain(after));
        QCOMPARE(marked(plain(before), found.removed), before);
        QCOMPARE(marked(plain(after), found.added), after);
    }
};

QTEST_GUILESS_MAIN(TestWordDiff)

} // namespace tst_worddiff

#include "tst_worddiff.moc"
