// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/document/yamlblock.h"
#include "tests/support/sample.h"

#include <QObject>
#include <QTest>

namespace tst_yamlblock {

using namespace castello;
using namespace Qt::StringLiterals;

const QString kValues = u"charts.db.values"_s;

CastleDocument withChart()
{
    return CastleDocument::fromText(test::sampleCastleText()
        + "charts:\n  db:\n    repository: https://charts.example.org\n    version: 1.0.0\n"
          "    values:\n      size: 1 # stays\n      list:\n        - a\n      old: true\n");
}

class TestYamlBlock : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void writesOnlyTheKeysThatDiffer()
    {
        CastleDocument document = withChart();
        QVERIFY(editYamlBlock(document, kValues, yamlBlockText(document, kValues))
                .change.edits.isEmpty());
        const QString text = u"size: 1\nlist:\n  - b\nexample.org/note: |\n  one\n  two\n"_s;
        const YamlBlockEdit edit = editYamlBlock(document, kValues, text);
        QVERIFY2(edit.findings.isEmpty(), qPrintable(edit.findings.value(0).summary));
        QVERIFY(document.change(edit.change));
        QCOMPARE(yamlBlockText(document, kValues), text);
        QVERIFY(document.text().contains("size: 1 # stays"));
        QVERIFY(document.change(editYamlBlock(document, kValues, {}).change));
        QVERIFY(document.castle()->charts.first().values.isNull());
    }

    void takesTalosDocumentsAsPublished()
    {
        CastleDocument document = withChart();
        const QString path = yamlBlockPath(u"groups.worker.machines.worker-2"_s);
        const YamlBlockEdit edit = editYamlBlock(document,
            path,
            u"machine: {sysctls: {a.b: '1'}}\r\n---\r\nmachine: {sysctls: {c.d: '2'}}\r\n"_s);
        QVERIFY(!hasErrors(edit.findings) && document.change(edit.change));
        QCOMPARE(document.castle()->findGroup(u"worker")->overrides[2].patches.size(), 2);
    }

    void errorsHaveTheLineInTheEditor_data()
    {
        QTest::addColumn<QString>("path");
        QTest::addColumn<QString>("text");
        QTest::newRow("syntax") << kValues << u"a: 1\nb: 2\na: 3\n"_s;
        QTest::newRow("two documents") << kValues << u"a: 1\n---\nb: 2\n"_s;
        QTest::newRow("no patch") << u"cluster.patches"_s
                                  << u"- machine:\n    sysctls: {}\n- 7\n"_s;
    }

    void errorsHaveTheLineInTheEditor()
    {
        QFETCH(const QString, path);
        QFETCH(const QString, text);
        const YamlBlockEdit edit = editYamlBlock(withChart(), path, text);
        QVERIFY(hasErrors(edit.findings));
        QVERIFY2(
            edit.findings.first().position.line == 3, qPrintable(edit.findings.first().subject));
    }
};

QTEST_GUILESS_MAIN(TestYamlBlock)

} // namespace tst_yamlblock

#include "tst_yamlblock.moc"
