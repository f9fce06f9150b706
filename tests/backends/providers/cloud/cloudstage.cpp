// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/backends/providers/cloud/cloudstage.h"

#include "model/generate/talos/schematic.h"
#include "tests/backends/providers/cloud/cloudkind.h"
#include "tests/backends/providers/cloud/cloudprovider.h"
#include "tests/support/castlebuilder.h"

namespace castello::test {

using namespace Qt::StringLiterals;

namespace {

const QString kProvider = u"sky"_s;

Castle inTheCloud()
{
    Castle castle = CastleBuilder().workers(2).castle();
    castle.providers = {{kProvider, ExternalProvider {&cloudKind()}}};
    for (Group &group : castle.groups) {
        group.hosts = {{kProvider, u"a"_s}, {kProvider, u"b"_s}};
        static_cast<ProviderOptions &>(group) = {};
    }
    return castle;
}

QStringList stateOf(const lab::TalosCluster &cluster)
{
    QStringList lines;
    for (const lab::EtcdMember &member : cluster.etcd.members()) {
        lines << (member.isLearner ? u"learner "_s : u"voter "_s) + member.hostname;
    }
    for (const lab::KubernetesNode &object : cluster.kubernetes.members()) {
        const bool takesPods
            = object.ready == lab::KubernetesNode::Ready::Yes && !object.isUnschedulable;
        lines << (takesPods ? u"ready "_s : u"unavailable "_s) + object.info.name;
    }
    return lines;
}

} // namespace

CloudStage::CloudStage()
    : Stage(inTheCloud())
{ }

void CloudStage::connect(const std::shared_ptr<Site> &site, GuestWire &wire)
{
    const Schematic schematic = schematicOf(castle, cloudKind().platform);
    (void)universe.factory.handle({"POST", "/schematics", {}, {}, canonicalText(schematic)});
    const QString image
        = u"%1/%2/aws-amd64.raw"_s.arg(schematicId(schematic), castle.versions.talos);
    wire.route = [this](const SocketAddress &dialled) {
        return SocketAddress {cloud.route(dialled.host), dialled.port};
    };
    site->providers.insert(kProvider,
        cloudProvider({kProvider, image, &cloud, std::make_shared<GuestWire>(wire), site->clock}));
}

Cloud::Instance CloudStage::instanceOf(const QString &machine) const
{
    for (const Cloud::Instance &it : cloud.truth().instances) {
        if (it.state != Cloud::State::Terminated && it.tags && it.tags->machineName == machine) {
            return it;
        }
    }
    return {};
}

QStringList CloudStage::state()
{
    const Cloud::Inventory &all = cloud.truth();
    QStringList lines(all.networks.size(), kNetwork);
    if (!all.balancer.isEmpty()) {
        lines << kBalancer;
    }
    QSet<const lab::TalosCluster *> clusters;
    for (const Cloud::Instance &it : all.instances) {
        if (it.state == Cloud::State::Terminated) {
            continue;
        }
        lines << u"instance %1 %2 %3 %4"_s.arg(it.tags ? it.tags->machineName : it.id,
            it.zone,
            it.size.memory.toString(),
            it.state == Cloud::State::Running ? u"on"_s : u"off"_s);
        if (all.targets.contains(it.id)) {
            lines << u"target "_s + it.tags->machineName;
        }
        if (const auto *guest = universe.guests.machine(it.number);
            guest && guest->disk().cluster) {
            clusters << guest->disk().cluster;
        }
    }
    for (const lab::TalosCluster *cluster : clusters) {
        lines += stateOf(*cluster);
    }
    lines.sort();
    return lines << u"%1 launches, %2 bootstraps"_s.arg(all.instances.size())
                        .arg(universe.guests.bootstrapCount())
                 << cloud.strayCalls;
}

} // namespace castello::test
