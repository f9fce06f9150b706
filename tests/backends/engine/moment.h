// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/backends/engine/stage.h"
#include "tests/support/files.h"

namespace castello::test {

enum class Blow {
    DeathBeforeCall,
    DeathAfterCall, ///< it is carried out, and nobody is there to hear of it
    DeathBeforeLine, ///< of the journal
    NeverSent,
    RequestLost,
    AnswerLost,
};

inline bool isDeath(Blow blow)
{
    return blow == Blow::DeathBeforeCall || blow == Blow::DeathAfterCall
        || blow == Blow::DeathBeforeLine;
}

/// One after the other, what a castle goes through.
struct Chapter
{
    QString name;
    std::function<void(Castle &)> edit;
    Plan::Purpose purpose = Plan::Purpose::Deploy;
};

/// What is to come true in one run, and whether it has.
class Moment
{
public:
    /// The fault comes at the nth call or journal line. With `during`, it comes at the first call
    /// that is made while a step of that kind runs.
    Moment(Stage &stage, Blow blow, int nth, std::optional<StepKind> during = {})
        : m_stage(stage)
        , m_blow(blow)
        , m_nth(nth)
        , m_during(during)
    {
        stage.fate = [this](const QString &call) { return decide(call); };
        stage.arrived = [this](const QString &call) { follow(call); };
    }
    Moment(const Moment &) = delete;
    Moment &operator=(const Moment &) = delete;
    ~Moment()
    {
        m_stage.fate = {};
        m_stage.arrived = {};
    }

    [[nodiscard]] std::stop_token stop() const { return m_stop.get_token(); }
    [[nodiscard]] bool hasCome() const { return !m_what.isEmpty(); }
    [[nodiscard]] QString what() const { return m_what; }
    /// The kinds of the steps that were running when the fault came.
    [[nodiscard]] QList<StepKind> hitSteps() const { return m_hitSteps; }

    /// Leaves on the computer what the dead application left there.
    void settle()
    {
        if (m_remains) {
            m_stage.restore(*m_remains);
        }
    }

private:
    static constexpr QLatin1StringView kJournal {"journal/journal.jsonl"};

    bool isDue()
    {
        return m_during ? !hasCome() && m_stage.runningSteps.values().contains(*m_during)
                        : ++m_count == m_nth;
    }

    void hit(const QString &what)
    {
        m_what = what;
        m_hitSteps = m_stage.runningSteps.values();
    }

    Fate decide(const QString &call)
    {
        if (m_remains) {
            return Fate::NeverSent; // there is no application any more
        }
        if (m_blow == Blow::DeathBeforeLine) {
            countLines(call);
            return m_remains ? Fate::NeverSent : Fate::Answered;
        }
        if (m_blow == Blow::DeathAfterCall || !isDue()) {
            return Fate::Answered;
        }
        hit(call);
        switch (m_blow) {
        case Blow::RequestLost:
            return Fate::RequestLost;
        case Blow::AnswerLost:
            return Fate::AnswerLost;
        case Blow::DeathBeforeCall:
            die(0);
            return Fate::NeverSent;
        default:
            return Fate::NeverSent;
        }
    }

    void follow(const QString &call)
    {
        if (m_blow == Blow::DeathAfterCall && !m_remains && isDue()) {
            hit(call);
            die(0);
        }
    }

    /// The world only hears of calls: a line that was written since the last one might as well not
    /// have been.
    void countLines(const QString &call)
    {
        const QFileInfo journal(m_stage.pathOf(kJournal));
        if (std::exchange(m_bytesBefore, journal.size()) == journal.size()) {
            return;
        }
        const qsizetype lines = contentOf(journal.filePath()).count('\n');
        const qsizetype line = m_during ? lines : m_nth;
        const qsizetype unwritten = lines - line + 1;
        if (m_during ? isDue() : lines >= line && line > m_linesBefore) {
            hit(QStringLiteral("line %1, before %2").arg(line).arg(call));
            die(unwritten);
        }
        m_linesBefore = lines;
    }

    void die(qsizetype unwrittenLines)
    {
        Stage::Files remains = m_stage.files();
        QByteArray &journal = remains[kJournal];
        for (; unwrittenLines > 0; --unwrittenLines) {
            journal.truncate(journal.lastIndexOf('\n', -2) + 1);
        }
        m_remains = remains;
        m_stage.universe.scheduler.after({}, [stop = m_stop]() mutable { stop.request_stop(); });
    }

    Stage &m_stage;
    Blow m_blow;
    int m_nth;
    std::optional<StepKind> m_during;
    QList<StepKind> m_hitSteps;
    int m_count = 0;
    qint64 m_bytesBefore = 0;
    qsizetype m_linesBefore = 0;
    QString m_what;
    std::stop_source m_stop;
    std::optional<Stage::Files> m_remains; ///< set = the application is dead
};

} // namespace castello::test
