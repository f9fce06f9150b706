// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/secretcommands.h"

#include "app/import/importjob.h"
#include "app/widgets/formdialog.h"
#include "backends/engine/core/site.h"
#include "backends/engine/secrets/sitesecrets.h"
#include "backends/opening/setup/keyentries.h"
#include "backends/providers/credentials.h"
#include "backends/secrets/pki/talosbundle.h"
#include "model/base/text.h"
#include "model/castle/neededsecrets.h"

#include <QDialog>
#include <QDir>
#include <QLineEdit>
#include <QRegularExpression>
#include <QUrl>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QLineEdit *addEntryField(FormDialog *dialog, const Castle &castle)
{
    QStringList names;
    std::ranges::transform(neededSecrets(castle), std::back_inserter(names), &NeededSecret::entry);
    QLineEdit *field = dialog->addField(u"secretEntry"_s, Text::tr("Name of the key store entry"));
    field->setPlaceholderText(names.join(u", "));
    return field;
}

/// Key stores may ignore case and punctuation in a name.
QString refusalOfEntry(const QString &entry)
{
    static const QRegularExpression ageKey(
        u"\\Aage.operator\\z"_s, QRegularExpression::CaseInsensitiveOption);
    return entry.isEmpty() ? Text::tr("Enter the name of the key store entry.")
        : entry.contains(ageKey)
        ? Text::tr("This entry holds your age key. Manage it in the set-up checklist.")
        : QString();
}

Async<void> saveSecret(QString entry, Secret value, std::shared_ptr<KeyStore> keys)
{
    CASTELLO_CO_CHECK(storeSecret(keys, entry, value));
    co_return {};
}

Async<QString> afterward(Async<void> work, QString success)
{
    CASTELLO_CO_CHECK(std::move(work));
    co_return success;
}

Async<QString> importBundle(SiteRequest request, QString path, std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openSite(request, Reach::Files, stop));
    const ImportAccess access {site->keys, site->addresses};
    CASTELLO_CO_TRY(file, openImportedFile(path, access));
    const auto bundle = readSecretsYaml(controlPlaneConfigIn(file.text));
    if (!bundle) {
        co_return std::unexpected(Error(bundle.error()).within(path));
    }
    CASTELLO_CO_CHECK(adoptSecrets(site, *bundle, stop));
    co_return Text::tr("The cluster's secrets are now stored, encrypted, in %1.")
        .arg(bundlePath(*site));
}

} // namespace

SecretCommands::SecretCommands(const Context &context)
    : JobCommands(context, u"secretMessage"_s)
{
    m_actions->add(u"secret.set"_s,
        tr("Enter a secret…"),
        tr("Saves a token, a password or keys in the key store"),
        this,
        [this] { askForSecret({}); });
    m_actions->add(u"secret.allow"_s,
        tr("Allow sending a secret to another server…"),
        tr("A secret is sent only to the servers that it is allowed for"),
        this,
        [this] { askToAllow(); });
    m_actions->add(u"secret.remove"_s,
        tr("Remove a secret…"),
        tr("Deletes an entry of the key store"),
        this,
        [this] { askToRemove(); });
    addAtSite(u"secret.import"_s,
        tr("Import Talos secrets…"),
        tr("Imports the secrets of an existing cluster from its secrets.yaml or a control plane "
           "config"),
        [this](const SiteRequest &site) {
            askForPath(m_parent,
                tr("Choose secrets.yaml or a control plane config"),
                PathKind::ExistingFile,
                QDir::homePath(),
                [this, site](const QString &path) {
                    perform(tr("Importing the secrets…"),
                        [=](const Say &, const std::stop_token &stop) {
                            return importBundle(site, path, stop);
                        });
                });
        });
}

