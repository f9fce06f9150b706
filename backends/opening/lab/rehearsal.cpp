// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/opening/lab/rehearsal.h"

#include "backends/http/httpclient.h"
#include "backends/lab/client/attachedclock.h"
#include "backends/lab/client/labaddressmap.h"
#include "backends/lab/client/labkeystore.h"
#include "backends/lab/client/labpaths.h"
#include "backends/lab/client/labprocess.h"
#include "backends/opening/lab/furniture.h"
#include "backends/opening/lab/standins.h"
#include "backends/opening/makesite.h"
#include "backends/opening/target.h"
#include "backends/providers/aws/awsprovider.h"
#include "backends/providers/proxmox/openproxmox.h"
#include "backends/secrets/keystores/operatoridentity.h"
#include "model/base/text.h"
#include "model/providers/aws/awslayout.h"
#include "model/providers/porting.h"
#include "model/providers/proxmox/proxmoxkind.h"
#include "model/providers/proxmox/talosimage.h"

#include <QCoreApplication>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr double kRehearsalSpeed = 20;
constexpr auto kLoopback = "127.0.0.1"_L1;

std::chrono::system_clock::time_point labTime(const LabStatus &status)
{
    const QDateTime time = QDateTime::fromString(status.time, Qt::ISODate);
    return std::chrono::system_clock::time_point(
        std::chrono::milliseconds(time.toMSecsSinceEpoch()));
}

/// Tells the lab's time, by which its AWS judges signatures.
class LabClock : public Clock
{
public:
    explicit LabClock(const Site &site)
        : m_time(site.time)
        , m_clock(site.clock)
    { }

    [[nodiscard]] std::chrono::system_clock::time_point now() const override { return m_time(); }
    [[nodiscard]] Async<void> sleepFor(
        std::chrono::milliseconds duration, std::stop_token stop) const override
    {
        return m_clock->sleepFor(duration, std::move(stop));
    }

private:
    std::function<std::chrono::system_clock::time_point()> m_time;
    std::shared_ptr<const Clock> m_clock;
};

Result<void> connectToLabAws(Site &site, const LabCredentials &credentials)
{
    const TlsTrust trust {GivenAuthorities {credentials.authority}, kLoopback, {}};
    const auto client
        = aws::Client::create({awsOf(site.castle).region,
                                  aws::fixedKeys({credentials.awsKeyId, credentials.password}),
                                  std::make_shared<LabClock>(site)},
            [&](const SocketAddress &endpoint) {
                return std::make_shared<const HttpClient>(endpoint, trust, site.addresses, nullptr);
            });
    return client.transform([&site](const aws::Client &it) {
        site.providers.insert(site.castle.replica->provider, makeAws(it, site.castle, site.clock));
    });
}

/// The lab's Proxmox VE stands for every one of the castle's.

Async<void> connectToLabProviders(std::shared_ptr<Site> site, LabClient lab, std::stop_token stop)
{
    CASTELLO_CO_TRY(credentials, lab.credentials(stop));
    const TlsTrust factoryTrust {GivenAuthorities {credentials.authority}, kLoopback, {}};
    const QUrl releases(credentials.factoryUrl + "/flux"_L1);
    site->otherServers = {credentials.url, credentials.factoryUrl};
    if (const auto set
        = setSources(*site, {QUrl(credentials.factoryUrl), factoryTrust}, {releases, factoryTrust});
        !set) {
        co_return std::unexpected(set.error());
    }
    if (site->castle.replica) {
        co_return connectToLabAws(*site, credentials);
    }
    // The lab's images are not real ones.

    ProviderOpening opening = openingAt(*site, rehearsalFolder(site->castle) + "/images"_L1);
    const auto now = [time = site->time] { return wholeSeconds(time()); };
    const TlsTrust trust {PinnedCertificate {credentials.fingerprint}, {}, {}};
    const ProxmoxConnection connection {QUrl(credentials.url), trust, credentials.token};
    for (const QString &key : site->castle.providers.keys()) {
        opening.key = key;
        const auto provider = makeProxmox(opening, connection, now);
        if (!provider) {
            co_return std::unexpected(provider.error());
        }
        site->providers.insert(key, *provider);
    }
    co_return {};
}

Async<void> useLabIdentities(std::shared_ptr<Site> site)
{
    CASTELLO_CO_TRY(operators, readOperatorIdentities(site->keys));
    CASTELLO_CO_TRY(cluster, site->keys->read(kLabClusterIdentityName));
    if (!cluster) {
        co_return failure(ErrorCode::Conflict,
            Text::tr(
                "the running lab is from an earlier version; stop it with “castello lab stop”"));
    }
    co_return AgeIdentity::parse(*cluster).transform(
        [&](const AgeIdentity &identity) { useStandIns(*site, operators, identity); });
}

