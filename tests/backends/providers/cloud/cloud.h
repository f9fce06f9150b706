// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/guestpark.h"
#include "model/plan/observed.h"

namespace castello::test {

/// A cloud with the habits of EC2 that an engine must bear, without its wire protocol. Sources:
/// botocore's models of EC2 and ELBv2; the EC2 developer guide on idempotency and eventual
/// consistency.
///
/// It assigns ids, UUIDs (which it does not tell) and addresses, the public one anew at each start.
/// What is new is unknown to other calls for a while. A network is made as often as it is asked
/// for, and cannot be deleted while a machine is in it, nor for minutes after its balancer went.
class Cloud
{
public:
    static constexpr std::chrono::seconds kInconsistent {8};

    enum class State { Pending, Running, Stopping, Stopped, ShuttingDown, Terminated };

    struct Launch
    {
        QString clientToken; ///< the same again gives the same instance
        QString network;
        QString zone;
        QString image;
        Hardware size;
        QList<Mebibytes> disks;
        Secret userData;
        std::optional<OwnershipClaim> tags;
    };
    struct Instance : Launch
    {
        QString id {};
        int number = 0; ///< of its guest
        State state = State::Pending;
        std::optional<IpAddress> publicAddress {};
    };
    /// What there is, by id; a balancer's is its DNS name.
    struct Inventory
    {
        QStringList networks;
        QString balancer;
        QStringList targets;
        QMap<QString, Instance> instances; ///< terminated ones stay
    };

    Cloud(lab::Scheduler &scheduler, lab::GuestPark &guests);

    [[nodiscard]] const Inventory &truth() const { return m_all; }
    /// Without what is too new.
    [[nodiscard]] Inventory describe() const;

    // Errors: NotFound (not known, or not yet), Conflict (not now), InvalidInput.
    Result<void> createNetwork();
    Result<void> deleteNetwork(const QString &id);
    Result<void> createBalancer(const QString &network);
    Result<void> deleteBalancer();
    Result<void> registerTarget(const QString &id);
    Result<void> run(const Launch &launch);
    Result<void> start(const QString &id);
    Result<void> stop(const QString &id);
    Result<void> resize(const QString &id, const Hardware &size);
    Result<void> tag(const QString &id, const OwnershipClaim &tags);
    Result<void> terminate(const QString &id);

    /// The private address that a public one or the balancer leads to; empty = nowhere.
    [[nodiscard]] QString route(const QString &host);
    /// What was dialled from outside and never given out.
    QStringList strayCalls;

private:
    [[nodiscard]] QString newId(const QString &pattern);
    [[nodiscard]] bool isKnown(const QString &id) const;
    [[nodiscard]] Result<Instance *> find(const QString &id, const QList<State> &allowed);
    void boot(const QString &id);
    void halt(Instance &instance, State meanwhile, State then);

    lab::Scheduler &m_scheduler;
    lab::GuestPark &m_guests;
    Inventory m_all;
    QMap<QString, lab::Scheduler::Time> m_madeAt; ///< by id, and by public address
    lab::Scheduler::Time m_balancerCardsStayUntil {};
};

} // namespace castello::test
