// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/widgets/messagearea.h"
#include "app/window/actionregistry.h"
#include "app/workspace.h"
#include "model/import/importcastle.h"

#include <QPointer>

#include <stop_token>

namespace castello {

class FileCommands;

/// A castle made of other tools' files or of a living cluster: chosen, or dropped on the window.
class ImportCommand : public QObject
{
    Q_OBJECT
public:
    /// All must outlive it; `window` is what dialogs belong to.
    ImportCommand(Workspace *workspace,
        ActionRegistry *actions,
        FileCommands *files,
        MessageArea *messages,
        QWidget *window);
    ~ImportCommand() override;

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void askForPaths(bool isFolder);
    void takeDropped(const QStringList &paths);
    void begin(const QStringList &paths, const QString &talosconfig = {});
    void requestStop();
    void showEnd(
        const QStringList &paths, bool wereMachinesAsked, const Result<ImportedCastle> &imported);

    Workspace *m_workspace;
    QPointer<RunController> m_run;
    FileCommands *m_files;
    MessageArea *m_messages;
    QWidget *m_window;
    std::stop_source m_stop;
    int m_latest = 0; ///< only the last import that was begun is shown
};

} // namespace castello
