// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/health/castleevent.h"

namespace castello {

/// What this computer remembers of a castle's life, in the folder `health` beside its journal: the
/// last report, a week of events, a day of usage. Several programs may keep them at once. What
/// cannot be read counts as not there; what cannot be written is told by trouble().
class HealthRecords
{
public:
    static constexpr qsizetype kMostEvents = 20'000;

    explicit HealthRecords(const QString &journalFolder);

    [[nodiscard]] HealthReport readReport() const;
    void keepReport(const HealthReport &report);

    /// Oldest first. Clears the file of what is older than a week.
    [[nodiscard]] QList<CastleEvent> readEvents(const QDateTime &now);
    /// Keeps and returns those that are news since readEvents, oldest first.
    QList<CastleEvent> keepEvents(QList<CastleEvent> events, const QDateTime &now);

    [[nodiscard]] UsageHistory readUsage(const QDateTime &now) const;
    /// Together with what another program kept meanwhile.
    void keepUsage(const UsageHistory &usage, const QDateTime &now);

    [[nodiscard]] const std::optional<Error> &trouble() const { return m_trouble; }

private:
    [[nodiscard]] QList<QJsonObject> read(const QString &name) const;
    void replace(const QString &name, const QByteArray &content);
    void noteOutcome(bool isWritten, const QString &why);

    QString m_folder;
    QHash<QString, int> m_counts; ///< of the events that are kept, by id
    qsizetype m_addedEvents = 0; ///< since the file was cleared
    QDateTime m_forgottenUntil; ///< events that are no newer had no room
    std::optional<Error> m_trouble;
};

} // namespace castello
