// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/document/castledocument.h"
#include "tests/support/files.h"
#include "tests/support/sample.h"

#include <QTemporaryDir>
#include <QTest>

namespace tst_patchfiles {

using namespace castello;
using namespace Qt::StringLiterals;

class TestPatchFiles : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void readsThemBesideTheCastle();
    void tellsWhatIsWrong_data();
    void tellsWhatIsWrong();
    void waitsForAFileName();
    void keepsThemAsFiles();

private:
    /// The sample with `patches: [yaml]` in the group of workers, as a file of the folder.
    CastleDocument castleWith(const QString &yaml);
    QTemporaryDir m_folder;
};

CastleDocument TestPatchFiles::castleWith(const QString &yaml)
{
    CastleDocument document
        = CastleDocument::fromText(test::sampleCastleText(), m_folder.filePath(u"x.castle.yaml"_s));
    const auto set = document.set(u"groups.worker.patches", yaml);
    Q_ASSERT(set.has_value());
    return document;
}

void TestPatchFiles::readsThemBesideTheCastle()
{
    QVERIFY(test::writeFile(m_folder.filePath(u"gpu.yaml"_s),
        "machine: {sysctls: {a: b}}\n---\napiVersion: v1alpha1\nkind: WatchdogTimerConfig\n"));
    const CastleDocument document = castleWith(u"['@gpu.yaml']"_s);
    QCOMPARE(document.diagnostics(), QList<Diagnostic>());
    const TalosPatch patch = document.castle()->groups.last().patches.first();
    QCOMPARE(patch.documents.size(), 2);
    QCOMPARE(patch.documents.first().find(u"machine", u"sysctls", u"a")->text(), u"b"_s);
}

void TestPatchFiles::tellsWhatIsWrong_data()
{
    QTest::addColumn<QByteArray>("text"); // null = there is no file
    QTest::addColumn<QString>("rule");
    QTest::newRow("no file") << QByteArray() << u"patch-file"_s;
    QTest::newRow("no YAML") << QByteArray("a: [") << u"patch-file"_s;
    QTest::newRow("a list") << QByteArray("- a") << u"patch-file"_s;
    QTest::newRow("a secret") << QByteArray("machine: {password: hunter2}") << u"secret-in-clear"_s;
}

void TestPatchFiles::tellsWhatIsWrong()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, rule);
    QFile::remove(m_folder.filePath(u"bad.yaml"_s));
    QVERIFY(text.isNull() || test::writeFile(m_folder.filePath(u"bad.yaml"_s), text));
    const CastleDocument document = castleWith(u"['@bad.yaml']"_s);
    QCOMPARE(document.diagnostics().size(), 1);
    const Diagnostic finding = document.diagnostics().first();
    QCOMPARE(finding.rule, rule);
    QCOMPARE(finding.subject, u"groups.worker.patches.0"_s);
    QVERIFY(finding.position.line > 1);
    QVERIFY(finding.summary.contains(u"bad.yaml"_s) && !finding.summary.contains(u"hunter2"_s));
}

void TestPatchFiles::waitsForAFileName()
{
    CastleDocument document = CastleDocument::fromText(test::sampleCastleText());
    QVERIFY(document.set(u"cluster.patches", u"['@gpu.yaml']"));
    QCOMPARE(document.diagnostics().first().rule, u"patch-file"_s);
}

/// An edit elsewhere does not put the file's content into the castle.
void TestPatchFiles::keepsThemAsFiles()
{
    QVERIFY(test::writeFile(m_folder.filePath(u"gpu.yaml"_s), "machine: {sysctls: {a: b}}\n"));
    CastleDocument document = castleWith(u"['@gpu.yaml']"_s);
    QVERIFY(document.set(u"groups.worker.count", u"4"));
    QVERIFY(document.text().contains("@gpu.yaml") && !document.text().contains("sysctls"));
}

QTEST_GUILESS_MAIN(TestPatchFiles)

} // namespace tst_patchfiles

#include "tst_patchfiles.moc"
