// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/snapshotcommand.h"

#include "app/run/enginethread.h"
#include "backends/engine/observation/observer.h"

#include <QCoreApplication>
#include <QDir>
#include <QLocale>
#include <QPointer>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QString kSnapshotMessage = u"snapshotMessage"_s;

Async<KeptEtcd> takeSnapshot(SiteRequest request, EtcdProgress progress, std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openLivingSite(request, stop, Reach::Files)); // no provider need answer
    CASTELLO_CO_TRY(cluster, locate(site, stop));
    co_return co_await backUpEtcd(cluster, {}, progress, stop);
}

} // namespace

SnapshotCommand::SnapshotCommand(
    Workspace *workspace, ActionRegistry *actions, MessageArea *messages, QObject *parent)
    : QObject(parent)
    , m_workspace(workspace)
    , m_run(&workspace->run)
    , m_action(actions->add(u"castle.snapshot"_s, tr("Back up &etcd")))
    , m_messages(messages)
{
    describe(m_action,
        tr("Saves an etcd snapshot next to the castle file, encrypted for the cluster's operators. "
           "If etcd is lost, restore the snapshot with the recover command"));
    connect(m_action, &QAction::triggered, this, &SnapshotCommand::begin);
    // The engine's thread ends when its jobs have, before this object does.
    connect(qApp, &QCoreApplication::aboutToQuit, this, [this] { requestStop(); });
}

SnapshotCommand::~SnapshotCommand()
{
    requestStop();
}

void SnapshotCommand::requestStop()
{
    // Over there, because whoever waits is woken by the thread that stops.
    if (m_run) {
        m_run->engine().post([source = m_stop]() mutable { source.request_stop(); });
    }
}

void SnapshotCommand::followState()
{
    setObstacle(m_action, m_isOn ? tr("A backup is in progress") : QString());
}

void SnapshotCommand::begin()
{
    RunController &run = m_workspace->run;
    const auto site = m_workspace->access.livingSite();
    if (!site) {
        m_messages->post({kSnapshotMessage, Message::Kind::Error, site.error().toString(), {}});
        return;
    }
    m_stop = std::stop_source();
    m_isOn = true;
    followState();
    showProgress(0);
    const QPointer self(this);
    const EtcdProgress progress = [self, context = &run](const QString &, qint64 bytes) {
        EngineThread::tell(context, [self, bytes] {
            if (self && self->m_isOn) {
                self->showProgress(bytes);
            }
        });
    };
    run.engine().start<KeptEtcd>(
        [site, progress, stop = m_stop.get_token()] { return takeSnapshot(*site, progress, stop); },
        &run,
        [self](const Result<KeptEtcd> &kept) {
            if (self) {
                self->showEnd(kept);
            }
        });
}

void SnapshotCommand::showProgress(qint64 bytes)
{
    const QString text = bytes > 0
        ? tr("Backing up etcd: %1 so far…").arg(QLocale().formattedDataSize(bytes))
        : tr("Backing up etcd…");
    const MessageAction stop {u"stopSnapshot"_s, tr("S&top the backup"), [this] { requestStop(); }};
    m_messages->post({kSnapshotMessage, Message::Kind::Information, text, {stop}});
}

void SnapshotCommand::showEnd(const Result<KeptEtcd> &kept)
{
    m_isOn = false;
    followState();
    if (!kept && kept.error().code == ErrorCode::Cancelled) {
        m_messages->dismiss(kSnapshotMessage);
        return;
    }
    if (!kept) {
        m_messages->post({kSnapshotMessage, Message::Kind::Error, kept.error().toString(), {}});
        return;
    }
    m_messages->post({kSnapshotMessage,
        Message::Kind::Success,
        tr("etcd snapshot saved to %1 (%2).", "file, size")
            .arg(QDir::toNativeSeparators(kept->backup.path),
                QLocale().formattedDataSize(kept->backup.bytes)),
        {}});
}

} // namespace castello
