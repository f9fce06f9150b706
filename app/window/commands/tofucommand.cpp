// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/tofucommand.h"

#include "backends/engine/export/tofu.h"
#include "model/generate/tofu/tofuproject.h"

#include <QDir>
#include <QFileDialog>
#include <QFileInfo>

namespace castello {

using namespace Qt::StringLiterals;

TofuCommand::TofuCommand(
    Workspace *workspace, ActionRegistry *actions, MessageArea *messages, QWidget *window)
    : QObject(window)
    , m_workspace(workspace)
    , m_messages(messages)
    , m_window(window)
    , m_job(&workspace->run)
{
    QAction *action = actions->add(u"file.exportTofu"_s, tr("E&xport as OpenTofu project…"));
    describe(action, tr("Writes the castle as Terraform code that imports the existing VMs"));
    connect(action, &QAction::triggered, this, &TofuCommand::askWhere);
}

void TofuCommand::askWhere()
{
    const auto site = m_workspace->access.livingSite();
    const QString obstacle = site ? obstacleToTofu(site->castle) : site.error().toString();
    if (!obstacle.isEmpty()) {
        tell(Message::Kind::Error, obstacle);
        return;
    }
    auto *dialog = new QFileDialog(m_window, tr("Folder of the OpenTofu project"));
    dialog->setObjectName(u"tofuDialog"_s);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave); // of a folder that need not be there yet
    dialog->setFileMode(QFileDialog::AnyFile);
    dialog->setOptions(QFileDialog::ShowDirsOnly | QFileDialog::DontConfirmOverwrite);
    dialog->setDirectory(site->file.isEmpty() ? QDir::home() : QFileInfo(site->file).dir());
    dialog->selectFile(site->target.place == Place::Lab ? u"tofu-lab"_s : u"tofu"_s);
    connect(dialog, &QFileDialog::fileSelected, this, [this, site = *site](const QString &folder) {
        write(site, folder);
    });
    dialog->open();
}

void TofuCommand::write(const SiteRequest &site, const QString &folder)
{
    m_job.abandon();
    tell(Message::Kind::Information, tr("Querying the existing VMs for the OpenTofu project…"));
    m_job.startAt<TofuExport>(
        site,
        [folder](const SitePointer &opened, const std::stop_token &stop) {
            return exportTofu(opened, folder, stop);
        },
        [this, isLab = site.target.place == Place::Lab](const Result<TofuExport> &written) {
            if (!written) {
                tell(Message::Kind::Error, written.error().toString());
                return;
            }
            QStringList lines {tr("The OpenTofu project is in %1. Start with its README.md.")
                    .arg(QDir::toNativeSeparators(written->folder))};
            if (isLab) {
                lines.append(tr("The project targets the simulated lab: in its folder, run “tofu "
                                "init”, then “castello lab exec -- tofu plan”."));
            }
            if (!written->leftAlone.isEmpty()) {
                lines.append(tr("These files were changed by hand and were not replaced: %1.")
                        .arg(written->leftAlone.join(", "_L1)));
            }
            tell(written->leftAlone.isEmpty() ? Message::Kind::Success : Message::Kind::Warning,
                (lines + written->remarks).join(u' '));
        });
}

void TofuCommand::tell(Message::Kind kind, const QString &text)
{
    m_messages->post({u"tofuMessage"_s, kind, text, {}});
}

} // namespace castello