void SecretCommands::askForSecret(const QString &entry)
{
    using Form = NeededSecret::Form;
    const QList<NeededSecret> needed = neededSecrets(m_workspace->access.castle());
    const auto describe = [needed](const QString &name) {
        const auto found = std::ranges::find(needed, name, &NeededSecret::entry);
        return found == needed.cend() ? NeededSecret {name, tr("Enter a secret")} : *found;
    };
    const Form form = describe(entry).form;
    auto *dialog = new FormDialog(m_parent,
        u"secretDialog"_s,
        describe(entry).purpose,
        tr("The secret is saved in the key store, never in the castle file, and replaces an "
           "earlier value."),
        tr("Save"));
    const QLineEdit *name
        = entry.isEmpty() ? addEntryField(dialog, m_workspace->session.castle()) : nullptr;
    const QLineEdit *user = form == Form::KeyPair || form == Form::Login
        ? dialog->addField(
              u"secretUser"_s, form == Form::Login ? tr("User name") : tr("Access key ID"))
        : nullptr;
    const QLineEdit *value = dialog->addSecretField(u"secretValue"_s,
        form == Form::KeyPair     ? tr("Secret access key")
            : form == Form::Login ? tr("Password")
            : form == Form::Token ? tr("Token")
            : form == Form::Url   ? u"URL"_s
                                  : tr("Value"));
    dialog->setCheck([=, this] {
        const NeededSecret secret = describe(name != nullptr ? name->text().trimmed() : entry);
        const Secret typed(
            ((user != nullptr ? user->text().trimmed() + u':' : QString()) + value->text())
                .toUtf8());
        if (const QString refusal = refusalOfEntry(secret.entry); !refusal.isEmpty()) {
            return refusal;
        }
        if (!secret.accepts(typed)) {
            return secret.form == Form::Url ? tr("Enter a URL that begins with https://.")
                : user != nullptr || secret.form == Form::Text || secret.form == Form::Token
                ? tr("Fill in every field.")
                : tr("Enter both values, separated by a colon: ID:SECRET.");
        }
        changeKeys(std::bind_front(saveSecret, secret.entry, typed),
            tr("“%1” is saved in the key store.").arg(secret.entry));
        return QString();
    });
    dialog->open();
}

void SecretCommands::askToAllow()
{
    auto *dialog = new FormDialog(m_parent,
        u"secretDialog"_s,
        tr("Allow sending a secret to another server"),
        tr("Any castle file can then send this secret to that server. Allow only your own "
           "servers."),
        tr("Allow this server"));
    const QLineEdit *name = addEntryField(dialog, m_workspace->session.castle());
    const QLineEdit *server
        = dialog->addField(u"secretServer"_s, tr("Server, as https://HOST:PORT"));
    dialog->setCheck([=] {
        const auto parsed = serverAt(QUrl(server->text().trimmed()));
        return parsed ? refusalOfEntry(name->text().trimmed()) : parsed.error().message;
    });
    connect(dialog, &QDialog::accepted, this, [=, this] {
        const QString entry = name->text().trimmed();
        const QUrl url(server->text().trimmed());
        changeKeys(
            [=](const std::shared_ptr<KeyStore> &keys) { return allowServer(keys, entry, url); },
            Text::tr("Castles may now send the secret “%1” to %2.").arg(entry, *serverAt(url)));
    });
    dialog->open();
}

void SecretCommands::askToRemove()
{
    auto *dialog = new FormDialog(m_parent,
        u"secretDialog"_s,
        tr("Remove a secret"),
        tr("Removing a secret cannot be undone. Other castles may use the same key store entry."),
        tr("Remove the secret"));
    const QLineEdit *name = addEntryField(dialog, m_workspace->session.castle());
    dialog->setCheck([name] { return refusalOfEntry(name->text().trimmed()); });
    connect(dialog, &QDialog::accepted, this, [this, name] {
        const QString entry = name->text().trimmed();
        changeKeys([entry](const std::shared_ptr<KeyStore> &keys) { return keys->remove(entry); },
            tr("“%1” is no longer in the key store.").arg(entry));
    });
    dialog->open();
}

void SecretCommands::changeKeys(
    const std::function<Async<void>(std::shared_ptr<KeyStore>)> &edit, const QString &success)
{
    const auto keys = m_workspace->access.keyStore();
    if (!keys) {
        fail(keys.error());
        return;
    }
    start<QString>(
        tr("Updating the key store…"),
        [=](const Say &, const std::stop_token &) { return afterward(edit(*keys), success); },
        [this](const QString &text) {
            succeed(text, true);
            m_workspace->live.outdatePlan();
            Q_EMIT m_workspace->access.keysChanged();
        });
}

} // namespace castello
