// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"
#include "model/providers/talosplatform.h"

#include <span>

namespace castello {

class Findings;
struct Machine;
class ProviderPlanner;
struct FailureSignature;
struct RuleEntry;
struct Porting;
struct TofuInput;
struct TofuProject;
namespace grammar {
struct ProviderKeys;
}

/// How people speak of a kind of provider; translated.
struct ProviderWords
{
    QString host {}; ///< what a host is there: “availability zone”
    QString id {}; ///< what the id of a VM is called: “instance ID”
    QString network {}; ///< where ProviderKind::networks: “switch %1”
    QString server {}; ///< where its settings have a `url`: “the server of “%1””
    QString lostHost {}; ///< how it is told that a host is gone for good; empty = it need not be
};

/// A provider's own names for the castle's networks.
struct NetworkNames
{
    QString key; ///< of the mapping in `providers.NAME`
    QString usual; ///< that a newly connected network gets
    QMap<QString, QString> &(*in)(ProviderSettings &);
};

enum class GroupEdit { Added, Placed, Scaled };

/// Everything that is known of a kind of provider without asking anybody. What has a default may be
/// left out.
struct ProviderKind
{
    QString
        type; ///< as `type:` says, and as its folders and its definition in the schema are called
    QString title; ///< its makers' name for it
    QString usualHost; ///< name of a host that is newly drawn
    TalosPlatform platform;
    const ProviderPlanner &planner;
    ProviderWords (*words)();
    const grammar::ProviderKeys *keys = nullptr; ///< null only of an ExternalProvider
    QString idKey = QStringLiteral("id"); ///< the attribute of plans that holds the id of a VM
    std::optional<NetworkNames> networks {};

    /// Its own rules, on its own providers and groups, and their entries for the catalogue.
    void (*validate)(const Castle &, Findings &) = [](const Castle &, Findings &) { };
    std::span<const RuleEntry> (*rules)() = nullptr;
    /// What its steps are known to fail of.
    std::span<const FailureSignature> (*failures)() = nullptr;

    /// For a castle that gets its first host; needed of the first kind only.
    ProviderSettings (*usualSettings)(const Castle &) = nullptr;
    /// Keeps its options of a group that lives there in step with an edit.
    void (*fitGroup)(const Castle &, Group &, GroupEdit)
        = [](const Castle &, Group &, GroupEdit) { };
    /// Machine::preferredId
    QString (*preferredId)(const Group &, int ordinal)
        = [](const Group &, int) { return QString(); };
    /// Its files and variables in an OpenTofu project; null = there is no such project.
    void (*addToTofu)(const TofuInput &, TofuProject &) = nullptr;
    /// The size of a machine's disks that are not on the storage which HostCapacity describes.
    Mebibytes (*spaceElsewhere)(const Castle &, const Machine &)
        = [](const Castle &, const Machine &) { return Mebibytes(); };
    /// Of a cloud, to which any castle can be taken: porting.h. Null = groups name its hosts.
    const Porting *porting = nullptr;
    /// What people call a host there; null = as the castle does.
    QString (*hostTitle)(const ProviderSettings &, const QString &host) = nullptr;
    /// What they call a machine's size: `t3.medium`. Null = cores and memory say it.
    QString (*sizeName)(const Castle &, const Machine &) = nullptr;
};

/// Empty settings of every kind that a document can name, in the order of ProviderSettings.
[[nodiscard]] const QList<ProviderSettings> &blankProviders();
/// Their kinds.
[[nodiscard]] QList<const ProviderKind *> providerKinds();

/// Their titles, as an enumeration in a sentence.
[[nodiscard]] QString providerTitles();

[[nodiscard]] const ProviderKind &kindOf(const ProviderSettings &provider);
/// What a castle gets that has no provider.
[[nodiscard]] const ProviderKind &usualKind();
/// The usual kind where the castle does not know the host's provider.
[[nodiscard]] const ProviderKind &kindAt(const Castle &castle, const HostRef &host);
/// Each once; the usual kind for a castle without providers.
[[nodiscard]] QList<const ProviderKind *> kindsOf(const Castle &castle);
/// Where its machines live; while it has no host, wherever they could.
[[nodiscard]] QList<const ProviderKind *> kindsOf(const Castle &castle, const Group &group);

/// The castle's providers of one kind, by key.
template <class Settings>
[[nodiscard]] QMap<QString, Settings> providersOf(const Castle &castle)
{
    QMap<QString, Settings> found;
    for (const auto &[key, provider] : castle.providers.asKeyValueRange()) {
        if (const auto *own = std::get_if<Settings>(&provider)) {
            found.insert(key, *own);
        }
    }
    return found;
}

/// Hosts that the castle may use, besides those that groups name.
[[nodiscard]] QStringList hostsOf(const ProviderSettings &provider);
[[nodiscard]] QStringList &hostsOf(ProviderSettings &provider);
/// Its URL, else the title of its kind.
[[nodiscard]] QString serverOf(const ProviderSettings &provider);
/// What it calls the network with this key; empty = nothing.
[[nodiscard]] QString networkAt(ProviderSettings provider, const QString &network);
/// Gives the network its usual name there, unless it has one or needs none.
void connectNetwork(ProviderSettings &provider, const QString &network);
void disconnectNetwork(ProviderSettings &provider, const QString &network);

} // namespace castello
