// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/snapshotcommand.h"

#include "app/run/enginethread.h"
#include "backends/engine/errorsat.h"
#include "backends/engine/folders.h"
#include "backends/engine/observer.h"
#include "backends/engine/site.h"
#include "backends/lab/client/labprocess.h"
#include "backends/opening/lab/rehearsal.h"
#include "backends/opening/opensite.h"

#include <QCoreApplication>
#include <QDir>
#include <QLocale>
#include <QPointer>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QString kSnapshotMessage = u"snapshotMessage"_s;

/// What the engine's thread is given.
struct Order
{
    Castle castle;
    QString file;
    Place place = Place::Lab;
    std::shared_ptr<KeyStore> keys;
};

Async<SitePointer> openPlace(Order order, std::stop_token stop)
{
    if (order.place == Place::Providers && hasAssignedAddresses(order.castle)) {
        co_return co_await openRealSite(order.castle, order.file, order.keys, {}, stop);
    }
    if (order.place == Place::Providers) { // they need not answer for it
        co_return openWithoutProviders(order.castle, order.file, order.keys);
    }
    CASTELLO_CO_TRY(lab, connectToLab(labFolder(), stop)); // a new one would know nothing
    co_return co_await openRehearsal(order.castle, {}, stop);
}

Async<KeptEtcd> carryOut(Order order, EtcdProgress progress, std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openPlace(order, stop));
    CASTELLO_CO_TRY(cluster, locate(site, stop));
    CASTELLO_CO_TRY(
        kept, withErrorsAt(site->providerArgument(), backUpEtcd(cluster, {}, progress, stop)));
    co_return kept;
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
        tr("Saves an etcd snapshot beside the castle, encrypted for its operators. After a loss, "
           "restore it with “castello recover” on the command line"));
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
    setObstacle(m_action, m_isOn ? tr("A backup is being made") : QString());
}

void SnapshotCommand::begin()
{
    RunController &run = m_workspace->run;
    const auto keys = run.keyStore();
    const QString obstacle = run.obstacleAt(run.place());
    if (!keys || !obstacle.isEmpty()) {
        m_messages->post({kSnapshotMessage,
            Message::Kind::Error,
            keys ? obstacle : keys.error().toString(),
            {}});
        return;
    }
    const DocumentSession &session = m_workspace->session;
    const Order order {run.castle(), session.path(), run.place(), *keys};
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
        [order, progress, stop = m_stop.get_token()] { return carryOut(order, progress, stop); },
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
