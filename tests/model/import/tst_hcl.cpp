// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/hcl/hclevaluation.h"
#include "model/yaml/yamljson.h"
#include "tests/support/files.h"
#include "tests/support/says.h"
#include "tests/support/sourcetree.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

namespace tst_hcl {

using namespace castello;
using namespace Qt::StringLiterals;

namespace {

HclValue valueOf(const QString &expression)
{
    const auto file = readHcl(u"a = "_s + expression + u'\n');
    if (!file) {
        return HclValue(file.error().message);
    }
    HclBudget budget {100'000};
    const auto nothing = [](const auto &) { return HclValue::unknown(u"nobody says"_s); };
    return evaluateHcl(file->attributes.first().expression, {u"a.tf"_s, &budget, nothing, nothing});
}

} // namespace

class TestHcl : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void evaluatesAsOpenTofu_data()
    {
        QTest::addColumn<QJsonArray>("recorded");
        const QByteArray text
            = test::contentOf(test::sourcePath(u"tests/data/import/expressions.json"_s));
        for (const QJsonValue row : QJsonDocument::fromJson(text).array()) {
            QTest::newRow(qPrintable(row[0].toString().simplified())) << row.toArray();
        }
    }

    void evaluatesAsOpenTofu()
    {
        QFETCH(QJsonArray, recorded);
        const HclValue value = valueOf(recorded.first().toString());
        if (recorded.size() == 1) {
            QCOMPARE(value.kind(), HclValue::Kind::Wrong);
        } else {
            QCOMPARE(toJson(value.toYaml()), recorded.last());
        }
    }

    void whatIsUnknownSaysWhyAndWhere()
    {
        QCOMPARE(valueOf(u"[\n1,\nupper(var.x)][1]"_s).why(), u"nobody says (a.tf:3)"_s);
        QCOMPARE(valueOf(u"try(var.x, 1)"_s).kind(), HclValue::Kind::Unknown);
        CASTELLO_SAYS(valueOf(u"bcrypt(\"a\")"_s).why(), u"bcrypt()");
        QCOMPARE(valueOf(u"{a = var.x, b = 2}.b"_s), HclValue(2.0));
        QCOMPARE(valueOf(u"\"v1/${var.x}/z\""_s).roughText(), u"v1/‹?›/z"_s);
    }

    void readsBlocks()
    {
        const auto file = readHcl(u"# the VMs\n"
                                  "resource \"proxmox_vm_qemu\" \"worker\" {\n"
                                  "  count = 3 // of them\n"
                                  "  network { bridge = \"vmbr0\" }\n"
                                  "  /* the\n     disk */\n"
                                  "  notes = <<-EOT\n    a = b }\n    EOT\n"
                                  "  cores = 4\n"
                                  "}\n"_s);
        QVERIFY2(file, qPrintable(file ? QString() : file.error().message));
        const HclBlock &worker = file->blocks.first();
        QCOMPARE(worker.labels, (QStringList {u"proxmox_vm_qemu"_s, u"worker"_s}));
        QCOMPARE(worker.line, 2);
        QCOMPARE(worker.attribute(u"cores")->line, 10);
        QCOMPARE(worker.block(u"network")->attribute(u"bridge")->written, u"\"vmbr0\""_s);
    }

    void refuses_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<int>("line");
        QTest::newRow("a block without an end") << u"a = 1\nresource \"x\" {\n  b = 1\n"_s << 2;
        QTest::newRow("YAML") << u"machine:\n  type: worker\n"_s << 1;
        QTest::newRow("a closing brace too many") << u"a {\n}\n}\n"_s << 3;
        QTest::newRow("half an expression") << u"\na = 1 +\n"_s << 2;
        QTest::newRow("two expressions") << u"a = 1 2\n"_s << 1;
        QTest::newRow("a text without an end") << u"\n\na = \"b\nc = 1\n"_s << 3;
        QTest::newRow("a heredoc without an end") << u"a = <<E\nb\n"_s << 1;
    }

    void refuses()
    {
        QFETCH(QString, text);
        QFETCH(int, line);
        const auto file = readHcl(text);
        QVERIFY(!file);
        CASTELLO_SAYS(file.error().message, u"line %1 "_s.arg(line));
    }

    void refusesDeepNesting()
    {
        for (const QString &open :
            {u"("_s, u"["_s, u"{a="_s, u"\"${"_s, u"-"_s, u"x ? "_s, u"1+"_s, u"f("_s}) {
            CASTELLO_SAYS(valueOf(open.repeated(20'000)).roughText(), u"nested more than");
        }
        CASTELLO_SAYS(valueOf(u"x"_s + u"[0]"_s.repeated(20'000)).roughText(), u"nested more than");
        QVERIFY(!readHcl(u"a {\n"_s.repeated(20'000)));
    }

    void endsWhereWorkOrSizeWouldNot()
    {
        for (const QString &bomb :
            {u"[for a in range(999) : [for b in range(999) : [for c in range(999) : c]]]"_s,
                u"indent(1e12, \"a\\nb\")"_s,
                u"replace(format(\"%999s\", \"\"), \"\", replace(format(\"%999s\", \"\"), \"\", format(\"%999s\", \"\")))"_s}) {
            QVERIFY2(valueOf(bomb).findUnknown() != nullptr, qPrintable(bomb));
        }
    }
};

QTEST_GUILESS_MAIN(TestHcl)

} // namespace tst_hcl

#include "tst_hcl.moc"
