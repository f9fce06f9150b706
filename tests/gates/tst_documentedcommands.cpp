// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/support/sourcetree.h"

#include <QRegularExpression>
#include <QTest>

namespace tst_documentedcommands {

using namespace Qt::StringLiterals;

/// Commands in what people read that are right on one server and take something away on another:
/// Castello prints those for the server that it has looked at.
class TestDocumentedCommands : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void nothingHarmfulIsDocumented();
    void harmIsFound_data();
    void harmIsFound();
};

namespace {

/// Why a text must not stand in a document; empty when it may.
QString harmIn(const QString &text)
{
    static const QList<std::pair<QRegularExpression, QString>> table {
        {QRegularExpression(u"--content[=\\s]+[a-z]"_s),
            u"replaces the storage's types of content: VMs with disks of a type that is missing do "
            "not start"_s},
        {QRegularExpression(u"acl\\s+modify\\b(?=[^`]*--users?[=\\s]+(?!castello[\\w-]*@pve))"_s),
            u"replaces what the user has there from above"_s},
    };
    for (const auto &[command, harm] : table) {
        if (command.match(text).hasMatch()) {
            return harm;
        }
    }
    return {};
}

} // namespace

void TestDocumentedCommands::nothingHarmfulIsDocumented()
{
    QStringList documents = castello::test::sourceFiles(
        {u"docs"_s, u"backends"_s, u"app"_s, u"model"_s, u"qml"_s, u"tests"_s}, {u"*.md"_s});
    documents += castello::test::sourceFiles(
        {u"docs"_s, u"resources"_s}, {u"*.html"_s, u"*.json"_s, u"*.yaml"_s});
    documents += {u"README.md"_s, u"CONTRIBUTING.md"_s, u"SECURITY.md"_s, u"ARCHITECTURE.md"_s};
    QStringList found;
    for (const QString &document : std::as_const(documents)) {
        const QString text = castello::test::linesOf(document).join(u'\n');
        QVERIFY2(!text.isEmpty(), qPrintable(document));
        if (const QString harm = harmIn(text); !harm.isEmpty()) {
            found.append(document + u": "_s + harm);
        }
    }
    QVERIFY2(found.isEmpty(), qPrintable(found.join(u'\n')));
}

void TestDocumentedCommands::harmIsFound_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<bool>("isHarmful");
    QTest::newRow("a fixed list") << u"(`pvesm set local --content iso,import`)"_s << true;
    QTest::newRow("across lines") << u"pvesm set local --content\n   iso,import"_s << true;
    QTest::newRow("a list to fill in") << u"`pvesm set STORAGE --content LIST`"_s << false;
    QTest::newRow("somebody's rights")
        << u"`pveum acl modify /nodes/pve --users tom@pam --roles X`"_s << true;
    QTest::newRow("the rights of Castello's user")
        << u"`pveum acl modify /nodes/pve --users castello@pve --roles X`"_s << false;
    QTest::newRow("a token's rights")
        << u"`pveum acl modify /nodes/pve --tokens 'tom@pam!x' --roles X`"_s << false;
}

void TestDocumentedCommands::harmIsFound()
{
    QFETCH(QString, text);
    QTEST(!harmIn(text).isEmpty(), "isHarmful");
}

QTEST_GUILESS_MAIN(TestDocumentedCommands)

} // namespace tst_documentedcommands

#include "tst_documentedcommands.moc"
