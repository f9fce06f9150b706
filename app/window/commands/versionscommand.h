// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/run/sidejob.h"

#include <QAction>

namespace castello {

class ActionRegistry;
class MessageArea;
class Workbench;
struct Workspace;

/// Renews the catalogue of versions from the castle's Image Factory, and tells what is available.
class VersionsCommand : public QObject
{
    Q_OBJECT
public:
    /// All must outlive it.
    VersionsCommand(
        Workspace *workspace, ActionRegistry *actions, MessageArea *messages, Workbench *workbench);

private:
    void begin();
    void end(const Result<QStringList> &lines);

    Workspace *m_workspace;
    MessageArea *m_messages;
    Workbench *m_workbench;
    SideJob m_job;
};

} // namespace castello
