// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/document/castledocument.h"
#include "tests/support/files.h"
#include "tests/support/places.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>

namespace tst_writingstyles {

using namespace castello;
using namespace Qt::StringLiterals;

/// Castles as different people write them survive being opened, edited and saved: a line changes
/// where its value does, and nothing else.
class TestWritingStyles : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void onlyTheValueChanges_data();
    void onlyTheValueChanges();
};

namespace {

QString stylesFolder()
{
    return test::sourcePath(u"tests/data/styles"_s);
}

int changedLines(const QByteArray &before, const QByteArray &after)
{
    const QList<QByteArray> old = before.split('\n');
    const QList<QByteArray> now = after.split('\n');
    int changed = int(std::abs(old.size() - now.size())) * 1000;
    for (qsizetype i = 0; i < std::min(old.size(), now.size()); ++i) {
        changed += old.at(i) == now.at(i) ? 0 : 1;
    }
    return changed;
}

} // namespace

void TestWritingStyles::onlyTheValueChanges_data()
{
    QTest::addColumn<QString>("file");
    const QStringList files = QDir(stylesFolder()).entryList({u"*.yaml"_s});
    QVERIFY(files.size() >= 20);
    for (const QString &file : files) {
        QTest::newRow(qPrintable(file)) << file;
    }
}

void TestWritingStyles::onlyTheValueChanges()
{
    QFETCH(QString, file);
    const QByteArray text = test::contentOf(stylesFolder() + u'/' + file);
    QTemporaryDir folder;
    const QString path = folder.filePath(file);
    QVERIFY(test::writeFile(path, text));
    auto document = CastleDocument::open(path);
    QVERIFY(document);
    QVERIFY2(document->castle(),
        qPrintable(document->diagnostics().isEmpty() ? QString()
                                                     : document->diagnostics().first().summary));
    QCOMPARE(document->castle()->groups.size(), 2);
    QList<DocumentEdit> edits;
    for (const auto &[key, value] : {std::pair(u"groups.worker.count"_s, u"4"_s),
             std::pair(u"groups.worker.memory"_s, u"12GiB"_s),
             std::pair(u"versions.kubernetes"_s, u"v1.36.3"_s)}) {
        const QByteArray before = document->text();
        const auto edit = document->set(key, value);
        QVERIFY2(edit, qPrintable(edit ? QString() : edit.error().message));
        QCOMPARE(changedLines(before, document->text()), 1);
        edits.append(*edit);
    }
    const Castle &castle = *document->castle();
    QCOMPARE(castle.findGroup(u"worker")->count, 4);
    QCOMPARE(castle.findGroup(u"worker")->memory, Mebibytes::fromGibibytes(12));
    QCOMPARE(castle.versions.kubernetes, u"v1.36.3"_s);
    QVERIFY(document->save(path));
    QCOMPARE(test::contentOf(path), document->text());
    while (!edits.isEmpty()) {
        QVERIFY(document->apply(edits.takeLast().inverted()));
    }
    QVERIFY(document->save(path));
    QCOMPARE(test::contentOf(path), text);
}

QTEST_GUILESS_MAIN(TestWritingStyles)

} // namespace tst_writingstyles

#include "tst_writingstyles.moc"
