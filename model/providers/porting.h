// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"

namespace castello {

struct ObservedWorld;

/// One castle file, and a cluster of it in each cloud that it names: docs/aws.md. What lives in a
/// cloud is a castle of its own, made of the file's. It has the same id and machines, and another
/// name, other secrets and other folders.

/// What becomes of one part of a castle.
struct PortRow
{
    enum class Fate {
        Same,
        Changed, ///< Castello puts something else in its place
        Manual, ///< a person has to see to it
        Refused, ///< no deploy until it is changed
    };

    Fate fate = Fate::Same;
    QString subject; ///< keys of the castle
    QString outcome; ///< translated
};

/// Stable: `changed`.
[[nodiscard]] QString toString(PortRow::Fate fate);
/// A translated heading.
[[nodiscard]] QString titleOf(PortRow::Fate fate);

inline constexpr double kHoursAMonth = 730;

struct PortReport
{
    QList<PortRow> rows; ///< by fate
    double dollarsPerHour = 0;
    QString cost; ///< translated: that, and how it was worked out
    bool hasUnknownPrices = false; ///< dollarsPerHour leaves something out

    [[nodiscard]] bool isRefused() const;
};

/// What a diagram shows of a cloud deployment. All texts are translated.
struct CloudTopology
{
    QString region {}; ///< “Region eu-central-1”
    QString network {}; ///< what its network is called: “VPC”
    QMap<QString, QString> subnets {}; ///< CIDR by host
    QString balancer {}; ///< “Network Load Balancer”
    bool isApiPublic = false; ///< whether the balancer accepts API requests from any address
    QStringList webAccess {}; ///< the networks that reach ports 80 and 443; empty = any address
};

/// The resources that exist at a cloud provider and are charged.
struct CloudCharges
{
    QStringList resources {}; ///< translated; empty = nothing is charged
    double dollarsPerHour = 0;
    bool hasUnknownPrices = false; ///< dollarsPerHour leaves something out
};

/// ProviderKind::porting
struct Porting
{
    /// Of the castle that gets its first provider of this kind.
    ProviderSettings (*usualSettings)();
    /// Takes out or changes what is of no use there. Its one provider is this one, whose hosts the
    /// groups have or are to get.
    void (*adapt)(Castle &replica);
    /// Rows and cost of what is its own affair.
    PortReport (*report)(const Castle &origin, const Castle &replica);
    CloudTopology (*topology)(const Castle &replica);
    CloudCharges (*charges)(const Castle &replica, const ObservedWorld &world);
};

/// Keys of the providers that are clouds.
[[nodiscard]] QStringList cloudsOf(const Castle &castle);

/// The castle as it lives at a cloud; with any other `provider`, as it lives where its groups say,
/// without clouds that they do not name. A replica stays as it is.
[[nodiscard]] Castle castleAt(const Castle &castle, const QString &provider = {});

/// The same for a key that a person gave; empty = where its groups say. Errors: InvalidInput (no
/// such provider; machines cannot be made there).
[[nodiscard]] Result<Castle> checkedCastleAt(const Castle &castle, const QString &provider);

/// Precondition: `cloud` is among cloudsOf.
[[nodiscard]] PortReport portReport(const Castle &castle, const QString &cloud);

inline constexpr QLatin1StringView kReplicaFolderPrefix {"at-"};

/// Where a file lies, from the castle's folder, of which each cluster has its own.
[[nodiscard]] QString ownFile(const Castle &castle, const QString &name);

/// By which its generated files are told from those of the castle's other clusters.
[[nodiscard]] QUuid generatorIdOf(const Castle &castle, const QUuid &castleId);

/// Whether a provider's balancer leads to its ingress.
[[nodiscard]] bool hasProviderBalancer(const Castle &castle);

} // namespace castello
