// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/arguments.h"
#include "app/cli/commandhelp.h"
#include "tests/support/places.h"
#include "tests/support/sourcetree.h"

#include <QProcess>
#include <QRegularExpression>
#include <QTest>

namespace tst_arguments {

using namespace castello;
using namespace castello::test;
using namespace castello::cli;
using namespace Qt::StringLiterals;

/// The arguments of a shell command that has only simple quotes.
static QStringList wordsOf(QString line)
{
    return QProcess::splitCommand(line.replace(u'\'', u'"')).mid(1);
}

class TestArguments : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void takesWhatIsDocumented();
    void refusesWithTheRemedy_data();
    void refusesWithTheRemedy();
    void everyCommandHasAHelpPage();
    void theHelpBeginsWithFiveCommandsAndFitsATerminal();
    void everyExampleIsAccepted();
    void everyCommandInTheManualIsAccepted();
    void everyOptionBelongsToACommand();
};

void TestArguments::takesWhatIsDocumented()
{
    const auto arguments
        = parseArguments(u"deploy my.yaml --provider lab --speed 60 --yes"_s.split(u' '));
    QVERIFY(arguments.has_value());
    QCOMPARE(arguments->command, u"deploy"_s);
    QCOMPARE(arguments->positional, QStringList {u"my.yaml"_s});
    QVERIFY(arguments->target.isLab());
    QVERIFY(arguments->isConfirmed);
    QCOMPARE(arguments->speed, 60.0);
    QCOMPARE(parseArguments({u"lab"_s, u"status"_s})->command, u"lab status"_s);
}

void TestArguments::refusesWithTheRemedy_data()
{
    QTest::addColumn<QString>("line");
    QTest::addColumn<QString>("words");
    QTest::newRow("no command") << u"--json"_s << u"castello help"_s;
    QTest::newRow("no such command") << u"explode"_s << u"“explode” is not a command"_s;
    QTest::newRow("a file of another kind") << sourcePath(u"README.md"_s) << u".castle.yaml"_s;
    QTest::newRow("a castle without a display")
        << sourcePath(u"resources/samples/tazlab.castle.yaml"_s) << u"“castello validate "_s;
    QTest::newRow("a group alone lists its commands") << u"lab"_s << u"lab reset"_s;
    QTest::newRow("a group with another word") << u"secret tell"_s << u"secret set NAME"_s;
    QTest::newRow("no file") << u"plan"_s << u"Usage: castello plan FILE"_s;
    QTest::newRow("too many files") << u"plan a b"_s << u"Usage: castello plan FILE"_s;
    QTest::newRow("an option of another command") << u"validate a --yes"_s << u"--yes"_s;
    QTest::newRow("an unknown option") << u"plan a --force"_s << u"force"_s;
    QTest::newRow("a move to nowhere") << u"move a"_s << u"--to"_s;
    QTest::newRow("a speed of nothing") << u"plan a --speed 0"_s << u"1 to 1000"_s;
}

void TestArguments::refusesWithTheRemedy()
{
    QFETCH(QString, line);
    QFETCH(QString, words);
    const auto arguments = parseArguments(line.split(u' '));
    QVERIFY(!arguments.has_value());
    QCOMPARE(arguments.error().code, ErrorCode::InvalidInput);
    QVERIFY2(arguments.error().message.contains(words), qPrintable(arguments.error().message));
}

void TestArguments::everyCommandHasAHelpPage()
{
    for (const CommandHelp &command : commandHelp()) {
        QCOMPARE(findCommand(command.name.split(u' ')), &command);
        const QString text = commandText(command);
        QVERIFY2(command.description.endsWith(u'.'), qPrintable(command.name));
        QVERIFY(text.simplified().contains(command.description));
        for (const QString &option : command.options) {
            QVERIFY2(text.contains(u"  --"_s + option), qPrintable(text));
        }
        QVERIFY2(text.contains(u"\nExamples:\n  # ") && text.contains(u"\nExit codes:\n  0  "),
            qPrintable(text));
        QVERIFY(usageText().contains(command.summary));
    }
}

void TestArguments::theHelpBeginsWithFiveCommandsAndFitsATerminal()
{
    QStringList first;
    for (const CommandHelp &command : commandGroups().first().commands) {
        first << command.name;
    }
    QCOMPARE(first.join(u' '), u"rehearse new validate plan deploy"_s);
    for (const QString &line : usageText().split(u'\n')) {
        QVERIFY2(line.size() <= 80, qPrintable(line));
    }
}

void TestArguments::everyExampleIsAccepted()
{
    for (const CommandHelp &command : commandHelp()) {
        for (const CommandExample &example : command.examples) {
            const QString line = command.commandLine(example);
            const auto arguments = parseArguments(wordsOf(line));
            QVERIFY2(arguments && arguments->command == command.name, qPrintable(line));
        }
    }
}

/// The commands in the code blocks of README and the manual, up to a pipe, redirection or comment.
void TestArguments::everyCommandInTheManualIsAccepted()
{
    static const QRegularExpression command(
        uR"(^\s*(?:\$ )?(castello [a-z].*?)(?: +[|>#<].*)?$)"_s);
    int count = 0;
    const QStringList pages = sourceFiles({u"docs"_s}, {u"*.md"_s}) << u"README.md"_s;
    for (const QString &page : pages) {
        for (const QString &line : linesOf(page)) {
            const auto match = command.match(line);
            if (!match.hasMatch() || match.captured(1).startsWith(u"castello help")) {
                continue;
            }
            ++count;
            QVERIFY2(parseArguments(wordsOf(match.captured(1))), qPrintable(page + u": "_s + line));
        }
    }
    QVERIFY(count > 100);
}

void TestArguments::everyOptionBelongsToACommand()
{
    for (const OptionHelp &option : optionHelp()) {
        const auto &commands = commandHelp();
        QVERIFY2(
            std::ranges::any_of(commands,
                [&](const CommandHelp &command) { return command.options.contains(option.name); }),
            qPrintable(option.name));
    }
}

QTEST_GUILESS_MAIN(TestArguments)

} // namespace tst_arguments

#include "tst_arguments.moc"
