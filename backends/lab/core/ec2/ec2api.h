// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/core/ec2/signaturecheck.h"

namespace castello::lab::ec2 {

struct Response
{
    int status = 200;
    QByteArray date; ///< the Date header
    QByteArray body;
};

/// So many requests at once, and so many more each second.
struct Allowance
{
    double burst;
    double perSecond;
};

/// Makes the next request for an action fail with InternalError.
struct Fault
{
    QString action;
    bool isDoneAnyway = false;
};

/// EC2, ELBv2, STS, Service Quotas and the tagging API over a region, as their clients meet them:
/// signature, throttling, rights, then the handler, in this order.
class Ec2Api
{
public:
    explicit Ec2Api(Region &region);

    [[nodiscard]] Response handle(const Request &request);

    Logins logins;
    Allowance reads {100, 20}; ///< of each service
    Allowance changes {50, 5};
    QList<Fault> faults; ///< each comes once
    QSet<QString> checkedPermissions; ///< of all requests so far

private:
    [[nodiscard]] Reply reply(const Request &request, const QString &action, const Form &form);
    [[nodiscard]] bool isThrottled(const QByteArray &service, const QString &action);

    struct Bucket
    {
        double spent = 0;
        Scheduler::Time at {};
    };

    Region &m_region;
    QList<Action> m_actions;
    QMap<std::pair<QByteArray, bool>, Bucket> m_buckets; ///< by service, and whether for reads
    quint64 m_requestCount = 0;
};

} // namespace castello::lab::ec2
