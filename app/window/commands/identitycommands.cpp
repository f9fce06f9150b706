// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/identitycommands.h"

#include "app/run/enginethread.h"
#include "model/providers/providerkind.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QMimeData>
#include <QPointer>

namespace castello {

using namespace Qt::StringLiterals;

IdentityCommands::IdentityCommands(
    RunController *run, ActionRegistry *actions, MessageArea *messages, QObject *parent)
    : QObject(parent)
    , m_run(run)
    , m_messages(messages)
{
    QAction *action = actions->add(u"castle.copyIdentity"_s, tr("Copy my age ke&y"));
    describe(action,
        tr("Copies the key that decrypts your castles' secrets to the clipboard, so that you can "
           "store it safely"));
    connect(action, &QAction::triggered, this, &IdentityCommands::copy);
}

void IdentityCommands::askToKeepACopy()
{
    tell(Message::Kind::Warning,
        tr("An age key was created for you and is stored only in %1. It "
           "decrypts the secrets of your castles: if you lose it, you lose those secrets. Keep a "
           "copy, for example in a password manager.")
            .arg(keyStoreName()),
        {{u"copyIdentity"_s, tr("Copy the age &key"), [this] { copy(); }}});
}

void IdentityCommands::copy()
{
    const auto keys = m_run->access().keyStore();
    if (!keys) {
        give(std::unexpected(keys.error()));
        return;
    }
    m_run->engine().start<std::optional<Secret>>(
        [keys = *keys] { return keys->read(kOperatorIdentityName); },
        m_run,
        [self = QPointer(this)](const Result<std::optional<Secret>> &identity) {
            if (self) {
                self->give(identity);
            }
        });
}

void IdentityCommands::give(const Result<std::optional<Secret>> &identity)
{
    if (!identity) {
        tell(Message::Kind::Error, identity.error().toString());
    } else if (!*identity) {
        tell(Message::Kind::Information,
            tr("There is no age key in %1 yet. Castello creates one when you connect to %2.")
                .arg(keyStoreName(), usualKind().title));
    } else {
        auto *copied = new QMimeData;
        copied->setText(QString::fromUtf8((*identity)->reveal().toByteArray()));
        // The mark by which clipboard managers, KDE's for one, know what they must not keep.
        copied->setData(u"x-kde-passwordManagerHint"_s, "secret");
        QGuiApplication::clipboard()->setMimeData(copied);
        tell(Message::Kind::Success,
            tr("Your age key is on the clipboard. Paste it in a safe place, then copy "
               "something else to clear the clipboard."));
    }
}

void IdentityCommands::tell(
    Message::Kind kind, const QString &text, const QList<MessageAction> &actions)
{
    m_messages->post({u"identityMessage"_s, kind, text, actions});
}

QString IdentityCommands::keyStoreName() const
{
    const auto keys = m_run->access().keyStore();
    return keys ? (*keys)->description() : QString();
}

} // namespace castello
