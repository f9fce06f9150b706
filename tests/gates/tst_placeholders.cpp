// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/support/places.h"

#include <QFile>
#include <QRegularExpression>
#include <QTest>
#include <QXmlStreamReader>

namespace tst_placeholders {

using namespace Qt::StringLiterals;

namespace {

/// `%1`, `%2` and so on, each once, and `&` for a mnemonic.
QStringList marksOf(const QString &text)
{
    static const QRegularExpression mark(uR"(%L?([1-9])|(&)\w)"_s);
    QStringList marks;
    for (const auto &match : mark.globalMatch(text)) {
        marks << match.captured(1) + match.captured(2);
    }
    marks.sort();
    marks.removeDuplicates();
    return marks;
}

} // namespace

/// Finds, too, translations that have slipped to a neighbour's text.
class TestPlaceholders : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void theItalianHasThoseOfItsSource()
    {
        QFile file(castello::test::sourcePath(u"translations/castello_it.ts"_s));
        QVERIFY(file.open(QIODevice::ReadOnly));
        QXmlStreamReader reader(&file);
        QString source;
        QStringList wrong;
        while (!reader.atEnd()) {
            if (reader.readNext() != QXmlStreamReader::StartElement) {
                continue;
            }
            if (reader.name() == u"source") {
                source = reader.readElementText();
            } else if (reader.name() == u"translation"
                && marksOf(reader.readElementText(QXmlStreamReader::IncludeChildElements))
                    != marksOf(source)) {
                wrong << source;
            }
        }
        QVERIFY(!reader.hasError() && !source.isEmpty());
        QCOMPARE(wrong, QStringList());
    }
};

QTEST_GUILESS_MAIN(TestPlaceholders)

} // namespace tst_placeholders

#include "tst_placeholders.moc"
