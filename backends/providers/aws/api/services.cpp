// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/api/services.h"

#include "model/base/text.h"

#include <QRegularExpression>

#include <array>

namespace castello::aws {

using namespace Qt::StringLiterals;

const ServiceFacts &factsOf(Service service)
{
    static constexpr auto table = std::to_array<ServiceFacts>({
        {"ec2"_L1, "ec2"_L1, Protocol::Ec2, "2016-11-15"_L1},
        {"elasticloadbalancing"_L1, "elasticloadbalancing"_L1, Protocol::Query, "2015-12-01"_L1},
        {"sts"_L1, "sts"_L1, Protocol::Query, "2011-06-15"_L1},
        {"servicequotas"_L1, "servicequotas"_L1, Protocol::Json, "ServiceQuotasV20190624"_L1},
        {"tagging"_L1, "tag"_L1, Protocol::Json, "ResourceGroupsTaggingAPI_20170126"_L1},
    });
    return table.at(std::size_t(service));
}

Result<SocketAddress> endpointOf(Service service, const QString &region)
{
    // China's regions are below another domain.
    static const QRegularExpression form(u"\\A(?!cn-)[a-z]{2}(-gov)?-[a-z]{1,20}-[0-9]{1,2}\\z"_s);
    if (!region.contains(form)) {
        return failure(ErrorCode::InvalidInput,
            Text::tr(
                "“%1” is not an AWS region under amazonaws.com; use a region such as eu-central-1.")
                .arg(region));
    }
    return SocketAddress {u"%1.%2.amazonaws.com"_s.arg(factsOf(service).name, region), 443};
}

} // namespace castello::aws
