// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/run/setupstatus.h"

#include "model/validate/obstacles.h"

#include <QDir>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QString kindsOfExamples(const QList<Diagnostic> &examples)
{
    const QMap<QString, QString> kindOfRule {
        {u"app-image"_s, SetupStatus::tr("application image")},
        {u"backups-example"_s, SetupStatus::tr("backup target")},
        {u"certificate-email"_s, SetupStatus::tr("e-mail address")},
        {u"certificate-host"_s, SetupStatus::tr("host name")},
    };
    QStringList all;
    for (const Diagnostic &example : examples) {
        all << kindOfRule.value(example.rule, example.subject);
    }
    QStringList kinds;
    for (const QString &kind : std::as_const(all)) {
        kinds << (all.count(kind) > 1 ? u"%1 (%2)"_s.arg(kind).arg(all.count(kind)) : kind);
    }
    kinds.removeDuplicates();
    return kinds.join(u", ");
}

} // namespace

SetupStatus::SetupStatus(DocumentSession *session, RunController *run, QObject *parent)
    : QObject(parent)
    , m_session(session)
    , m_access(&run->access())
    , m_job(run)
{
    const auto checkQuietly = [this] { check(false); };
    connect(m_access, &SiteAccess::castleChanged, this, [this] {
        m_checks.clear();
        m_lastProgress.clear();
        check(false);
    });
    connect(m_access, &SiteAccess::documentChanged, this, checkQuietly);
    connect(m_access, &SiteAccess::keysChanged, this, &SetupStatus::checkAgain);
    connect(session, &DocumentSession::pathChanged, this, checkQuietly);
    connect(session, &DocumentSession::modifiedChanged, this, [this] {
        m_checks[SetupTopic::CastleFile] = checkCastleFile();
        Q_EMIT changed();
    });
    checkQuietly();
}

int SetupStatus::readyCount() const
{
    return int(std::ranges::count_if(
        m_checks, [](const SetupCheck &it) { return it.isStep() && it.isReady(); }));
}

int SetupStatus::stepCount() const
{
    return int(std::ranges::count_if(m_checks, &SetupCheck::isStep));
}

QString SetupStatus::progress() const
{
    return tr("%1 of %2 ready").arg(readyCount()).arg(stepCount());
}

QString SetupStatus::title() const
{
    return tr("Set up for %1").arg(targetName(m_access->castle(), Place::Providers));
}

void SetupStatus::setWatched(bool isWatched)
{
    m_isWatched = isWatched;
    if (isWatched) {
        check(false);
    }
}

SetupCheck SetupStatus::checkCastleFile() const
{
    SetupRow row {{}, SetupState::ToDo, tr("There are unsaved changes."), {SetupFix::SaveCastle}};
    if (m_session->path().isEmpty() || !m_session->castle().id) {
        row.text = tr(
            "Save the castle in a folder of its own. Its encrypted secrets are stored beside it.");
    } else if (!m_session->isModified()) {
        row = {{},
            SetupState::Ready,
            tr("Saved as %1. The steps below save their changes at once.")
                .arg(QDir::toNativeSeparators(m_session->path()))};
    }
    SetupCheck check {SetupTopic::CastleFile, {row}};
    if (const int errors = countObstacles(m_session->diagnostics(), Plan::Purpose::Deploy)) {
        check.rows << SetupRow {{},
            SetupState::Failed,
            tr("The castle has %n error(s).", nullptr, errors),
            {SetupFix::ShowProblems}};
    }
    QList<Diagnostic> examples = m_session->diagnostics();
    examples.removeIf([](const Diagnostic &it) { return !it.isPlaceholder; });
    if (!examples.isEmpty()) {
        check.rows << SetupRow {{},
            SetupState::Warning,
            tr("The castle still has %n example value(s): %1.", nullptr, int(examples.size()))
                .arg(kindsOfExamples(examples)),
            {SetupFix::ReplaceExamples, SetupFix::ShowProblems}};
    }
    return check;
}

void SetupStatus::check(bool isRequested)
{
    m_job.abandon();
    if (std::exchange(m_isChecked, false) && !m_checks.isEmpty()) {
        m_lastProgress = progress();
    }
    const bool isWanted = m_isWatched && !m_access->target().isLab();
    auto site = isWanted ? m_access->livingSite() : std::unexpected(Error());
    const auto before = std::exchange(m_checks, {{SetupTopic::CastleFile, checkCastleFile()}});
    for (const SetupTopic topic : setupTopicsOf(m_access->castle())) {
        m_checks[topic]
            = {topic, site ? before.value(topic).rows : QList<SetupRow>(), site.has_value()};
    }
    const auto fail = [this](const Error &error) {
        m_checks[SetupTopic::Provider].rows
            = {{{}, SetupState::ToDo, error.toString(), {SetupFix::Connect}}};
    };
    if (site) {
        site->logins = isRequested ? site->logins : site->logins.quietly();
        const auto report = m_job.relay<SetupCheck>([this](const SetupCheck &result) {
            for (SetupCheck &other : m_checks) { // without the key store, no other check runs
                if (result.topic == SetupTopic::KeyStore && !result.isReady()
                    && other.topic > result.topic) {
                    other.rows.clear();
                }
            }
            m_checks[result.topic] = result;
            Q_EMIT changed();
        });
        m_job.start<void>(
            [site, report](const std::stop_token &stop) { return checkSetup(*site, report, stop); },
            [this, fail](const Result<void> &end) {
                m_isChecked = true;
                for (SetupCheck &check : m_checks) { // a failure can end the checks early
                    check.isOutdated = false;
                }
                if (!end) {
                    fail(end.error());
                }
                Q_EMIT changed();
            });
    } else if (isWanted && !m_session->path().isEmpty()) {
        fail(site.error());
    } else if (isWanted) {
        m_checks[SetupTopic::Provider].rows
            = {{{}, SetupState::Unchecked, tr("The checks start when the castle is saved.")}};
    }
    Q_EMIT changed();
}

} // namespace castello
