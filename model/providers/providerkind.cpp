// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/providers/providerkind.h"

#include <QLocale>

namespace castello {

namespace {

template <class... Settings>
QList<ProviderSettings> oneOfEach(std::type_identity<std::variant<Settings...>>)
{
    QList<ProviderSettings> all {Settings()...};
    all.removeAll(ProviderSettings(ExternalProvider()));
    return all;
}

void addOnce(QList<const ProviderKind *> &kinds, const ProviderKind &kind)
{
    if (!kinds.contains(&kind)) {
        kinds.append(&kind);
    }
}

} // namespace

const QList<ProviderSettings> &blankProviders()
{
    static const auto all = oneOfEach(std::type_identity<ProviderSettings>());
    return all;
}

QList<const ProviderKind *> providerKinds()
{
    QList<const ProviderKind *> kinds;
    for (const ProviderSettings &provider : blankProviders()) {
        kinds.append(&kindOf(provider));
    }
    return kinds;
}

QString providerTitles()
{
    QStringList titles;
    std::ranges::transform(providerKinds(), std::back_inserter(titles), &ProviderKind::title);
    return QLocale().createSeparatedList(titles);
}

const ProviderKind &kindOf(const ProviderSettings &provider)
{
    return *std::visit([](const auto &own) { return own.kind(); }, provider);
}

const ProviderKind &usualKind()
{
    return kindOf(blankProviders().first());
}

const ProviderKind &kindAt(const Castle &castle, const HostRef &host)
{
    const auto provider = castle.providers.constFind(host.provider);
    return provider == castle.providers.cend() ? usualKind() : kindOf(*provider);
}

QList<const ProviderKind *> kindsOf(const Castle &castle)
{
    QList<const ProviderKind *> kinds;
    for (const ProviderSettings &provider : castle.providers) {
        addOnce(kinds, kindOf(provider));
    }
    return kinds.isEmpty() ? QList {&usualKind()} : kinds;
}

QList<const ProviderKind *> kindsOf(const Castle &castle, const Group &group)
{
    QList<const ProviderKind *> kinds;
    for (const HostRef &host : group.hosts) {
        addOnce(kinds, kindAt(castle, host));
    }
    for (const MachineOverride &difference : group.overrides) {
        if (difference.host) {
            addOnce(kinds, kindAt(castle, *difference.host));
        }
    }
    return kinds.isEmpty() ? kindsOf(castle) : kinds;
}

QStringList hostsOf(const ProviderSettings &provider)
{
    return std::visit([](const auto &own) { return own.hosts; }, provider);
}

QStringList &hostsOf(ProviderSettings &provider)
{
    return std::visit([](auto &own) -> QStringList & { return own.hosts; }, provider);
}

QString serverOf(const ProviderSettings &provider)
{
    const auto server = [](const auto &own) {
        if constexpr (requires { own.url; }) {
            return own.url;
        } else {
            return own.kind()->title;
        }
    };
    return std::visit(server, provider);
}

QString networkAt(ProviderSettings provider, const QString &network)
{
    const auto &names = kindOf(provider).networks;
    return names ? names->in(provider).value(network) : QString();
}

void connectNetwork(ProviderSettings &provider, const QString &network)
{
    const auto &names = kindOf(provider).networks;
    if (names && !names->in(provider).contains(network)) {
        names->in(provider).insert(network, names->usual);
    }
}

void disconnectNetwork(ProviderSettings &provider, const QString &network)
{
    if (const auto &names = kindOf(provider).networks) {
        names->in(provider).remove(network);
    }
}

} // namespace castello
