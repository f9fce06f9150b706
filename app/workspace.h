// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/run/monitor/castlemonitor.h"
#include "app/run/runcontroller.h"
#include "qml/workspace/documentsession.h"
#include "qml/workspace/livestate.h"
#include "qml/workspace/selection.h"

namespace castello {

/// The open castle and all that goes with it: made once a window, handed to every panel.
struct Workspace
{
    Workspace()
    {
        QObject::connect(&session, &DocumentSession::replaced, &selection, &Selection::clear);
        const auto followTarget
            = [this] { session.allowExampleValues(access.place() == Place::Lab); };
        QObject::connect(&access, &SiteAccess::placeChanged, &session, followTarget);
        followTarget();
    }

    DocumentSession session;
    Selection selection;
    LiveState live;
    RunController run {&session, &live};
    SiteAccess &access = run.access();
    CastleMonitor monitor {&run, &live, &selection};

    /// What is wrong in the text, and what stood in the way of the last plan.
    [[nodiscard]] QList<Diagnostic> problems() const
    {
        return session.diagnostics() + live.findings();
    }
};

} // namespace castello
