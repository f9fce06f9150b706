// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/keystores/passphrasekeystore.h"

#include "backends/async/pool.h"
#include "backends/secrets/age/age.h"
#include "backends/secrets/encryptedfile.h"
#include "model/base/text.h"
#include "model/yaml/yamlemitter.h"
#include "model/yaml/yamlreader.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QLockFile>

#include <mutex>

namespace castello {

/// The file and its passphrase. `entries` and `change` take a second each and block: they run in
/// the thread pool, one at a time.
class PassphraseKeyStore::File
{
public:
    File(QString path, AskPassphrase ask, int workFactor)
        : m_path(std::move(path))
        , m_ask(std::move(ask))
        , m_workFactor(workFactor)
    { }

    [[nodiscard]] const QString &path() const { return m_path; }

    [[nodiscard]] Result<void> unlock()
    {
        const std::scoped_lock lock(m_mutex);
        if (!m_passphrase.isEmpty()) {
            return {};
        }
        return m_ask(QFile::exists(m_path) ? Purpose::OpenFile : Purpose::CreateFile)
            .transform([this](const Secret &passphrase) { m_passphrase = passphrase; });
    }

    [[nodiscard]] Result<YamlValue> entries()
    {
        const std::scoped_lock lock(m_mutex);
        return load();
    }

    [[nodiscard]] Result<void> change(const std::function<void(YamlValue &)> &edit)
    {
        const std::scoped_lock lock(m_mutex);
        QDir().mkpath(QFileInfo(m_path).absolutePath());
        QLockFile otherProcesses(m_path + QStringLiteral(".lock"));
        otherProcesses.setStaleLockTime(0); // only the end of its owner frees it
        // In a folder that cannot be written, the write below fails with the better message.
        if (!otherProcesses.tryLock(std::chrono::minutes(2))
            && otherProcesses.error() == QLockFile::LockFailedError) {
            return failure(ErrorCode::Conflict,
                Text::tr("another program is changing %1; wait until it has finished and try again")
                    .arg(m_path));
        }
        return load()
            .and_then([&](YamlValue entries) {
                edit(entries);
                const Secret text(emitYaml(entries));
                return encryptWithPassphrase(text.reveal(), m_passphrase, m_workFactor);
            })
            .and_then([this](const QByteArray &file) { return writeEncryptedFile(m_path, file); });
    }

private:
    Result<YamlValue> load()
    {
        const auto file = readEncryptedFile(m_path);
        if (!file) {
            return std::unexpected(file.error());
        }
        if (!*file) {
            return YamlValue::mapping();
        }
        const auto text
            = *file == m_ciphertext ? m_plaintext : decryptWithPassphrase(**file, m_passphrase);
        if (!text) {
            m_passphrase = Secret();
            m_ciphertext.reset();
            return std::unexpected(Error(text.error()).within(m_path));
        }
        m_ciphertext = *file;
        m_plaintext = *text;
        const auto entries = readYaml(text->reveal());
        if (!entries || !entries->isMapping()) {
            return failure(ErrorCode::InvalidInput,
                Text::tr("%1 is not a Castello key store; move the file elsewhere, so that a new "
                         "one can be created")
                    .arg(m_path));
        }
        return *entries;
    }

    const QString m_path;
    const AskPassphrase m_ask;
    const int m_workFactor;
    std::mutex m_mutex;
    Secret m_passphrase;
    /// The file as it was last decrypted. While it is the same, a read needs no key derivation.
    std::optional<QByteArray> m_ciphertext;
    Secret m_plaintext;
};

namespace {

/// Secrets are bytes, YAML is text.
YamlValue toYaml(const Secret &value)
{
    return QString::fromLatin1(value.reveal().toByteArray().toBase64());
}

Secret fromYaml(const YamlValue &value)
{
    return Secret(QByteArray::fromBase64(value.text().toLatin1()));
}

template <class File>
Async<std::optional<Secret>> readEntry(std::shared_ptr<File> file, QString name)
{
    if (!QFile::exists(file->path())) {
        co_return std::optional<Secret>();
    }
    if (auto unlocked = file->unlock(); !unlocked) {
        co_return std::unexpected(std::move(unlocked).error());
    }
    const auto entries = co_await runInPool([file] { return file->entries(); });
    if (!entries) {
        co_return std::unexpected(entries.error());
    }
    const YamlValue *value = entries->find(name);
    co_return value ? std::optional(fromYaml(*value)) : std::nullopt;
}

template <class File>
Async<void> changeFile(std::shared_ptr<File> file, std::function<void(YamlValue &)> edit)
{
    if (auto unlocked = file->unlock(); !unlocked) {
        co_return std::unexpected(std::move(unlocked).error());
    }
    const auto changed = co_await runInPool([file, edit] { return file->change(edit); });
    co_return changed;
}

} // namespace

PassphraseKeyStore::PassphraseKeyStore(QString path, AskPassphrase ask)
    : PassphraseKeyStore(std::move(path), std::move(ask), kAgeWorkFactor)
{ }

PassphraseKeyStore::PassphraseKeyStore(QString path, AskPassphrase ask, int workFactor)
    : m_file(std::make_shared<File>(std::move(path), std::move(ask), workFactor))
{ }

PassphraseKeyStore::~PassphraseKeyStore() = default;

Async<std::optional<Secret>> PassphraseKeyStore::read(QString name)
{
    return readEntry(m_file, std::move(name));
}

Async<void> PassphraseKeyStore::write(QString name, Secret value)
{
    return changeFile(
        m_file, [name, value](YamlValue &entries) { entries.insert(name, toYaml(value)); });
}

Async<void> PassphraseKeyStore::remove(QString name)
{
    if (!QFile::exists(m_file->path())) {
        co_return {};
    }
    co_return co_await changeFile(m_file, [name](YamlValue &entries) { entries.remove(name); });
}

QString PassphraseKeyStore::description() const
{
    return Text::tr("the encrypted file %1").arg(m_file->path());
}

} // namespace castello
