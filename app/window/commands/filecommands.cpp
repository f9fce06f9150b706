// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/filecommands.h"

#include "app/widgets/confirmation.h"
#include "app/window/files/openrequests.h"
#include "app/window/files/savedcastle.h"
#include "model/edit/newcastle.h"
#include "qml/canvas/models/examples.h"

#include <QDir>
#include <QFile>
#include <QFileDialog>
#include <QFileInfo>
#include <QMessageBox>
#include <QPushButton>
#include <QStandardPaths>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr auto kSample = ":/samples/tazlab.castle.yaml"_L1;

QStringList builtInCastles()
{
    QStringList files {kSample};
    for (const Example &example : examples()) {
        files.append(exampleFile(example.name));
    }
    return files;
}

QString folderFor(const QString &path)
{
    return path.isEmpty() ? QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation)
                          : QFileInfo(path).absolutePath();
}

/// A castle needs a folder of its own, because its secrets and generated files are stored beside
/// it.
QString ownFolderFor(const QString &name)
{
    const QDir documents(QDir(folderFor({})).exists() ? folderFor({}) : QDir::homePath());
    return documents.filePath(QFileInfo(name).fileName());
}

bool isCastleFile(const QString &path)
{
    const auto document = CastleDocument::open(path);
    return document && document->castle();
}

} // namespace

FileCommands::FileCommands(const Context &context)
    : QObject(context.window)
    , m_context(context)
{
    addCommands();
    connect(new OpenRequests(this), &OpenRequests::requested, this, &FileCommands::openAsking);
}

void FileCommands::addCommands()
{
    const auto add = [this](const QString &id,
                         const QString &text,
                         const QString &purpose,
                         const QKeySequence &shortcut,
                         auto slot) {
        QAction *action = m_context.actions->add(id, text, shortcut);
        describe(action, purpose);
        connect(action, &QAction::triggered, this, slot);
    };
    add(u"file.new"_s, tr("&New castle"), tr("Starts an empty castle"), QKeySequence::New, [this] {
        whenSafe([this] { startNew(); });
    });
    add(u"file.newFromSample"_s,
        tr("New from the sa&mple"),
        tr("Opens a copy of the sample castle, ready to rehearse"),
        Qt::CTRL | Qt::SHIFT | Qt::Key_N,
        [this] { whenSafe([this] { openBuiltIn(exampleFile(kFirstExample)); }); });
    add(u"file.open"_s, tr("&Open…"), tr("Opens a castle file"), QKeySequence::Open, [this] {
        whenSafe([this] { askForFile(); });
    });
    add(u"file.save"_s, tr("&Save"), tr("Saves the castle"), QKeySequence::Save, [this] {
        save();
    });
    add(u"file.saveAs"_s,
        tr("Save &as…"),
        tr("Saves a copy with its own castle ID, so that the copy does not manage this castle's "
           "machines"),
        Qt::CTRL | Qt::SHIFT | Qt::Key_S,
        [this] { saveAs([] { }); });
    add(u"file.close"_s,
        tr("&Close castle"),
        tr("Closes the castle and shows the welcome page"),
        QKeySequence::Close,
        [this] {
            whenSafe([this] {
                m_context.workspace->session.start(newCastleText(u"castle"_s));
                Q_EMIT closed();
            });
        });
}

Result<void> FileCommands::open(const QString &path)
{
    if (builtInCastles().contains(path)) {
        openBuiltIn(path);
        return {};
    }
    const auto opened = m_context.workspace->session.open(path);
    if (opened) {
        if (m_context.workspace->session.isReadable()) {
            m_context.settings->addRecentFile(path);
        }
        m_context.messages->dismiss(u"fileProblem"_s);
        Q_EMIT this->opened();
    }
    return opened;
}

QString FileCommands::origin() const
{
    const DocumentSession &session = m_context.workspace->session;
    return session.path().isEmpty() ? openBuiltInFile() : session.path();
}

QUuid FileCommands::idOfBuiltIn(const QString &file) const
{
    const QUuid id = m_context.settings->sampleId();
    return file == kSample ? id : QUuid::createUuidV5(id, file);
}

QString FileCommands::openBuiltInFile() const
{
    QStringList files = builtInCastles();
    files.removeIf([this](const QString &file) {
        return m_context.workspace->session.castle().id != idOfBuiltIn(file);
    });
    return files.value(0);
}

void FileCommands::openAsking(const QString &path)
{
    whenSafe([this, path] {
        if (const auto opened = open(path); !opened) {
            tell(tr("The castle was not opened."), opened.error());
        }
    });
}

void FileCommands::openSample()
{
    openBuiltIn(kSample);
}

void FileCommands::openBuiltIn(const QString &path)
{
    QFile file(path);
    const bool isThere = file.open(QIODevice::ReadOnly);
    Q_ASSERT(isThere);
    startCastle(&m_context.workspace->session, file.readAll(), idOfBuiltIn(path));
    Q_EMIT opened();
    Q_EMIT sampleOpened();
}

void FileCommands::startNew()
{
    startCastle(&m_context.workspace->session,
        newCastleText(tr("castle", "name of a new castle: small letters, digits, dashes")));
    Q_EMIT opened();
}

void FileCommands::askForFile()
{
    auto *dialog = new QFileDialog(m_context.window, tr("Open a castle"));
    dialog->setObjectName(u"openDialog"_s);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setDirectory(folderFor(m_context.workspace->session.path()));
    dialog->setNameFilters({tr("Castles (*.castle.yaml *.yaml *.yml)"), tr("All files (*)")});
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString &path) {
        if (const auto opened = open(path); !opened) {
            tell(tr("The castle was not opened."), opened.error());
        }
    });
    dialog->open();
}

