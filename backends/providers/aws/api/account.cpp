// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/api/account.h"

#include "backends/providers/aws/api/calls_p.h"

#include <QJsonArray>

#include <algorithm>

namespace castello::aws {

using namespace Qt::StringLiterals;

namespace {

TaggedResource readTaggedResource(const QJsonValue &mapping)
{
    TaggedResource resource {mapping["ResourceARN"_L1].toString(), {}};
    const QJsonArray tags = mapping["Tags"_L1].toArray();
    for (const QJsonValue tag : tags) {
        resource.tags.insert(tag["Key"_L1].toString(), tag["Value"_L1].toString());
    }
    return resource;
}

QJsonObject tagQuestion(const QString &key, const QString &value)
{
    const QJsonObject filter {{u"Key"_s, key}, {u"Values"_s, QJsonArray {value}}};
    return {{u"TagFilters"_s, QJsonArray {filter}}};
}

} // namespace

Async<Caller> callerIdentity(Client client, std::stop_token stop)
{
    const Call call {Service::Sts, u"GetCallerIdentity"_s};
    CASTELLO_CO_TRY(answer, client.ask(call, stop));
    Caller caller {answer.xml.text("Account"), answer.xml.text("Arn")};
    if (caller.account.isEmpty()) {
        co_return incompleteAnswer(call.action, u"Account"_s);
    }
    co_return caller;
}

Async<int> serviceQuota(Client client, QString service, QString quotaCode, std::stop_token stop)
{
    const QString action = u"GetServiceQuota"_s;
    const QJsonObject question {{u"ServiceCode"_s, service}, {u"QuotaCode"_s, quotaCode}};
    CASTELLO_CO_TRY(answer, client.ask(Service::Quotas, action, question, stop));
    const QJsonValue value = answer.json.value("Quota"_L1)["Value"_L1];
    if (!value.isDouble()) {
        co_return incompleteAnswer(action, u"Value"_s);
    }
    co_return int(std::clamp(value.toDouble(), 0.0, 1e9));
}

Async<QList<TaggedResource>> taggedResources(
    Client client, QString key, QString value, std::stop_token stop)
{
    const QString action = u"GetResources"_s;
    QJsonObject question = tagQuestion(key, value);
    QList<TaggedResource> all;
    for (PageTrail trail;;) {
        CASTELLO_CO_TRY(answer, client.ask(Service::Tagging, action, question, stop));
        const QJsonArray mappings = answer.json.value("ResourceTagMappingList"_L1).toArray();
        for (const QJsonValue mapping : mappings) {
            all.append(readTaggedResource(mapping));
        }
        const QString token = answer.json.value("PaginationToken"_L1).toString();
        if (token.isEmpty()) {
            co_return all;
        }
        if (const auto followed = trail.follow(token, action); !followed) {
            co_return std::unexpected(followed.error());
        }
        question.insert("PaginationToken"_L1, token);
    }
}

Async<void> createTags(Client client, QStringList ids, Tags tags, std::stop_token stop)
{
    return perform(
        client, ec2("CreateTags").addList("ResourceId", ids).addTags(u"Tag"_s, tags), stop);
}

} // namespace castello::aws
