// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/keystores/keychainkeystore.h"

#include "model/base/text.h"

#include <QCoroSignal>
#ifdef CASTELLO_HAS_DBUS
#include <QDBusConnection>
#include <QDBusMessage>
#include <QDBusPendingCallWatcher>
#include <QDBusPendingReply>
#include <QDBusVariant>
#endif
#include <qt6keychain/keychain.h>

#include <chrono>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QString kService = u"castello"_s;
/// Long enough for a person to find and type the keychain's password.
constexpr std::chrono::minutes kPatience {2};

/// On Windows, QtKeychain ignores the service, and a bare name could be another program's
/// credential. Source: QtKeychain 0.15, keychain_win.cpp.
QString keyOf(const QString &name)
{
#ifdef Q_OS_WIN
    return kService + u'/' + name;
#else
    return name;
#endif
}

QString unusableKeychain()
{
#if defined(Q_OS_WIN)
    return Text::tr("Windows Credential Manager failed. It needs a desktop session, and an entry "
                    "can hold about 18 KB. To use a passphrase file instead, choose it in the "
                    "window's Settings or pass --keys file:PATH");
#elif defined(Q_OS_MACOS)
    return Text::tr(
        "The macOS keychain cannot be used. Unlock the login keychain in Keychain Access. To use a "
        "passphrase file instead, choose it in the window's Settings or pass --keys file:PATH");
#else
    return Text::tr("the system keychain cannot be used; log in to a desktop with a running "
                    "keychain (gnome-keyring, KWallet). To use a passphrase file instead, choose "
                    "it in the window's Settings or pass --keys file:PATH");
#endif
}

std::unexpected<Error> explain(QKeychain::Error error, const QString &words)
{
    switch (error) {
    case QKeychain::AccessDenied:
    case QKeychain::AccessDeniedByUser:
        return failure(ErrorCode::PermissionDenied,
            Text::tr("the system keychain denied access; unlock it and allow Castello to use it"),
            words);
    default:
        return failure(ErrorCode::Unreachable, unusableKeychain(), words);
    }
}

/// Starts the job, which deletes itself, and waits for its end. Nothing = done; else why not.
QCoro::Task<std::optional<QKeychain::Error>> finish(QKeychain::Job *job, QString *words)
{
    job->setInsecureFallback(false);
    job->start();
    const auto finished = co_await qCoro(job, &QKeychain::Job::finished, kPatience);
    if (!finished) {
        co_return std::nullopt;
    }
    *words = job->errorString();
    co_return job->error();
}

/// A keyring that is locked, and that nobody unlocks, says that there is no such entry. Whoever
/// took that for an answer would make a new identity in the place of the one that is there. Source:
/// seen with gnome-keyring 46; Secret Service API, property Locked of a collection.
QCoro::Task<bool> isLocked()
{
#ifdef CASTELLO_HAS_DBUS
    QDBusMessage question = QDBusMessage::createMethodCall(u"org.freedesktop.secrets"_s,
        u"/org/freedesktop/secrets/aliases/default"_s,
        u"org.freedesktop.DBus.Properties"_s,
        u"Get"_s);
    question << u"org.freedesktop.Secret.Collection"_s << u"Locked"_s;
    question.setAutoStartService(false);
    QDBusPendingCallWatcher answer(QDBusConnection::sessionBus().asyncCall(question));
    if (!answer.isFinished()) {
        co_await qCoro(&answer, &QDBusPendingCallWatcher::finished, kPatience);
    }
    const QDBusPendingReply<QDBusVariant> reply = answer;
    co_return reply.isFinished() && !reply.isError() && reply.value().variant().toBool();
#else
    co_return false;
#endif
}

std::unexpected<Error> timeout()
{
    return failure(ErrorCode::Timeout,
        Text::tr("the system keychain did not respond within %n minute(s); unlock it and try again",
            nullptr,
            int(kPatience.count())));
}

Async<std::optional<Secret>> readEntry(QString name)
{
    auto *job = new QKeychain::ReadPasswordJob(kService);
    job->setKey(keyOf(name));
    QString words;
    const auto error = co_await finish(job, &words);
    if (!error) {
        co_return timeout();
    }
    if (*error == QKeychain::EntryNotFound && co_await isLocked()) {
        co_return explain(QKeychain::AccessDenied, words);
    }
    if (*error == QKeychain::EntryNotFound) {
        co_return std::optional<Secret>();
    }
    if (*error != QKeychain::NoError) {
        co_return explain(*error, words);
    }
    co_return std::optional(Secret(job->binaryData()));
}

Async<void> change(QKeychain::Job *job)
{
    QString words;
    const auto error = co_await finish(job, &words);
    if (!error) {
        co_return timeout();
    }
    if (*error != QKeychain::NoError && *error != QKeychain::EntryNotFound) {
        co_return explain(*error, words);
    }
    co_return {};
}

} // namespace

Async<std::optional<Secret>> KeychainKeyStore::read(QString name)
{
    return readEntry(std::move(name));
}

Async<void> KeychainKeyStore::write(QString name, Secret value)
{
    auto *job = new QKeychain::WritePasswordJob(kService);
    job->setKey(keyOf(name));
    job->setBinaryData(value.reveal().toByteArray());
    return change(job);
}

Async<void> KeychainKeyStore::remove(QString name)
{
    auto *job = new QKeychain::DeletePasswordJob(kService);
    job->setKey(keyOf(name));
    return change(job);
}

QString KeychainKeyStore::description() const
{
    return Text::tr("the system keychain");
}

} // namespace castello
