// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/widgets/sentence.h"

#include <QTest>

namespace tst_sentence {

using namespace castello;
using namespace Qt::StringLiterals;

class TestSentence : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void capitalisesWordsButNoNames()
    {
        Castle castle;
        castle.apps[u"wiki"_s] = {};
        QCOMPARE(asSentence(u"waiting for wiki"_s, castle), u"Waiting for wiki"_s);
        QCOMPARE(asSentence(u"l'aggiornamento"_s, castle), u"L'aggiornamento"_s);
        for (const QString &text : {u"wiki is down"_s,
                 u"etcd is down"_s,
                 u"worker-1 is down"_s,
                 u"web/data: 29%"_s,
                 QString()}) {
            QCOMPARE(asSentence(text, castle), text);
        }
    }
};

QTEST_GUILESS_MAIN(TestSentence)

} // namespace tst_sentence

#include "tst_sentence.moc"
