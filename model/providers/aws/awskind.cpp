// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/text.h"
#include "model/providers/aws/awsparts.h"
#include "model/providers/aws/instancetypes.h"

namespace castello {

using namespace Qt::StringLiterals;

const ProviderKind *AwsSettings::kind()
{
    static const ProviderKind aws {
        .type = u"aws"_s,
        .title = u"AWS"_s,
        .usualHost = u"a"_s,
        .platform = {.name = u"aws"_s,
            .readsUserData = true,
            .assignsAddresses = true,
            .assignsUuids = true,
            .startsFromOfficialImage = true,
            .hasBalancer = true},
        .planner = awsPlanner(),
        .words =
            [] {
                return ProviderWords {
                    .host = Text::tr("Availability zone"), .id = Text::tr("instance ID")};
            },
        .keys = &grammar::awsKeys(),
        .validate = checkAws,
        .rules = awsRules,
        .porting = &awsPorting(),
        .hostTitle =
            [](const ProviderSettings &settings, const QString &zone) {
                return QString(std::get<AwsSettings>(settings).region + zone);
            },
        .sizeName =
            [](const Castle &castle, const Machine &machine) {
                return instanceTypeOf(
                    std::get<AwsSettings>(castle.providers.value(machine.host.provider)), machine);
            },
    };
    return &aws;
}

} // namespace castello
