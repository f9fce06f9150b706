// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/castle/neededsecrets.h"

#include "model/base/text.h"
#include "model/castle/secretreferences.h"

#include <algorithm>

namespace castello {

bool NeededSecret::accepts(const Secret &value) const
{
    const QByteArrayView text = value.reveal().trimmed();
    switch (form) {
    case Form::KeyPair:
    case Form::Login:
        return text.indexOf(':') > 0 && text.indexOf(':') < text.size() - 1;
    case Form::Url:
        return text.startsWith("https://") || text.startsWith("http://");
    case Form::Text:
    case Form::Token:
        break;
    }
    return !text.isEmpty();
}

QList<NeededSecret> neededSecrets(const Castle &castle)
{
    using Form = NeededSecret::Form;
    QList<NeededSecret> secrets;
    const auto add = [&secrets](const NeededSecret &secret) {
        if (!secret.entry.isEmpty()
            && !std::ranges::contains(secrets, secret.entry, &NeededSecret::entry)) {
            secrets.append(secret);
        }
    };
    for (const auto &repository :
        {castle.gitops.workloads, std::optional<GitRepository>(castle.gitops.infrastructure)}) {
        if (repository && repository->remote.startsWith(u"https://")) {
            add({repository->credentials,
                Text::tr("Access token that can push to %1").arg(repository->remote),
                Form::Token});
        }
    }
    const Components &components = castle.components;
    if (const auto &backups = components.backups; backups && backups->isBucket()) {
        add({backups->credentials,
            Text::tr("S3 keys for %1")
                .arg(backups->endpoint.isEmpty() ? backups->target : backups->endpoint),
            Form::KeyPair});
    }
    if (components.certManager && components.certManager->challenge != AcmeChallenge::Http) {
        add({components.certManager->dnsCredentials,
            Text::tr("API token of the DNS provider, with permission to edit records"),
            Form::Token});
    }
    if (components.alerts) {
        add({components.alerts->credentials, Text::tr("Webhook URL for Flux alerts"), Form::Url});
    }
    for (const auto &[server, entry] : castle.sources.credentials.asKeyValueRange()) {
        add({entry, Text::tr("Login for the registry %1").arg(server), Form::Login});
    }
    for (const HelmChart &chart : castle.charts) {
        add({chart.credentials,
            Text::tr("Login for the registry %1").arg(serverOf(chart.repository)),
            Form::Login});
    }
    for (const QString &entry : referencedEntries(castle)) {
        add({entry, Text::tr("Secret in a Talos patch")});
    }
    for (const auto &[name, app] : castle.apps.asKeyValueRange()) {
        add({app.credentials,
            Text::tr("Registry login for the image of %1").arg(name),
            Form::Login});
        for (const auto &[variable, entry] : app.secrets.asKeyValueRange()) {
            add({entry, Text::tr("Variable %1 of the application %2").arg(variable, name)});
        }
    }
    return secrets;
}

} // namespace castello
