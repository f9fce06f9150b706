// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/kubeconfigcommand.h"

#include "backends/engine/secrets/exports.h"
#include "model/base/shellword.h"

#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QPointer>

namespace castello {

using namespace Qt::StringLiterals;

KubeconfigCommand::KubeconfigCommand(
    Workspace *workspace, ActionRegistry *actions, MessageArea *messages, QWidget *window)
    : QObject(window)
    , m_workspace(workspace)
    , m_messages(messages)
    , m_window(window)
{
    QAction *action = actions->add(u"castle.kubeconfig"_s, tr("Save the &kubeconfig…"));
    describe(action, tr("Writes the secret file that kubectl needs to reach the cluster"));
    connect(action, &QAction::triggered, this, &KubeconfigCommand::read);
}

void KubeconfigCommand::read()
{
    (void)m_workspace->run.readKubeconfig(
        [self = QPointer(this)](const Result<QByteArray> &kubeconfig) {
            if (self && kubeconfig) {
                self->askWhere(*kubeconfig);
            } else if (self) {
                self->tell(Message::Kind::Error, kubeconfig.error().toString());
            }
        });
}

void KubeconfigCommand::askWhere(const QByteArray &kubeconfig)
{
    auto *dialog = new QFileDialog(m_window, tr("Save the kubeconfig"));
    dialog->setObjectName(u"kubeconfigDialog"_s);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDirectory(QDir::home()); // not beside the castle, which lies in Git
    dialog->selectFile(m_workspace->access.castle().name + u".kubeconfig"_s);
    connect(dialog, &QFileDialog::fileSelected, this, [this, kubeconfig](const QString &path) {
        save(kubeconfig, path);
    });
    dialog->open();
}

void KubeconfigCommand::save(const QByteArray &kubeconfig, const QString &path)
{
    if (const auto saved = saveExport(m_workspace->access.journalFolder(), path, kubeconfig);
        !saved) {
        tell(Message::Kind::Error, saved.error().toString());
        return;
    }
    tell(Message::Kind::Success,
        tr("Only you can read the saved kubeconfig. Try it: kubectl --kubeconfig %1 get nodes")
            .arg(localShellWord(QDir::toNativeSeparators(path))));
}

void KubeconfigCommand::tell(Message::Kind kind, const QString &text)
{
    m_messages->post({u"kubeconfigMessage"_s, kind, text, {}});
}

} // namespace castello
