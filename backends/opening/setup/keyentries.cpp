// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/opening/setup/keyentries.h"

#include "backends/engine/core/folders.h"
#include "backends/engine/secrets/exports.h"
#include "backends/providers/credentials.h"
#include "backends/secrets/keystores/operatoridentity.h"
#include "model/base/text.h"
#include "model/document/realpath.h"
#include "model/system/files.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>
#include <QJsonObject>
#include <QJsonValue>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QString backupRecordFile()
{
    return stateFolder() + u"/age-backups.json"_s;
}

QJsonObject backupRecords()
{
    QFile file(backupRecordFile());
    return file.open(QIODevice::ReadOnly) ? QJsonDocument::fromJson(file.readAll()).object()
                                          : QJsonObject();
}

Result<void> recordBackup(const QString &recipient, const QString &file)
{
    QJsonObject records = backupRecords();
    records[recipient] = QJsonObject {
        {u"file"_s, file}, {u"verified"_s, QDate::currentDate().toString(Qt::ISODate)}};
    QDir().mkpath(stateFolder());
    return replaceFile(backupRecordFile(), QJsonDocument(records).toJson(), Readers::Owner);
}

Secret readKeyFile(const QString &path)
{
    constexpr qint64 kLargest = 1 << 16;
    QFile file(path);
    return Secret(QFileInfo(path).isFile() && file.open(QIODevice::ReadOnly | QIODevice::Unbuffered)
            ? file.read(kLargest)
            : QByteArray());
}

/// Empty if the text holds no age identity.
QString recipientOfKey(const Secret &text)
{
    const auto identities = AgeIdentity::parseFile(text);
    return identities && !identities->isEmpty() ? identities->first().recipient().toString()
                                                : QString();
}

} // namespace

Async<QStringList> storeSecret(std::shared_ptr<KeyStore> keys, QString entry, Secret value)
{
    if (entry == kOperatorIdentityName) {
        if (auto identities = AgeIdentity::parseFile(value); !identities) {
            co_return std::unexpected(std::move(identities)
                    .error()
                    .within(Text::tr("nothing was stored in the key store")));
        }
    }
    CASTELLO_CO_TRY(before, keys->read(entry));
    const KeptLogin login {value, before ? KeptLogin::parse(*before).servers : QStringList()};
    CASTELLO_CO_CHECK(keys->write(entry, login.toEntry()));
    co_return login.servers;
}

Async<QString> addAgeKey(std::shared_ptr<KeyStore> keys, QString file)
{
    CASTELLO_CO_TRY(present, keys->read(kOperatorIdentityName));
    if (present) {
        co_return failure(ErrorCode::Conflict,
            Text::tr("The key store already has an age key. It was not replaced, because your "
                     "castles' secrets need it."));
    }
    if (file.isEmpty()) {
        CASTELLO_CO_TRY(identity, makeOperatorIdentity(keys));
        co_return identity.recipient().toString();
    }
    const Secret text = readKeyFile(file);
    const QString recipient = recipientOfKey(text);
    if (recipient.isEmpty()) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("%1 holds no age key. Choose a file that Castello or age-keygen wrote.")
                .arg(file));
    }
    CASTELLO_CO_CHECK(keys->write(kOperatorIdentityName, text));
    co_return recordBackup(recipient, file).transform([&recipient] { return recipient; });
}

Async<void> backUpAgeKey(std::shared_ptr<KeyStore> keys, QString file, QString castleFile)
{
    const QString boundary = castleBoundary(QFileInfo(castleFile).absolutePath());
    if (isInside(boundary, file)) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("The age key was not saved in %1, because that folder holds the secrets that "
                     "it decrypts. Choose another drive or folder.")
                .arg(boundary));
    }
    CASTELLO_CO_TRY(key, keys->read(kOperatorIdentityName));
    if (!key) {
        co_return failure(ErrorCode::NotFound, Text::tr("The key store has no age key."));
    }
    const QString recipient = recipientOfKey(*key);
    if (const QString other = recipientOfKey(readKeyFile(file));
        !other.isEmpty() && other != recipient) {
        co_return failure(ErrorCode::Conflict,
            Text::tr("%1 holds another age key and was not replaced. Choose another name.")
                .arg(file));
    }
    if (const auto written
        = replaceFile(file, key->reveal().trimmed().toByteArray() + '\n', Readers::Owner);
        !written) {
        co_return written;
    }
    if (recipientOfKey(readKeyFile(file)) != recipient) {
        co_return failure(ErrorCode::Unexpected,
            Text::tr("The age key could not be read back from %1. Choose another drive.")
                .arg(file));
    }
    co_return recordBackup(recipient, file);
}

bool isKeychainUnusable(const Error &error)
{
    return error.message.contains(u"--keys file:PATH"); // the same in every language
}

QString unusableKeychainText()
{
    return Text::tr("The system keychain is missing or locked. Unlock it, or keep your secrets in "
                    "a file with a passphrase.");
}

std::optional<AgeKeyBackup> findAgeKeyBackup(const QString &recipient)
{
    const QJsonValue record = backupRecords().value(recipient);
    const QString file = record[u"file"].toString();
    if (QFileInfo::exists(file)) {
        return recipientOfKey(readKeyFile(file)) == recipient
            ? std::optional(AgeKeyBackup {file, QDate::currentDate()})
            : std::nullopt;
    }
    const QDate verified = QDate::fromString(record[u"verified"].toString(), Qt::ISODate);
    return verified.isValid() ? std::optional(AgeKeyBackup {file, verified}) : std::nullopt;
}

} // namespace castello
