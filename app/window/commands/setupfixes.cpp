// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/setupfixes.h"

#include "app/widgets/confirmation.h"
#include "app/widgets/formdialog.h"
#include "app/window/commands/examplevaluesdialog.h"
#include "app/window/commands/secretcommands.h"
#include "backends/engine/core/site.h"
#include "backends/engine/secrets/fluxkeys.h"
#include "backends/git/gitaccess.h"
#include "backends/git/knownhosts.h"
#include "backends/opening/setup/keyentries.h"
#include "model/base/text.h"
#include "model/castle/leafwriter.h"
#include "model/edit/castlechange.h"
#include "model/edit/itempath.h"
#include "model/edit/operators.h"
#include "model/generate/flux/imageupdates.h"

#include <QClipboard>
#include <QDialog>
#include <QDir>
#include <QFileInfo>
#include <QGuiApplication>
#include <QLineEdit>
#include <QRegularExpression>
#include <QUndoStack>
#include <QUrl>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

GitRepository &repositoryIn(Castle &castle, const QString &key)
{
    return key == u"workloads" ? *castle.gitops.workloads : *castle.gitops.infrastructure;
}

/// Git hosts show `git@host:path`, which Flux does not accept.
QString asRepositoryUrl(QString typed)
{
    static const QRegularExpression shortForm(uR"(\A([\w.-]+@[\w.-]+):/?)"_s);
    return typed.replace(shortForm, uR"(ssh://\1/)"_s);
}

/// Returns the cluster's recipient, or the public deploy key.
Async<QString> createFluxKey(SiteRequest request, SetupFix which, std::stop_token stop)
{
    const auto site = openRealFiles(request);
    if (!site) {
        co_return std::unexpected(site.error());
    }
    if (which == SetupFix::CreateClusterKey) {
        co_return co_await ensureClusterIdentity(*site, stop);
    }
    CASTELLO_CO_TRY(keys, ensureFluxKeys(*site, {}, stop));
    co_return QString::fromUtf8(keys.deployKey).trimmed();
}

Async<QString> saveAgeKey(SiteRequest request, QString file)
{
    CASTELLO_CO_CHECK(backUpAgeKey(request.keys, file, request.file));
    co_return Text::tr(
        "Your age key is in %1, not encrypted. Keep that file safe, and on another device.")
        .arg(QDir::toNativeSeparators(file));
}

} // namespace

SetupFixes::SetupFixes(const Context &context)
    : JobCommands(context, u"setupMessage"_s)
    , m_secrets(new SecretCommands(context))
{ }

void SetupFixes::checkAgain()
{
    Q_EMIT m_workspace->access.keysChanged();
}

void SetupFixes::saveNewEdit()
{
    DocumentSession &session = m_workspace->session;
    const QUndoStack *edits = session.undoStack();
    // Not after Undo, a recovery, or a change of the file by another program.
    const bool isNewEdit = edits->cleanIndex() >= 0 && edits->index() > edits->cleanIndex();
    if (session.isModified() && isNewEdit && !session.path().isEmpty() && session.castle().id) {
        QMetaObject::invokeMethod(
            m_actions->action(u"file.save"_s), &QAction::trigger, Qt::QueuedConnection);
    }
}

void SetupFixes::apply(SetupFix fix, const QString &argument)
{
    switch (fix) {
    case SetupFix::SaveCastle:
        m_actions->action(m_workspace->session.castle().id ? u"file.save"_s : u"file.saveAs"_s)
            ->trigger();
        break;
    case SetupFix::ShowProblems:
        m_actions->action(u"go.problems"_s)->trigger();
        break;
    case SetupFix::ReplaceExamples:
        askForOwnValues();
        break;
    case SetupFix::UsePassphraseFile:
        askForPassphraseFile();
        break;
    case SetupFix::Connect:
        Q_EMIT connectWanted(argument);
        break;
    case SetupFix::UploadImage:
        m_actions->action(u"castle.images"_s)->trigger();
        break;
    case SetupFix::WriteSiteFiles:
        m_workspace->selection.select(appPath(argument));
        m_actions->action(u"file.siteFiles"_s)->trigger();
        break;
    case SetupFix::EditItem:
        m_workspace->selection.reveal(itemOf(argument));
        m_actions->action(u"go.inspector"_s)->trigger();
        Q_EMIT settingWanted(argument);
        break;
    case SetupFix::AddOperator:
        addOperator(argument);
        break;
    case SetupFix::EditRepository:
        editRepository(argument);
        break;
    case SetupFix::CopyPublicKey:
        QGuiApplication::clipboard()->setText(argument);
        succeed(tr("The public key is on the clipboard."), true);
        break;
    case SetupFix::EnterSecret:
        m_secrets->askForSecret(argument);
        break;
    case SetupFix::CheckAgain:
        checkAgain();
        break;
    default:
        const auto site = m_workspace->access.livingSite();
        site ? applyAtSite(fix, argument, *site) : fail(site.error());
    }
}

