// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commandhelp.h"
#include "app/window/commandpalette/commandmodel.h"
#include "app/window/commands/counterparts.h"
#include "tests/support/windowstage.h"

#include <QMap>
#include <QMenu>
#include <QObject>
#include <QTest>

namespace tst_counterparts {

using namespace castello;
using namespace Qt::StringLiterals;

/// Commands that only make sense in scripts.
const QStringList kScriptsOnly {
    u"secrets export"_s, // prints all secrets in plaintext, for a pipe
    u"lab status"_s, // these control the simulator from tests and other programs
    u"lab stop"_s,
    u"lab aws"_s,
    u"lab push"_s,
    u"lab exec"_s,
    u"lab add-vm"_s,
    u"lab clone-vm"_s,
};

class TestCounterparts : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void everyCommandHasAMenuEntryOrIsForScripts()
    {
        const test::WindowStage stage;
        QStringList inMenus;
        for (const QMenu *menu : stage.window->findChildren<QMenu *>()) {
            std::ranges::transform(
                menu->actions(), std::back_inserter(inMenus), &QObject::objectName);
        }
        inMenus.removeAll(QString());
        for (const cli::CommandHelp &command : cli::commandHelp()) {
            QVERIFY2(inMenus.contains(counterpartOf(command.name))
                    != kScriptsOnly.contains(command.name),
                qPrintable(command.name));
        }
        for (int kind = 0; kind < int(Suggestion::Count); ++kind) {
            QVERIFY(inMenus.contains(counterpartOf(SuggestedCommand {Suggestion(kind)})));
        }
    }

    void theSearchKnowsCommonWords()
    {
        const test::WindowStage stage;
        stage.window->openSample();
        CommandModel model(stage.window->actionRegistry());
        const QMap<QString, QString> wanted {
            {u"token"_s, u"castle.connect"_s},
            {u"secret"_s, u"secret.set"_s},
            {u"upgrade"_s, u"castle.versions"_s},
            {u"talosconfig"_s, u"castle.talosconfig"_s},
            {u"backup"_s, u"cluster.backup"_s},
            {u"generate"_s, u"file.generate"_s},
            {u"deploy key"_s, u"castle.setup"_s},
            {u"doctor"_s, u"flux.doctor"_s},
        };
        for (const auto &[word, id] : wanted.asKeyValueRange()) {
            model.search(word);
            QStringList first;
            for (int row = 0; row < std::min(4, model.rowCount()); ++row) {
                first << model.actionAt(model.index(row))->objectName();
            }
            QVERIFY2(first.contains(id), qPrintable(word + u": "_s + first.join(u' ')));
        }
    }
};

QTEST_MAIN(TestCounterparts)

} // namespace tst_counterparts

#include "tst_counterparts.moc"
