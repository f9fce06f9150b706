// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/runcommands.h"

#include "app/panels/review/reviewsheet.h"
#include "app/run/portdialog.h"
#include "app/widgets/confirmation.h"
#include "app/widgets/formdialog.h"
#include "model/validate/obstacles.h"

#include <QInputDialog>
#include <QMessageBox>
#include <QPushButton>

namespace castello {

using namespace Qt::StringLiterals;

RunCommands::RunCommands(Workspace *workspace, ActionRegistry *actions, QWidget *window)
    : QObject(window)
    , m_workspace(workspace)
    , m_actions(actions)
    , m_window(window)
{
    addCommands();
    const auto follow = [this] { followState(); };
    connect(&workspace->session, &DocumentSession::documentChanged, this, follow);
    connect(&workspace->run, &RunController::activityChanged, this, follow);
    connect(&workspace->access, &SiteAccess::placeChanged, this, follow);
    connect(&workspace->live, &LiveState::planChanged, this, follow);
    connect(&workspace->run, &RunController::unfinishedRunChanged, this, follow);
    connect(&workspace->run, &RunController::consentWanted, this, &RunCommands::introduce);
    connect(&workspace->access.passphrase,
        &PassphrasePrompt::asked,
        this,
        &RunCommands::askForPassphrase);
    connect(&workspace->access.codes, &CodePrompt::asked, this, &RunCommands::askForCode);
    connect(
        &workspace->run, &RunController::labOccupied, this, &RunCommands::askToReplaceRehearsal);
    connect(&workspace->run, &RunController::runStarted, this, [this] {
        Q_EMIT panelWanted(u"run"_s);
    });
    connect(&workspace->run, &RunController::failed, this, [this] {
        if (!m_workspace->live.findings().isEmpty()) {
            Q_EMIT problemsWanted();
        }
    });
    followState();
}

void RunCommands::addCommands()
{
    const auto add = [this](const QString &id,
                         const QString &text,
                         const QString &purpose,
                         const QKeySequence &shortcut,
                         auto slot) {
        QAction *action = m_actions->add(id, text, shortcut);
        describe(action, purpose);
        connect(action, &QAction::triggered, this, slot);
    };
    RunController *run = &m_workspace->run;
    add(u"castle.validate"_s,
        tr("&Validate"),
        tr("Shows all errors and warnings in the castle"),
        Qt::Key_F7,
        [this] { Q_EMIT problemsWanted(); });
    add(u"castle.port"_s,
        tr("Cloud porta&bility report…"),
        tr("Shows what changes when the castle is deployed to its cloud provider, and what it "
           "costs"),
        {},
        [this] { showPortReport(); });
    add(u"run.plan"_s,

        tr("&Plan"),
        tr("Shows what a deploy would do, without doing it"),
        Qt::Key_F8,
        [this, run] {
            Q_EMIT panelWanted(u"plan"_s);
            run->makePlan(Plan::Purpose::Deploy);
        });
    add(u"run.deploy"_s,
        tr("&Deploy…"),
        tr("Creates a plan, and deploys the castle after you confirm"),
        Qt::Key_F9,
        [run] { run->deploy(); });
    add(u"run.destroy"_s,
        tr("De&stroy…"),
        tr("Creates a plan, and destroys every machine of this castle after you confirm"),
        Qt::SHIFT | Qt::Key_F9,
        [run] { run->destroy(); });
    add(u"run.pause"_s,
        tr("Pa&use the run"),
        tr("Starts no new steps until you continue; running steps finish"),
        Qt::CTRL | Qt::SHIFT | Qt::Key_Period,
        [run] { run->setPaused(!run->isPaused()); });
    add(u"run.cancel"_s,
        tr("S&top the run"),
        tr("Stops the run within a second; you can resume it later"),
        Qt::CTRL | Qt::Key_Period,
        [run] { run->cancel(); });
    add(u"run.resume"_s,
        tr("&Resume the unfinished run"),
        tr("Plans the remaining steps of an unfinished run, and runs them"),
        Qt::CTRL | Qt::Key_F9,
        [run] { run->resume(); });
    add(u"run.refresh"_s,
        tr("Refres&h"),
        tr("Queries the provider for the state of the machines"),
        Qt::Key_F5,
        [this] { m_workspace->monitor.poller().refresh(); });
    add(u"run.resetLab"_s,
        tr("Reset the la&b…"),
        tr("Removes all rehearsals from the simulated lab, so that their addresses are free again"),
        {},
        [this] { askToResetLab(); });
}

QString RunCommands::obstacleTo(Plan::Purpose purpose) const
{
    if (m_workspace->run.isBusy()) {
        return tr("Wait for the current run to end, or stop it");
    }
    if (!m_workspace->session.isReadable()) {
        return tr("The text is not a valid castle: fix it first");
    }
    const int errors = countObstacles(m_workspace->session.diagnostics(), purpose);
    return errors == 0 ? QString() : tr("Correct %n problem(s) first", nullptr, errors);
}

void RunCommands::followState()
{
    const RunController &run = m_workspace->run;
    const QString why = obstacleTo(Plan::Purpose::Deploy);
    setObstacle(m_actions->action(u"run.plan"_s), why);
    setObstacle(m_actions->action(u"run.deploy"_s), why);
    setObstacle(m_actions->action(u"run.destroy"_s), obstacleTo(Plan::Purpose::Destroy));
    setObstacle(m_actions->action(u"run.resume"_s),
        run.hasUnfinishedRun() ? obstacleTo(*run.unfinishedPurpose())
                               : tr("This castle has no unfinished run"));
    using Activity = RunController::Activity;
    QAction *pause = m_actions->action(u"run.pause"_s);
    pause->setText(run.isPaused() ? tr("C&ontinue the run") : tr("Pa&use the run"));
    setObstacle(pause, run.activity() == Activity::Running ? QString() : tr("Nothing is running"));
    setObstacle(m_actions->action(u"run.cancel"_s),
        run.activity() == Activity::Cancelling ? tr("The run is already stopping")
            : !run.isBusy()                    ? tr("Nothing is running")
                                               : QString());
    setObstacle(m_actions->action(u"run.resetLab"_s),
        run.isBusy()                             ? tr("Wait for the current run to end, or stop it")
            : run.access().place() != Place::Lab ? tr("Choose the lab as the target first")
            : !run.isLabThere() ? tr("The simulated lab is not running; a rehearsal starts it")
                                : QString());
    setObstacle(m_actions->action(u"castle.port"_s),
        cloudsOf(m_workspace->session.castle()).isEmpty()
            ? tr("The castle has no cloud: add one from the palette")
            : QString());
    setObstacle(m_actions->action(u"run.refresh"_s),
        run.isBusy() ? tr("Wait for the current run to end, or stop it") : QString());
}

void RunCommands::showPortReport()
{
    const Castle &castle = m_workspace->session.castle();
    const QString chosen = m_workspace->access.cloud();
    (new PortDialog(castle, chosen.isEmpty() ? cloudsOf(castle).first() : chosen, m_window))
        ->open();
}

void RunCommands::introduce(const Plan &plan)
{
    const std::optional<WorldView> &world = m_workspace->live.world();
    const QString cloud = m_workspace->access.cloud();
    if (cloud.isEmpty() || plan.purpose != Plan::Purpose::Deploy
        || (world && !world->ownership.ours.isEmpty())) {
        askForConsent(plan);
        return;
    }
    auto *report = new PortDialog(m_workspace->session.castle(), cloud, m_window);
    report->askToContinue();
    connect(report, &QDialog::accepted, this, [this, plan] { askForConsent(plan); });
    report->open();
}

void RunCommands::askForConsent(const Plan &plan)
{
    const RunController &run = m_workspace->run;
    auto *dialog = new ReviewSheet(
        plan, run.impactBasis(), run.access().place(), run.access().clockFactor(), m_window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &ReviewSheet::diffWanted, this, &RunCommands::diffWanted);
    connect(
        dialog, &ReviewSheet::resolutionWanted, &m_workspace->run, &RunController::deployResolving);
    connect(dialog, &QDialog::accepted, this, [this, dialog, plan] {
        LiveState &live = m_workspace->live;
        if (dialog->plan() != plan && live.isPlanCurrent() && live.plan() == plan) {
            live.setPlan(dialog->plan(), m_workspace->access.castle());
        }
        m_workspace->run.carryOut();
    });
    if (plan.purpose == Plan::Purpose::Destroy) { // or the canvas keeps saying “to be destroyed”
        connect(dialog, &QDialog::rejected, &m_workspace->live, &LiveState::outdatePlan);
    }
    dialog->open();
}

void RunCommands::askToReplaceRehearsal()
{
    confirm(m_window,
        {u"replaceRehearsal"_s,
            tr("Replace the earlier rehearsal?"),
            tr("The earlier rehearsal's simulated machines have the addresses that “%1” needs. "
               "Replacing removes every rehearsal from the lab, then deploys. Castle files and "
               "real hardware are not touched.")
                .arg(m_workspace->session.title()),
            tr("&Replace the rehearsal and deploy"),
            true},
        [this] { m_workspace->run.replaceRehearsal(); });
}

void RunCommands::askToResetLab()
{
    confirm(m_window,
        {u"resetLab"_s,
            tr("Reset the lab?"),
            tr("All simulated machines in the lab are deleted, including those of other castles. "
               "Castle files and real hardware are not touched."),
            tr("&Reset the lab")},
        [this] { m_workspace->run.resetLab(); });
}

void RunCommands::askForPassphrase(bool isNewFile)
{
    auto *dialog = new FormDialog(m_window,
        u"passphraseDialog"_s,
        isNewFile ? tr("Choose a passphrase for the encrypted file")
                  : tr("Unlock the encrypted file"),
        isNewFile ? tr("Your secrets are stored in one encrypted file. Nobody can recover them "
                       "without this passphrase.")
                  : tr("Your secrets are stored in an encrypted file."),
        isNewFile ? tr("Create the file") : tr("Unlock the key file"));
    const QLineEdit *first = dialog->addSecretField(u"passphrase"_s, tr("Passphrase"));
    const QLineEdit *second = isNewFile
        ? dialog->addSecretField(u"passphraseAgain"_s, tr("Repeat the passphrase"))
        : first;
    dialog->setCheck([first, second] {
        return first->text().isEmpty()        ? tr("Enter a passphrase.")
            : first->text() != second->text() ? tr("The two passphrases differ.")
                                              : QString();
    });
    connect(dialog, &QDialog::finished, this, [this, first](int result) {
        m_workspace->access.passphrase.answer(result == QDialog::Accepted
                ? std::optional(Secret(first->text().toUtf8()))
                : std::nullopt);
    });
    dialog->open();
}

void RunCommands::askForCode(const QString &user, const QString &server)
{
    auto *dialog = new QInputDialog(m_window);
    dialog->setObjectName(u"codeDialog"_s);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Two-factor authentication"));
    dialog->setLabelText(tr("%1 requires a second factor for %2. Enter the six digits from the "
                            "authenticator app, or a recovery key. The code is not stored.")
            .arg(server, user));
    connect(dialog, &QInputDialog::textValueSelected, this, [this](const QString &text) {
        m_workspace->access.codes.answer(Secret(text.toUtf8()));
    });
    connect(dialog, &QDialog::rejected, this, [this] { m_workspace->access.codes.answer({}); });
    connect(&m_workspace->access.codes, &CodePrompt::withdrawn, dialog, [dialog] {
        dialog->disconnect(); // else its end would be the answer to the next question
        dialog->close();
    });
    dialog->open();
}

void RunCommands::whenIdle(const std::function<void()> &next)
{
    using Activity = RunController::Activity;
    const Activity activity = m_workspace->run.activity();
    if (activity != Activity::Running && activity != Activity::Verifying) {
        next(); // looking and planning change nothing and may be dropped
        return;
    }
    QMessageBox *question = makeQuestion(m_window,
        u"runningQuestion"_s,
        tr("A run is in progress"),
        tr("If you stop the run, everything stays in its current state. Castello offers to resume "
           "the run at the next start."));
    QPushButton *wait = addAnswer(
        question, u"waitAndClose"_s, tr("&Wait for the run, then close"), QMessageBox::AcceptRole);
    const QPushButton *stop = addAnswer(
        question, u"stopAndClose"_s, tr("&Stop and close"), QMessageBox::DestructiveRole);
    question->addButton(tr("&Cancel"), QMessageBox::RejectRole);
    question->setDefaultButton(wait);
    connect(wait, &QPushButton::clicked, this, [this, next] { continueWhenIdle(next); });
    connect(stop, &QPushButton::clicked, this, [this, next] {
        continueWhenIdle(next);
        m_workspace->run.cancel();
    });
    question->open();
}

void RunCommands::continueWhenIdle(const std::function<void()> &next)
{
    if (!m_workspace->run.isBusy()) {
        next();
        return;
    }
    auto *once = new QObject(this);
    connect(&m_workspace->run, &RunController::activityChanged, once, [this, once, next] {
        if (!m_workspace->run.isBusy()) {
            once->deleteLater();
            next();
        }
    });
}

} // namespace castello
