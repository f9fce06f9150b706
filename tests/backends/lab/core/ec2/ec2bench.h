// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/backends/providers/aws/api/awslife.h"
#include "tests/support/ec2transport.h"

namespace castello::test {

/// The lab's AWS with one image and one login, and our client before it, in virtual time.
struct Ec2Bench
{
    static inline const QByteArray kKeyId = "AKIAFALSEEXAMPLE0000";

    Ec2Bench()
    {
        region.images.insert(QStringLiteral("ami-1"),
            {life.imageName,
                life.imageOwner,
                QStringLiteral("x86_64"),
                Mebibytes::fromGibibytes(11)});
        api.logins.insert(kKeyId, {"false"});
    }

    [[nodiscard]] aws::Client connect(aws::KeySource keys, std::shared_ptr<const Clock> time) const
    {
        const aws::Connection connection {
            .region = region.name, .keys = std::move(keys), .clock = std::move(time), .jitter = [] {
                return 1.0;
            }};
        return aws::Client::create(connection, [this](const SocketAddress &server) {
            return std::make_shared<const Ec2Transport>(wire, server);
        }).value();
    }

    template <class T>
    Result<T> run(Async<T> task)
    {
        return runInVirtualTime(scheduler, std::move(task)).value();
    }

    /// Calls a function of the client, without waiting for obstacles to pass.
    template <class T, class... Parameters, class... Arguments>
    Result<T> call(Async<T> (*function)(aws::Client, Parameters...), Arguments... arguments)
    {
        return run(function(life.hasty, arguments..., {}));
    }

    /// Goes on with the life until `last` is over; what went wrong, or nothing.
    [[nodiscard]] QString liveThrough(Async<void> (AwsLife::*last)())
    {
        for (bool isOver = false; !isOver;) {
            const auto stage = AwsLife::kStages.at(m_stagesLived++);
            if (const auto lived = run((life.*stage)()); !lived) {
                return lived.error().toString();
            }
            isOver = stage == last;
        }
        return {};
    }

    lab::Scheduler scheduler {std::chrono::sys_days(std::chrono::year(2026) / 8 / 12)};
    lab::ec2::Region region {scheduler};
    lab::ec2::Ec2Api api {region};
    QList<Fate> fates; ///< of the next requests
    std::shared_ptr<Ec2Transport::Wire> wire = std::make_shared<Ec2Transport::Wire>(
        scheduler,
        api,
        [] { return std::chrono::milliseconds(20); },
        [this](
            const HttpRequest &) { return fates.isEmpty() ? Fate::Answered : fates.takeFirst(); });
    std::shared_ptr<const Clock> clock = std::make_shared<VirtualClock>(scheduler);
    AwsLife life {connect(aws::fixedKeys({kKeyId, Secret("false")}), clock),
        clock,
        QStringLiteral("540036508848"),
        QStringLiteral("talos")};

private:
    std::size_t m_stagesLived = 0;
};

} // namespace castello::test
