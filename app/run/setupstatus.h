// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/run/sidejob.h"
#include "backends/opening/setup/setupchecks.h"

#include <QMap>
#include <QObject>

namespace castello {

/// Runs the checks of the set-up checklist and holds their results. It contacts servers only while
/// it is watched, and only when the target is real.
class SetupStatus : public QObject
{
    Q_OBJECT
public:
    /// `session` and `run` must outlive it.
    SetupStatus(DocumentSession *session, RunController *run, QObject *parent = nullptr);

    /// In the order of SetupTopic.
    [[nodiscard]] QList<SetupCheck> checks() const { return m_checks.values(); }
    [[nodiscard]] int readyCount() const;
    [[nodiscard]] int stepCount() const;
    [[nodiscard]] bool isChecking() const { return m_job.isOn(); }
    /// Whether the results are those of the castle as it is now.
    [[nodiscard]] bool isChecked() const { return m_isChecked; }
    /// Translated: “5 of 7 ready”.
    [[nodiscard]] QString progress() const;
    /// The progress before an edit made the results outdated. Empty if there were none.
    [[nodiscard]] QString lastProgress() const { return m_lastProgress; }
    /// Translated: “Set up for AWS”.
    [[nodiscard]] QString title() const;

    void setWatched(bool isWatched);
    /// At the user's request, so it also tries credentials that were never used.
    void checkAgain() { check(true); }

Q_SIGNALS:
    void changed();

private:
    void check(bool isRequested);
    [[nodiscard]] SetupCheck checkCastleFile() const;

    DocumentSession *m_session;
    SiteAccess *m_access;
    QMap<SetupTopic, SetupCheck> m_checks;
    bool m_isWatched = false;
    bool m_isChecked = false;
    QString m_lastProgress;
    SideJob m_job;
};

} // namespace castello
