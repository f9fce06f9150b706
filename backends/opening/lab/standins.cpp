// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/opening/lab/standins.h"

#include "backends/providers/credentials.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QHash<QString, Secret> placeholdersFor(const Castle &castle)
{
    const Secret login("rehearsal:rehearsal");
    QHash<QString, Secret> entries;
    for (const QString &entry : castle.sources.credentials) {
        entries.insert(entry, login);
    }
    if (const auto &backups = castle.components.backups) {
        entries.insert(backups->credentials, login);
    }
    if (const auto &alerts = castle.components.alerts) {
        entries.insert(alerts->credentials, Secret("https://rehearsal.invalid/alerts"));
    }
    for (const App &app : castle.apps) {
        if (!app.credentials.isEmpty()) {
            entries.insert(app.credentials, login);
        }
        for (const QString &entry : app.secrets) {
            entries.insert(entry, Secret("rehearsal"));
        }
    }
    for (const HelmChart &chart : castle.charts) {
        if (!chart.credentials.isEmpty()) {
            entries.insert(chart.credentials, login);
        }
    }
    for (const QString &entry : referencedEntries(castle)) {
        entries.insert(entry, Secret("rehearsal"));
    }
    return entries;
}

class PlaceholderKeyStore : public KeyStore
{
public:
    PlaceholderKeyStore(std::shared_ptr<KeyStore> keys, const Castle &castle)
        : m_keys(std::move(keys))
        , m_placeholders(placeholdersFor(castle))
    { }

    Async<std::optional<Secret>> read(QString name) override
    {
        CASTELLO_CO_TRY(kept, m_keys->read(name));
        co_return kept || !m_placeholders.contains(name) ? kept : m_placeholders.value(name);
    }

    /// A placeholder is not stored, so it is never bound to the first server that used it.
    Async<void> write(QString name, Secret value) override
    {
        if (m_placeholders.contains(name)
            && m_placeholders.value(name) == KeptLogin::parse(value).credentials) {
            co_return {};
        }
        co_return co_await m_keys->write(name, value);
    }

    Async<void> remove(QString name) override { return m_keys->remove(std::move(name)); }
    [[nodiscard]] QString description() const override { return m_keys->description(); }

private:
    std::shared_ptr<KeyStore> m_keys;
    QHash<QString, Secret> m_placeholders;
};

} // namespace

void useStandIns(Site &site, const QList<AgeIdentity> &operators, const AgeIdentity &cluster)
{
    site.operators.clear();
    for (const AgeIdentity &identity : operators) {
        site.operators.append(identity.recipient().toString());
    }
    if (!site.castle.secrets.cluster.isEmpty()) {
        site.clusterRecipient = cluster.recipient().toString();
    }
    site.clusterIdentity = cluster.toText();
    site.knownHosts = [](const QString &url) -> QByteArray {
        return QUrl(url).host().toUtf8() + " ssh-ed25519 AAAA (rehearsal)\n";
    };
    site.keys = std::make_shared<PlaceholderKeyStore>(site.keys, site.castle);
    site.dnsToken = Secret("(rehearsal)");
}

} // namespace castello