void FileCommands::whenSafe(const std::function<void()> &next)
{
    if (!m_context.workspace->live.isRunning()) {
        whenSaved(next);
        return;
    }
    QMessageBox *question = makeQuestion(m_context.window,
        u"leaveRunQuestion"_s,
        tr("Leave “%1” while its run is in progress?").arg(m_context.workspace->session.title()),
        tr("The run continues in the background. The next castle cannot be deployed until it has "
           "ended."));
    const QPushButton *leave
        = addAnswer(question, u"leaveRun"_s, tr("&Leave this castle"), QMessageBox::ActionRole);
    question->setDefaultButton(
        addAnswer(question, u"stayWithRun"_s, tr("&Stay in this castle"), QMessageBox::RejectRole));
    connect(leave, &QPushButton::clicked, this, [this, next] { whenSaved(next); });
    question->open();
}

void FileCommands::whenSaved(const std::function<void()> &next)
{
    if (!m_context.workspace->session.isModified()) {
        next();
        return;
    }
    QMessageBox *question = makeQuestion(m_context.window,
        u"unsavedQuestion"_s,
        tr("Save the changes to “%1”?").arg(m_context.workspace->session.title()),
        tr("Unsaved changes will be lost."));
    QPushButton *save = addAnswer(question, u"saveChanges"_s, tr("&Save"), QMessageBox::AcceptRole);
    const QPushButton *discard
        = addAnswer(question, u"discardChanges"_s, tr("&Discard"), QMessageBox::DestructiveRole);
    question->addButton(tr("&Cancel"), QMessageBox::RejectRole);
    question->setDefaultButton(save);
    connect(save, &QPushButton::clicked, this, [this, next] { this->save(next); });
    connect(discard, &QPushButton::clicked, this, next);
    question->open();
}

void FileCommands::save(const std::function<void()> &next)
{
    if (const QString path = m_context.workspace->session.path(); path.isEmpty()) {
        saveAs(next);
    } else {
        saveTo(path, next);
    }
}

void FileCommands::saveAs(const std::function<void()> &next)
{
    const DocumentSession &session = m_context.workspace->session;
    const QString folder
        = session.path().isEmpty() ? ownFolderFor(session.title()) : folderFor(session.path());
    const bool isNewFolder = session.path().isEmpty() && QDir().mkdir(folder);
    auto *dialog = new QFileDialog(m_context.window, tr("Save the castle"), folder);
    if (isNewFolder) { // it is removed only if it is still empty
        connect(dialog, &QObject::destroyed, [folder] { QDir().rmdir(folder); });
    }
    dialog->setObjectName(u"saveDialog"_s);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setFileMode(QFileDialog::AnyFile);
    dialog->setNameFilters({tr("Castles (*.castle.yaml *.yaml *.yml)"), tr("All files (*)")});
    dialog->selectFile(session.title() + u".castle.yaml"_s);
    connect(dialog, &QFileDialog::fileSelected, this, [this, next](const QString &path) {
        saveWithSuffix(path, next);
    });
    dialog->open();
}

void FileCommands::saveWithSuffix(const QString &chosen, const std::function<void()> &next)
{
    const QString path = QFileInfo(chosen).suffix().isEmpty() ? chosen + u".castle.yaml"_s : chosen;
    if (path == chosen || !QFileInfo::exists(path)) {
        saveTo(path, next);
        return;
    }
    confirm(m_context.window,
        {u"replaceFile"_s,
            tr("Replace “%1”?").arg(QFileInfo(path).fileName()),
            tr("The castle in that file will be lost."),
            tr("&Replace the file")},
        [this, path, next] { saveTo(path, next); });
}

void FileCommands::saveTo(const QString &path, const std::function<void()> &next)
{
    if (!m_context.workspace->session.isReadable() && isCastleFile(path)) {
        askToReplace(path, next);
    } else {
        write(path, next);
    }
}

void FileCommands::askToReplace(const QString &path, const std::function<void()> &next)
{
    confirm(m_context.window,
        {u"saveAnyway"_s,
            tr("Save a text that cannot be read as a castle?"),
            tr("“%1” contains a readable castle, which would be overwritten. The current text "
               "cannot be deployed; see Problems for its errors.")
                .arg(QFileInfo(path).fileName()),
            tr("&Save anyway")},
        [this, path, next] { write(path, next); });
}

void FileCommands::write(const QString &path, const std::function<void()> &next)
{
    const auto identity = saveCastle(&m_context.workspace->session, path);
    if (!identity) {
        if (identity.error().code == ErrorCode::Conflict) {
            Q_EMIT conflict();
        } else {
            tell(tr("The castle was not saved."),
                identity.error(),
                // What was to come after it may long be out of date when this is clicked.
                {{u"saveElsewhere"_s, tr("Save &as…"), [this] { saveAs([] { }); }}});
        }
        return;
    }
    m_context.messages->dismiss(u"fileProblem"_s);
    m_context.settings->addRecentFile(path);
    if (!openBuiltInFile().isEmpty()) {
        m_context.settings->forgetSampleId();
    }
    if (*identity == Identity::Renewed) {
        m_context.messages->post({u"copyMessage"_s,
            Message::Kind::Information,
            tr("This copy has its own castle ID. If the original castle has machines, it keeps "
               "them; deploying the copy creates new machines."),
            {}});
    }
    Q_EMIT saved();
    next();
}

void FileCommands::tell(
    const QString &what, const Error &error, const QList<MessageAction> &actions)
{
    m_context.messages->post({u"fileProblem"_s,
        Message::Kind::Error,
        tr("%1 %2", "what failed; why").arg(what, error.toString()),
        actions});
}

} // namespace castello