/// So that the lab knows what the images of its templates are.
Async<void> makeLabImagesKnown(std::shared_ptr<Site> site, std::stop_token stop)
{
    const bool hasTemplates = !site->castle.replica
        && std::ranges::any_of(site->castle.providers,
            [](const ProviderSettings &given) { return !proxmoxOf(given).templateVm.isEmpty(); });
    if (!hasTemplates) {
        co_return {};
    }
    const Schematic schematic = proxmoxSchematic(site->castle);
    CASTELLO_CO_CHECK(site->factory->registerSchematic(
        canonicalText(schematic), schematicId(schematic), std::move(stop)));
    co_return {};
}

} // namespace

Async<LabAccess> openLabAccess(std::stop_token stop)
{
    CASTELLO_CO_TRY(lab, connectToLab(labFolder(), stop));
    const LabAccess access {
        std::make_shared<LabAddressMap>(lab), std::make_shared<LabKeyStore>(lab), {kLoopback}};
    co_return access;
}

Async<std::shared_ptr<Site>> openRehearsal(
    Castle castle, std::optional<double> speed, std::stop_token stop)
{
    for (const ProviderKind *kind : kindsOf(castle)) {
        if (kind != ProxmoxSettings::kind() && kind != AwsSettings::kind()) {
            co_return failure(ErrorCode::InvalidInput,
                QCoreApplication::translate("castello::OpenSite",
                    "the lab does not simulate %1, so this castle cannot be rehearsed")
                    .arg(kind->title));
        }
    }
    auto site = makeSite(castle);
    if (!site) {
        co_return std::unexpected(site.error());
    }
    const std::shared_ptr<Site> made = *site;
    CASTELLO_CO_TRY(lab, startLab(labFolder(), {{}, speed.value_or(kRehearsalSpeed)}, stop));
    if (speed) {
        CASTELLO_CO_CHECK(lab.setSpeed(*speed, stop));
    }
    CASTELLO_CO_TRY(status, lab.status(stop));
    CASTELLO_CO_CHECK(lab.furnish(furnitureFor(castle), stop));
    made->providersShareServer = true;
    made->castle.secrets.bundle
        = ownFile(castle, SecretsSettings().bundle); // in our folder, whatever the file says
    made->speed = status.speed;
    // A busy computer must not time a fast lab out, so every step gets a minute of real time.
    made->leastStepTimeout = std::chrono::seconds(status.speed > 1 ? qint64(60 * status.speed) : 0);
    made->parallelSteps = std::max(8, int(made->parallelSteps / status.speed));
    made->filesFolder = rehearsalFolder(castle) + "/infrastructure"_L1;
    made->stateFolder = journalFolderAt(castle, Place::Lab);
    made->fluxFolder = rehearsalFolder(castle) + "/flux"_L1;
    const QString repositories = labFolder() + "/git"_L1;
    if (made->infrastructure) {
        GitRemote &remote = made->infrastructure->remote;
        made->infrastructure->folder = made->filesFolder;
        made->infrastructureName = Text::tr("the lab's simulation of %1").arg(remote.url);
        remote.url = labRepositoryPath(repositories, labInfrastructure(castle));
    }
    if (made->workloads) {
        GitRemote &remote = made->workloads->remote;
        made->workloads->folder = rehearsalFolder(castle) + "/git"_L1;
        remote.url = labRepositoryPath(repositories, remote.url);
    }
    made->extraSubjectNames = {kLoopback};
    const auto idleTime = qEnvironmentVariableIntValue("CASTELLO_LAB_SKIP_IDLE") != 0
        ? AttachedClock::IdleTime::Skip
        : AttachedClock::IdleTime::Wait;
    made->clock
        = std::make_shared<AttachedClock>(labSocketPath(labFolder()), status.speed, idleTime);
    made->time = [clock = made->clock, ahead = labTime(status) - made->clock->now()] {
        return clock->now() + ahead;
    };
    made->addresses = std::make_shared<LabAddressMap>(lab);
    made->network = std::make_shared<SocketNetwork>(made->addresses);
    made->keys = std::make_shared<LabKeyStore>(lab);
    CASTELLO_CO_CHECK(useLabIdentities(made));
    CASTELLO_CO_CHECK(connectToLabProviders(made, lab, stop));
    CASTELLO_CO_CHECK(makeLabImagesKnown(made, stop));
    co_return made;
}

} // namespace castello
