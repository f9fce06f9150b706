// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/run/sidejob.h"

#include <QAction>

namespace castello {

class ActionRegistry;
class MessageArea;
struct Workspace;

/// Renews the catalogue of versions from the castle's Image Factory, and tells what is available.
class VersionsCommand : public QObject
{
    Q_OBJECT
public:
    /// All must outlive it.
    VersionsCommand(
        Workspace *workspace, ActionRegistry *actions, MessageArea *messages, QObject *parent);

private:
    void begin();
    void end(const Result<QStringList> &lines);

    Workspace *m_workspace;
    MessageArea *m_messages;
    QAction *m_inspect;
    SideJob m_job;
};

} // namespace castello
