// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/document/castledocument.h"
#include "model/edit/discard.h"
#include "model/edit/gestures.h"
#include "tests/support/sample.h"

#include <QObject>
#include <QTest>

namespace tst_discard {

using namespace castello;
using namespace Qt::StringLiterals;

class TestDiscard : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void discardsOneEditAndKeepsTheOthers()
    {
        CastleDocument document = CastleDocument::fromText(test::sampleCastleText());
        const Castle deployed = *document.castle();
        QVERIFY(discardChoices(deployed, deployed).isEmpty());
        QVERIFY(document.set(u"groups.worker.count", u"5"));
        QVERIFY(document.set(u"apps", u"{a: {image: 'x:1'}, b: {image: 'x:1'}}"));
        const QList<DocumentChange> choices = discardChoices(*document.castle(), deployed);
        QCOMPARE(choices.size(), 3);
        QCOMPARE(choices.at(1).name, u"Discard the pending addition of a"_s);
        QVERIFY(document.change(choices.at(1)));
        QCOMPARE(document.castle()->apps.keys(), QStringList {u"b"_s});
        QCOMPARE(document.castle()->findGroup(u"worker")->count, 5);
    }

    void everyAdditionFromThePaletteCanBeDiscarded()
    {
        for (int kind = 0; kind < int(PaletteKind::Note); ++kind) {
            CastleDocument document = CastleDocument::fromText(test::sampleCastleText());
            const Castle deployed = *document.castle();
            const auto added = addFromPalette(deployed, PaletteKind(kind));
            QCOMPARE(obstacleToAdding(deployed, PaletteKind(kind)).isEmpty(), added.has_value());
            QVERIFY(!added || document.change(added->change));
            QVERIFY(kind < int(PaletteKind::Blog) || !hasErrors(document.diagnostics()));
            for (auto left = discardChoices(*document.castle(), deployed).size(); left > 0;
                --left) {
                QVERIFY(document.change(discardChoices(*document.castle(), deployed).last()));
            }
            QVERIFY2(document.castle() == deployed, document.text().constData());
        }
    }
};

QTEST_GUILESS_MAIN(TestDiscard)

} // namespace tst_discard

#include "tst_discard.moc"
