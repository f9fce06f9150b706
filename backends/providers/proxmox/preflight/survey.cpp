// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/preflight/survey.h"

#include "backends/providers/proxmox/preflight/questions.h"

#include <algorithm>

namespace castello {

using namespace preflighting;

namespace {

using SurveyPointer = std::shared_ptr<ProviderSurvey>;

/// The view as part of the survey that holds it.
std::shared_ptr<ProviderView> viewOf(const SurveyPointer &survey)
{
    return {survey, &survey->view};
}

/// Not told everywhere: then there is none to offer.
Async<void> putAuthority(Async<QByteArray> asked, SurveyPointer survey)
{
    const auto answer = co_await std::move(asked);
    if (answer) {
        survey->authority = *answer;
    } else if (answer.error().code == ErrorCode::Cancelled) {
        co_return std::unexpected(answer.error());
    }
    co_return {};
}

QList<Question> questionsAboutHosts(const std::shared_ptr<const ProxmoxClient> &proxmox,
    const SurveyPointer &survey,
    const std::stop_token &stop)
{
    QList<Question> questions;
    for (const ProxmoxHost &host : std::as_const(survey->view.hosts)) {
        if (!host.isOnline) {
            continue;
        }
        const HostRef ref {{}, host.name};
        if (questions.isEmpty()) {
            questions.append([=] { return putAuthority(proxmox->authority(ref, stop), survey); });
        }
        questions += questionsAboutHost(proxmox, ref, viewOf(survey), stop);
    }
    return questions;
}

} // namespace

Async<ProviderSurvey> surveyProvider(
    std::shared_ptr<const ProxmoxClient> proxmox, std::stop_token stop)
{
    const auto survey = std::make_shared<ProviderSurvey>();
    survey->view.token = proxmox->tokenName();
    // One after the other: a server that refuses the token does so 3 s late, each time.
    CASTELLO_CO_TRY(release, proxmox->release(stop));
    survey->view.release = release;
    CASTELLO_CO_TRY(permissions, proxmox->permissions(stop));
    survey->view.permissions = permissions;
    CASTELLO_CO_TRY(hosts, proxmox->hosts(stop));
    survey->view.hosts = hosts;
    std::ranges::sort(survey->view.hosts, {}, &ProxmoxHost::name);
    CASTELLO_CO_TRY(vnets, proxmox->vnets(stop));
    survey->view.vnets = vnets;
    CASTELLO_CO_TRY(tags, proxmox->tagPolicy(stop));
    survey->view.tags = tags;
    CASTELLO_CO_TRY(pools, proxmox->pools(stop));
    survey->pools = pools;
    CASTELLO_CO_CHECK(askAll(questionsAboutHosts(proxmox, survey, stop)));
    co_return *survey;
}

QStringList commonBridges(const ProviderView &view, const QStringList &hosts)
{
    QStringList common = hosts.isEmpty() ? QStringList() : view.bridges.value(hosts.first());
    common.removeIf([&](const QString &bridge) {
        return std::ranges::any_of(
            hosts, [&](const QString &host) { return !view.bridges.value(host).contains(bridge); });
    });
    common.sort();
    return common;
}

QList<ProxmoxStorage> commonStorages(const ProviderView &view, const QStringList &hosts)
{
    QList<ProxmoxStorage> common
        = hosts.isEmpty() ? QList<ProxmoxStorage>() : view.storages.value(hosts.first());
    for (const QString &host : hosts) {
        const QList<ProxmoxStorage> there = view.storages.value(host);
        common.removeIf([&there](const ProxmoxStorage &storage) {
            return !std::ranges::contains(there, storage.name, &ProxmoxStorage::name);
        });
        for (ProxmoxStorage &storage : common) {
            const auto it = std::ranges::find(there, storage.name, &ProxmoxStorage::name);
            storage.availableBytes = std::min(storage.availableBytes, it->availableBytes);
        }
    }
    std::ranges::sort(common, {}, &ProxmoxStorage::name);
    return common;
}

QStringList listedHosts(const Castle &castle, const QString &provider)
{
    QStringList names;
    for (const HostRef &host : castle.hosts()) {
        if (host.provider == provider) {
            names.append(host.host);
        }
    }
    return names;
}

} // namespace castello