void SetupFixes::applyAtSite(SetupFix fix, const QString &argument, const SiteRequest &site)
{
    if (fix == SetupFix::CreateAgeKey) {
        addKey(site, {});
    } else if (fix == SetupFix::ImportAgeKey) {
        askForPath(m_parent,
            tr("Choose your age key file"),
            PathKind::ExistingFile,
            QDir::homePath(),
            [this, site](const QString &file) { addKey(site, file); });
    } else if (fix == SetupFix::BackUpAgeKey) {
        askForPath(m_parent,
            tr("Back up the age key"),
            PathKind::NewFile,
            QDir::home().filePath(u"castello.agekey"_s),
            [this, site](const QString &file) {
                start<QString>(
                    tr("Saving the key…"),
                    [=](const Say &, const std::stop_token &) { return saveAgeKey(site, file); },
                    [this](const QString &text) {
                        succeed(text, true);
                        checkAgain();
                    });
            });
    } else if (fix == SetupFix::TrustServer) {
        Castle castle = site.castle;
        verifyServer(repositoryIn(castle, argument).remote);
    } else {
        start<QString>(
            tr("Saving the key…"),
            [=](const Say &, const std::stop_token &stop) {
                return createFluxKey(site, fix, stop);
            },
            [this, fix](const QString &key) {
                if (fix == SetupFix::CreateClusterKey) {
                    m_workspace->session.change(
                        {tr("Set the cluster's age key"), {{u"secrets.cluster"_s, textYaml(key)}}});
                }
                checkAgain();
            });
    }
}

void SetupFixes::askForPassphraseFile()
{
    auto *dialog = new FormDialog(m_parent,
        u"keyFileDialog"_s,
        tr("Store secrets in an encrypted file"),
        tr("Castello then stores your secrets in one encrypted file instead of the system "
           "keychain. You choose its passphrase when the first secret is saved."),
        tr("Use this file"));
    const QLineEdit *path = dialog->addField(u"keyFilePath"_s,
        tr("New or existing file"),
        QDir::toNativeSeparators(QDir::home().filePath(u"castello-keys.age"_s)));
    dialog->setCheck([path] {
        const QFileInfo file(path->text().trimmed());
        return file.isAbsolute() && !file.isDir() ? QString()
                                                  : tr("Enter the full path of a file.");
    });
    connect(dialog, &QDialog::accepted, this, [this, path] {
        Q_EMIT keyStoreChosen(u"file:"_s + path->text().trimmed());
    });
    dialog->open();
}

void SetupFixes::addOperator(const QString &recipient)
{
    const SecretsSettings &secrets = m_workspace->session.castle().secrets;
    if (!secrets.operators.contains(recipient)) {
        m_workspace->session.change({Text::tr("Add my age key to the castle's operators"),
            {withOperator(secrets, recipient)}});
    }
}

void SetupFixes::addKey(const SiteRequest &site, const QString &file)
{
    start<QString>(
        tr("Saving the key…"),
        [=](const Say &, const std::stop_token &) { return addAgeKey(site.keys, file); },
        [this](const QString &recipient) {
            addOperator(recipient);
            checkAgain();
        });
}

QString SetupFixes::tryChange(const DocumentChange &edit, const QString &path)
{
    CastleDocument trial = m_workspace->session.document();
    const auto tried = trial.change(edit);
    const QList<Diagnostic> known = m_workspace->session.diagnostics();
    for (const Diagnostic &finding : trial.diagnostics()) {
        if (finding.severity == Severity::Error
            && (finding.subject.startsWith(path)
                || !std::ranges::contains(known, finding.summary, &Diagnostic::summary))) {
            return finding.summary + u'\n' + finding.detail;
        }
    }
    if (tried && !edit.edits.isEmpty()) {
        m_workspace->session.change(edit);
    }
    return tried.error_or(Error()).message;
}

void SetupFixes::askForOwnValues()
{
    auto *dialog = new ExampleValuesDialog(m_workspace->session, m_parent);
    dialog->setCheck([this, dialog] {
        const auto change = dialog->change();
        return change ? tryChange(*change, u"components.certManager.email"_s)
                      : change.error().message;
    });
    dialog->open();
}

void SetupFixes::editRepository(const QString &key)
{
    Castle before = m_workspace->session.castle();
    auto *dialog = new FormDialog(m_parent,
        u"repositoryDialog"_s,
        key == u"workloads" ? tr("Workloads repository") : tr("Infrastructure repository"),
        tr("Create the repository at your Git host first; it can be empty. An SSH URL uses your "
           "ssh-agent or the keys in ~/.ssh.")
            + u' '
            + (key == u"workloads" && followsImages(before)
                    ? tr("This castle needs an SSH URL, because Flux also writes to this "
                         "repository: it records each new version of the website.")
                    : tr("For an HTTPS URL, the checklist asks for a token.")),
        tr("Use and test this URL"));
    QLineEdit *url
        = dialog->addField(u"repositoryUrl"_s, u"URL"_s, repositoryIn(before, key).remote);
    url->selectAll();
    dialog->setCheck([=, this] {
        Castle after = before;
        GitRepository &repository = repositoryIn(after, key);
        repository.remote = asRepositoryUrl(url->text().trimmed());
        if (repository.remote.startsWith(u"https://") && repository.credentials.isEmpty()) {
            repository.credentials = u"git"_s;
        }
        return tryChange(
            changeBetween(tr("Change the repository"), before, after), u"gitops."_s + key);
    });
    connect(dialog, &QDialog::accepted, this, &SetupFixes::checkAgain);
    dialog->open();
}

void SetupFixes::verifyServer(const QString &url)
{
    start<QByteArray>(
        tr("Reading the server's SSH key…"),
        [url](const Say &, const std::stop_token &stop) { return readHostKey(url, stop); },
        [this, url](const QByteArray &key) {
            confirm(m_parent,
                {u"trustGitServer"_s,
                    tr("Trust the SSH key of %1?").arg(QUrl(url).host()),
                    tr("Compare this fingerprint with those that your Git host publishes. The key "
                       "is added to ~/.ssh/known_hosts, and Flux will trust it too."),
                    tr("&Trust the SSH key"),
                    true,
                    sshFingerprint(key)},
                [this, url, key] {
                    const auto trusted = trustHostKey(url, key);
                    trusted ? checkAgain() : fail(trusted.error());
                });
        });
}

} // namespace castello
