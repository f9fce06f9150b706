// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/run/sidejob.h"
#include "app/widgets/messagearea.h"
#include "app/window/actionregistry.h"
#include "app/workspace.h"

namespace castello {

/// Writes the open castle, as it lives at the window's place, as an OpenTofu project.
class TofuCommand : public QObject
{
    Q_OBJECT
public:
    /// All must outlive it; `window` is what dialogs belong to.
    TofuCommand(
        Workspace *workspace, ActionRegistry *actions, MessageArea *messages, QWidget *window);

private:
    void askWhere();
    void write(const SiteRequest &site, const QString &folder);
    void tell(Message::Kind kind, const QString &text);

    Workspace *m_workspace;
    MessageArea *m_messages;
    QWidget *m_window;
    SideJob m_job;
};

} // namespace castello
