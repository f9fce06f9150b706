// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/importcommand.h"

#include "app/import/importjob.h"
#include "app/run/enginethread.h"
#include "app/startup.h"
#include "app/window/commands/filecommands.h"
#include "app/window/commands/importpage.h"
#include "app/window/files/savedcastle.h"

#include <QCoreApplication>
#include <QDropEvent>
#include <QFileDialog>
#include <QMimeData>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QString kImportMessage = u"importMessage"_s;

QStringList localPathsOf(const QMimeData *data)
{
    QStringList paths;
    for (const QUrl &url : data->urls()) {
        if (url.isLocalFile()) {
            paths.append(url.toLocalFile());
        }
    }
    return paths;
}

} // namespace

ImportCommand::ImportCommand(Workspace *workspace,
    ActionRegistry *actions,
    FileCommands *files,
    MessageArea *messages,
    QWidget *window)
    : QObject(window)
    , m_workspace(workspace)
    , m_run(&workspace->run)
    , m_files(files)
    , m_messages(messages)
    , m_window(window)
{
    QAction *ofFiles = actions->add(u"file.import"_s, tr("&Import…"));
    describe(ofFiles,
        tr("Creates a castle from a cluster's files: machine configs, a talosconfig, talhelper, "
           "topf, Terraform"));
    connect(ofFiles, &QAction::triggered, this, [this] { askForPaths(false); });
    QAction *ofFolder = actions->add(u"file.importFolder"_s, tr("Import a fol&der…"));
    describe(ofFolder, tr("Creates a castle from all the files in a cluster's folder"));
    connect(ofFolder, &QAction::triggered, this, [this] { askForPaths(true); });
    // The engine's thread ends when its jobs have, before this object does.
    connect(qApp, &QCoreApplication::aboutToQuit, this, [this] { requestStop(); });
    window->setAcceptDrops(true);
    QCoreApplication::instance()->installEventFilter(this); // the canvas and editors take drags too
}

ImportCommand::~ImportCommand()
{
    requestStop();
}

bool ImportCommand::eventFilter(QObject *watched, QEvent *event)
{
    const QEvent::Type type = event->type();
    if (type != QEvent::DragEnter && type != QEvent::DragMove && type != QEvent::Drop) {
        return false;
    }
    auto *drop = static_cast<QDropEvent *>(event);
    const auto *widget = qobject_cast<QWidget *>(watched);
    const QStringList paths = localPathsOf(drop->mimeData());
    if (widget == nullptr || widget->window() != m_window || paths.isEmpty()) {
        return false;
    }
    drop->setDropAction(Qt::CopyAction); // after a move the file manager would delete them
    drop->accept();
    if (type == QEvent::Drop) {
        QMetaObject::invokeMethod(
            this, [this, paths] { takeDropped(paths); }, Qt::QueuedConnection);
    }
    return true;
}

void ImportCommand::takeDropped(const QStringList &paths)
{
    if (paths.size() == 1 && isCastleFileName(paths.first())) {
        m_files->openAsking(paths.first());
    } else {
        begin(paths);
    }
}

void ImportCommand::askForPaths(bool isFolder)
{
    auto *dialog = new QFileDialog(m_window,
        isFolder ? tr("Import a cluster: choose its folder")
                 : tr("Import a cluster: choose all of its files"));
    dialog->setObjectName(u"importDialog"_s);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(isFolder ? QFileDialog::Directory : QFileDialog::ExistingFiles);
    if (!isFolder) {
        dialog->setNameFilters(
            {tr("Talos and Terraform (%1)")
                    .arg(u"*.yaml *.yml *.json *.tf *.tofu *.tfvars *.tfstate talosconfig"_s),
                tr("All files (*)")});
    }
    connect(dialog, &QFileDialog::filesSelected, this, [this](const QStringList &paths) {
        begin(paths);
    });
    dialog->open();
}

void ImportCommand::requestStop()
{
    // Over there, because whoever waits is woken by the thread that stops.
    if (m_run) {
        m_run->engine().post([source = m_stop]() mutable { source.request_stop(); });
    }
}

void ImportCommand::begin(const QStringList &paths, const QString &talosconfig)
{
    requestStop();
    m_stop = std::stop_source();
    m_messages->post({kImportMessage,
        Message::Kind::Information,
        talosconfig.isEmpty() ? tr("Reading the files to import…") : tr("Querying the machines…"),
        {{u"stopImport"_s, tr("S&top the import"), [this] {
              ++m_latest;
              requestStop();
          }}}});
    const ImportAccess access {m_run->access().keyStore()};
    m_run->engine().start<ImportedCastle>(
        [paths, talosconfig, access, stop = m_stop.get_token()] {
            return runImport(paths, talosconfig, access, stop);
        },
        m_run,
        [self = QPointer(this), number = ++m_latest, paths, talosconfig](
            const Result<ImportedCastle> &imported) {
            if (self && self->m_latest == number) {
                self->showEnd(paths, !talosconfig.isEmpty(), imported);
            }
        });
}

void ImportCommand::showEnd(
    const QStringList &paths, bool wereMachinesAsked, const Result<ImportedCastle> &imported)
{
    if (!imported) {
        m_messages->post({kImportMessage,
            Message::Kind::Error,
            tr("Nothing was imported. %1").arg(imported.error().toString()),
            {}});
        return;
    }
    m_messages->dismiss(kImportMessage);
    auto *page = new ImportPage(
        imported->notes, !wereMachinesAsked && !imported->talosconfig.isEmpty(), m_window);
    page->setAttribute(Qt::WA_DeleteOnClose);
    connect(page,
        &ImportPage::machinesWanted,
        this,
        [this, paths, talosconfig = imported->talosconfig] { begin(paths, talosconfig); });
    connect(page, &QDialog::accepted, this, [this, text = imported->text] {
        m_files->whenSafe([this, text] {
            startCastle(&m_workspace->session, text);
            Q_EMIT m_files->opened();
        });
    });
    page->open();
}

} // namespace castello
