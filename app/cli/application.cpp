// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/application.h"

#include "app/cli/commandhelp.h"
#include "app/cli/commands.h"
#include "app/cli/interrupt.h"
#include "app/cli/terminal.h"
#include "app/startup.h"
#include "backends/engine/core/folders.h"
#include "backends/http/tlskeys.h"
#include "backends/log/logfile.h"
#include "backends/secrets/processsecurity.h"

#include <QCoreApplication>
#include <QGuiApplication>
#include <QTimer>

#include <cerrno>

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

using Command = Async<int> (*)(Arguments, const Console *, std::stop_token);

const QHash<QString, Command> &commands()
{
    static const QHash<QString, Command> table {
        {u"validate"_s, validate},
        {u"generate"_s, generate},
        {u"export tofu"_s, exportTofuProject},
        {u"diagram"_s, diagram},
        {u"plan"_s, plan},
        {u"deploy"_s, deploy},
        {u"destroy"_s, destroy},
        {u"port"_s, port},
        {u"move"_s, moveCastle},
        {u"adopt"_s, adopt},
        {u"status"_s, status},
        {u"health"_s, health},
        {u"events"_s, events},
        {u"logs"_s, logs},
        {u"top"_s, top},
        {u"restart"_s, operate},
        {u"migrate"_s, migrate},
        {u"cordon"_s, operate},
        {u"drain"_s, operate},
        {u"uncordon"_s, operate},
        {u"scale"_s, operate},
        {u"shell"_s, shell},
        {u"forward"_s, forward},
        {u"kubeconfig"_s, kubeconfig},
        {u"snapshot"_s, snapshot},
        {u"backup"_s, backup},
        {u"backups"_s, backups},
        {u"restore"_s, operate},
        {u"volumes list"_s, volumesList},
        {u"volumes attach"_s, operate},
        {u"volumes delete"_s, operate},
        {u"out-of-service"_s, operate},
        {u"upkeep"_s, upkeep},
        {u"versions"_s, versions},
        {u"recover"_s, recover},
        {u"images list"_s, imagesList},
        {u"images prune"_s, imagesPrune},
        {u"images add"_s, imagesAdd},
        {u"report"_s, report},
        {u"rehearse"_s, rehearse},
        {u"provider check"_s, providerCheck},
        {u"provider policy"_s, awsPolicy},
        {u"provider commands"_s, providerCommands},
        {u"set"_s, setValue},
        {u"new"_s, newCastle},
        {u"import"_s, importFiles},
        {u"secrets import"_s, secretsImport},
        {u"secrets export"_s, secretsExport},
        {u"talosconfig"_s, talosconfig},
        {u"identity new"_s, identityNew},
        {u"identity show"_s, identityShow},
        {u"identity cluster"_s, identityCluster},
        {u"deploy-key"_s, deployKey},
        {u"renew"_s, renew},
        {u"flux reconcile"_s, fluxReconcile},
        {u"flux diff"_s, fluxDiff},
        {u"flux doctor"_s, fluxDoctor},
        {u"flux suspend"_s, fluxSuspend},
        {u"flux resume"_s, fluxResume},
        {u"secret set"_s, secretSet},
        {u"secret allow"_s, secretAllow},
        {u"secret remove"_s, secretRemove},
        {u"lab status"_s, labStatus},
        {u"lab reset"_s, labReset},
        {u"lab stop"_s, labStop},
        {u"lab aws"_s, labAws},
        {u"lab push"_s, labPush},
        {u"lab exec"_s, labExec},
        {u"lab add-vm"_s, labAddVm},
        {u"lab clone-vm"_s, labCloneVm},
        {u"lab outage"_s, labOutage},
        {u"lab mishap"_s, labMishap},
    };
    return table;
}

// By value: the frame owns what the command uses.
QCoro::Task<void> runCommand(
    Command command, Arguments arguments, const Console *console, std::stop_token stop)
{
    const Result<int> code = co_await command(arguments, console, stop);
    // The output of a command that changes something is only a report of it.
    const bool changes = findCommand(arguments.command.split(u' '))->options.contains(u"yes"_s);
    QCoreApplication::exit(console->exitCode(code ? *code : console->fail(code.error()), changes));
}

/// What to print when help is asked for, of everything or of one command; nothing when it is not.
std::optional<Result<QString>> helpFor(QStringList words)
{
    const bool isAsked = words.isEmpty() || words.first() == "help"_L1
        || words.contains("--help"_L1) || words.contains("-h"_L1);
    if (!isAsked) {
        return {};
    }
    const bool namesTopic = words.value(0) == "help"_L1;
    words.removeIf([](const QString &word) { return word == "help"_L1 || word.startsWith(u'-'); });
    if (words == QStringList {u"rules"_s}) {
        return ruleList();
    }
    if (const CommandHelp *command = findCommand(words)) {
        return commandText(*command);
    }
    const QList<CommandHelp> group = commandsOfGroup(words.value(0));
    if (namesTopic && group.isEmpty() && !words.isEmpty()) {
        return parseArguments({words.first()}).transform([](const Arguments &) {
            return usageText();
        });
    }
    return group.isEmpty() ? usageText() : commandList(group);
}

/// Only the command that draws needs fonts, and it needs no display.
std::unique_ptr<QCoreApplication> makeApplication(int &argc, char **argv)
{
    const std::span words(argv, std::size_t(argc));
    if (std::ranges::none_of(words, [](std::string_view word) { return word == "diagram"; })) {
        return std::make_unique<QCoreApplication>(argc, argv);
    }
#if !defined(Q_OS_WIN) && !defined(Q_OS_MACOS)
    qputenv("QT_QPA_PLATFORM", "offscreen");
    qunsetenv("QT_QPA_PLATFORMTHEME"); // a desktop's theme would connect to the display
#endif
    return std::make_unique<QGuiApplication>(argc, argv);
}

} // namespace

int runApplication(int argc, char **argv)
{
    const Utf8Terminal utf8;
    const auto hardened = hardenProcess();
    const auto application = makeApplication(argc, argv);
    prepareApplication(*application);

    const QStringList words = QCoreApplication::arguments().sliced(1);
    const QStringList ownWords
        = words.mid(0, words.indexOf("--"_L1)); // the rest may be a pod's command
    if (const auto help = helpFor(ownWords)) {
        if (!*help) {
            return Console(false).fail(help->error());
        }
        const QString &text = **help;
        Console(false).print(text.endsWith(u'\n') ? text.chopped(1) : text);
        return 0;
    }
    if (ownWords.contains("--version"_L1)) {
        Console(false).print(QStringLiteral(CASTELLO_VERSION));
        return 0;
    }
    const auto arguments = parseArguments(words);
    if (!arguments) {
        return Console(false).fail(arguments.error());
    }
    if (const auto ready = hardened.and_then(chooseOpenSslBackend); !ready) {
        return Console(false).fail(ready.error());
    }
    startLog(logFile(), arguments->isVerbose);
    Console console(arguments->isJson);
    Interrupt interrupt;
    if (arguments->follows) {
        console.onFailedOutput = [&interrupt] { interrupt.stopQuietly(); };
        interrupt.whenOutputCloses([&console] { console.noteFailedOutput(EPIPE); });
    }
    QTimer::singleShot(0, application.get(), [&] {
        runCommand(commands().value(arguments->command), *arguments, &console, interrupt.token());
    });
    const int code = QCoreApplication::exec();
    if (code != 0) {
        keepOwnConsoleOpen();
    }
    return code;
}

} // namespace castello::cli
