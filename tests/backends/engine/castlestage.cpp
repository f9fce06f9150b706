// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/backends/engine/castlestage.h"

#include "backends/opening/lab/furniture.h"
#include "backends/providers/aws/api/permissions.h"
#include "backends/providers/aws/awsprovider.h"
#include "model/providers/aws/awslayout.h"
#include "model/providers/porting.h"
#include "model/providers/proxmox/proxmoxkind.h"
#include "tests/backends/engine/guestwire.h"
#include "tests/support/ec2transport.h"
#include "tests/support/proxmoxover.h"

#include <QJsonArray>
#include <QRegularExpression>
#include <QUrlQuery>

namespace castello::test {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

namespace {

const QByteArray kToken = "secret";

void furnish(lab::World &world, const Castle &castle)
{
    QJsonArray hosts;
    for (const HostRef &host : castle.hosts()) {
        hosts << QJsonObject {{u"name"_s, host.host}};
    }
    const LabFurniture furniture = furnitureFor(castle);
    QJsonArray storages;
    for (const LabStorage &storage : furniture.storages) {
        storages << QJsonObject {
            {u"name"_s, storage.name}, {u"content"_s, QJsonArray::fromStringList(storage.content)}};
    }
    const QString wrong = lab::furnish(world,
        {{u"hosts"_s, hosts},
            {u"storages"_s, storages},
            {u"bridges"_s, QJsonArray::fromStringList(furniture.bridges)},
            {u"devices"_s, QJsonArray::fromStringList(furniture.devices)},
            {u"pools"_s, QJsonArray::fromStringList(furniture.pools)}});
    Q_ASSERT(wrong.isEmpty());
}

} // namespace

CastleStage::CastleStage(Castle wanted)
    : Stage(std::move(wanted))
{
    universe.world.access.addToken(lab::labToken(), Secret(kToken));
    if (const Castle atHome = castleAt(castle); !atHome.replica) {
        furnish(universe.world, atHome);
    }
    universe.cloud.api.logins[lab::Cloud::kKeyId.latin1()]
        = {.secret = kToken, .policy = aws::policyDocument()};
    universe.cloud.at(universe.cloud.region.name).guests.publish(castle.versions.talos);
}

void CastleStage::connectToAws(Site &site, GuestWire &wire)
{
    const auto passes
        = [this, passes = wire.fate, tells = wire.arrived](const HttpRequest &request) {
              const QByteArray form = request.body.value_or(QByteArray());
              const QUrlQuery query(QString::fromUtf8(form));
              const QString action = (query.hasQueryItem(u"DryRun"_s) ? u"DryRun "_s : QString())
                  + query.queryItemValue(u"Action"_s);
              const Fate met = passes(u"AWS "_s + action);
              if (met == Fate::Answered || met == Fate::AnswerLost) {
                  tells(u"AWS "_s + action);
                  if (toAws) {
                      toAws(action, form);
                  }
              }
              return met;
          };
    const QString region = awsOf(site.castle).region;
    const auto way = std::make_shared<Ec2Transport::Wire>(
        universe.scheduler, universe.cloud.at(region).api, [] { return 20ms; }, passes);
    const auto client = aws::Client::create(
        {.region = region,
            .keys = aws::fixedKeys({lab::Cloud::kKeyId.latin1(), Secret(kToken)}),
            .clock = site.clock,
            .jitter = [] { return 0.5; }},
        [&way](const SocketAddress &endpoint) {
            return std::make_shared<const Ec2Transport>(way, endpoint);
        });
    site.providers.insert(
        site.castle.replica->provider, makeAws(client.value(), site.castle, site.clock));
    wire.route = [this](const SocketAddress &dialled) {
        const auto behind = universe.cloud.route(dialled.host, dialled.port);
        return behind ? SocketAddress {behind->first.toString(), behind->second} : SocketAddress();
    };
}

void CastleStage::connect(const std::shared_ptr<Site> &site, GuestWire &wire)
{
    if (site->castle.replica) {
        connectToAws(*site, wire);
        return;
    }
    const auto nameOf = [](const HttpRequest &request) {
        return QString::fromLatin1(request.method + ' ' + request.target);
    };
    const auto transport = std::make_shared<const LabTransport>(
        std::make_shared<LabTransport::Wire>(LabTransport::Wire {universe.scheduler,
            universe.api,
            [] { return 5ms; },
            [passes = wire.fate, nameOf](
                const HttpRequest &request) { return passes(nameOf(request)); },
            [tells = wire.arrived, nameOf](
                const HttpRequest &request) { tells(nameOf(request)); }}));
    for (const QString &provider : site->castle.providers.keys()) {
        site->providers.insert(provider,
            proxmoxOver(transport,
                site->castle,
                site->clock,
                provider,
                site->factory,
                pathOf(u"images"_s),
                Secret("castello@pve!lab=" + kToken)));
    }
}

QStringList CastleStage::state()
{
    QStringList lines;
    for (const auto &[vmid, vm] : universe.world.vms) {
        lab::Vm::Config config = vm.config;
        for (const QString &chance : {u"meta"_s, u"vmgenid"_s, u"digest"_s}) {
            config.remove(chance);
        }
        static const QRegularExpression birth(u"\"born\":\"[^\"]*\","_s);
        config[u"description"_s].remove(birth);
        QStringList facts {vm.host, vm.isRunning ? u"running"_s : u"stopped"_s, vm.lock};
        for (const auto &[key, value] : config.asKeyValueRange()) {
            facts << key + u'=' + value;
        }
        lines << u"VM %1: %2"_s.arg(vmid).arg(facts.join(u' '));
    }
    for (const lab::Host &host : std::as_const(universe.world.hosts)) {
        for (const lab::Storage *storage : universe.world.storagesOf(host.name)) {
            for (const auto &[name, volume] : storage->volumes.asKeyValueRange()) {
                lines << u"volume %1:%2 %3"_s.arg(storage->name, name).arg(volume.size);
            }
        }
    }
    for (const auto &[vmid, machine] : universe.guests.machines()) {
        const lab::TalosCluster *cluster = machine->disk().cluster;
        const lab::EtcdMember *member
            = cluster != nullptr ? cluster->etcd.find(machine->disk().etcdMember) : nullptr;
        const qsizetype members = cluster != nullptr ? cluster->etcd.members().size() : 0;
        const bool isOn = machine->stage() != lab::TalosMachine::Stage::Off;
        lines << u"machine %1: %2 %3 %4"_s.arg(vmid).arg(machine->hostname(),
            isOn ? machine->unmetConditions(universe.guests).join(u',') : u"off"_s,
            member == nullptr       ? u"no member"_s
                : member->isLearner ? u"learner"_s
                                    : u"voter of %1"_s.arg(members));
        for (const lab::KubernetesNode &object :
            cluster != nullptr ? cluster->kubernetes.members() : QList<lab::KubernetesNode>()) {
            if (object.info.name == machine->hostname()) {
                lines << u"Kubernetes node %1: %2 %3 %4"_s.arg(object.info.name,
                    object.ready == lab::KubernetesNode::Ready::Yes ? u"ready"_s : u"not ready"_s,
                    object.isUnschedulable ? u"cordoned"_s : QString(),
                    object.info.systemUuid);
            }
        }
    }
    lines << u"%1 bootstraps"_s.arg(universe.guests.bootstrapCount());
    return lines;
}

} // namespace castello::test
