// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/providers/aws/awsparts.h"

namespace castello::grammar {

template <>
inline constexpr auto kNames<Architecture> = std::to_array<Name<Architecture>>({
    {u"amd64", Architecture::Amd64},
    {u"arm64", Architecture::Arm64},
});

namespace {

constexpr auto kAwsSettingsKeys = std::to_array<Field<ProviderSettings>>({
    required<&AwsSettings::region>(u"region"),
    optional<&AwsSettings::credentials>(u"credentials"),
    optional<&AwsSettings::hosts>(u"zones"),
    optional<&AwsSettings::architecture>(u"architecture"),
    optional<&AwsSettings::access>(u"access"),
    optional<&AwsSettings::webAccess>(u"webAccess"),
    optional<&AwsSettings::elasticIps>(u"elasticIps"),
});

constexpr auto kAwsGroupKeys = std::to_array<GroupKey>({
    {u"memory", optional<&Group::aws, &AwsOptions::instanceType>(u"instanceType")},
});

} // namespace

const ProviderKeys &awsKeys()
{
    static constexpr ProviderKeys kKeys {kAwsSettingsKeys, kAwsGroupKeys};
    return kKeys;
}

} // namespace castello::grammar
