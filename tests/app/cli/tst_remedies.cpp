// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/arguments.h"
#include "app/cli/commandhelp.h"
#include "backends/opening/opensite.h"
#include "tests/support/platform.h"
#include "tests/support/sourcetree.h"

#include <QRegularExpression>
#include <QTest>
#include <QXmlStreamReader>

namespace tst_remedies {

using namespace castello;
using namespace castello::cli;
using namespace Qt::StringLiterals;

class TestRemedies : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void everyCommandIsAcceptedForItsTarget_data()
    {
        QTest::addColumn<QString>("provider");
        QTest::addColumn<QString>("keys");
        QTest::addColumn<QString>("file");
        QTest::newRow("own providers") << u""_s << u""_s << u"a.castle.yaml"_s;
        QTest::newRow("a cloud and a key file")
            << u"cloud"_s << u"file:~/my keys"_s << u"my lab/a.castle.yaml"_s;
        QTest::newRow("the lab") << u"lab"_s << u""_s << u"a.castle.yaml"_s;
        QTest::newRow("a simulated cloud") << u"lab/cloud"_s << u""_s << u"a.castle.yaml"_s;
        QTest::newRow("a file like an option") << u"cloud"_s << u"environment"_s << u"--yes"_s;
    }

    void everyCommandIsAcceptedForItsTarget()
    {
        QFETCH(const QString, provider);
        QFETCH(const QString, keys);
        QFETCH(const QString, file);
        const SiteRequest request {
            .target = Target::parse(provider), .file = file, .keyStoreName = keys};
        QCOMPARE(request.target.toString(), provider);
        for (int kind = 0; kind < int(Suggestion::Count); ++kind) {
            const SuggestedCommand command {Suggestion(kind), request.scope()};
            const auto parsed = parseArguments(command.words());
            QVERIFY2(parsed, qPrintable(command.toString()));
            const bool takesProvider
                = findCommand(command.words())->options.contains(u"provider"_s);
            QVERIFY2(
                !takesProvider || parsed->target == request.target, qPrintable(command.toString()));
            QCOMPARE(parsed->positional.first(), file);
            QCOMPARE(parsed->keys, keys);
            QVERIFY(!parsed->isConfirmed);
        }
    }

    void aCommandIsQuotedForTheShell()
    {
        const SuggestedCommand command {
            Suggestion::Restart, {u"my lab.castle.yaml"_s, u"lab"_s}, {u"a;b"_s}};
        const QChar quote = test::kIsWindows ? u'"' : u'\'';
        QCOMPARE(Remedy(u"Run"_s, command).after(u"It is down"_s),
            u"It is down. Run: “castello restart 'my lab.castle.yaml' 'a;b' --provider lab”"_s
                .replace(u'\'', quote));
    }

    /// A text does not know the target, so the command that it spells out would address another
    /// one.
    void noTextSpellsOutACommandThatHasATarget()
    {
        static const QRegularExpression quoted(u"“castello ([^”]*)”"_s);
        QXmlStreamReader texts(test::linesOf(u"translations/castello_it.ts"_s).join(u'\n'));
        QStringList offenders;
        int commands = 0;
        while (!texts.atEnd()) {
            if (texts.readNext() != QXmlStreamReader::StartElement || texts.name() != u"source") {
                continue;
            }
            for (const auto &match : quoted.globalMatch(texts.readElementText())) {
                const CommandHelp *command = findCommand(match.captured(1).split(u' '));
                commands += command != nullptr;
                // Without a target, "provider check" checks Proxmox VE, which is what its texts
                // mean.
                if (command != nullptr && command->options.contains(u"provider"_s)
                    && command->name != u"provider check"
                    && !match.captured().contains(u"--provider")) {
                    offenders.append(match.captured());
                }
            }
        }
        QVERIFY(commands > 5);
        QVERIFY2(offenders.isEmpty(), qPrintable(offenders.join(u'\n')));
    }
};

QTEST_GUILESS_MAIN(TestRemedies)

} // namespace tst_remedies

#include "tst_remedies.moc"
