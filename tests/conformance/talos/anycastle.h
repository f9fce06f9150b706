// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/providers/proxmox/proxmoxkind.h"
#include "model/versions/catalogue.h"
#include "model/yaml/yamlreader.h"
#include "tests/support/castlebuilder.h"

#include <QRandomGenerator>

namespace castello::test {

using namespace Qt::StringLiterals;

/// One control plane and one worker with any mixture of what reaches a machine config. May not
/// validate.
inline Castle anyCastle(const Release &talos, const QByteArray &authority, QRandomGenerator &random)
{
    const auto maybe = [&random] { return random.bounded(3) == 0; };
    const auto any = [&random]<class T>(std::initializer_list<T> list) {
        return list.begin()[random.bounded(int(list.size()))];
    };
    using Texts = QMap<QString, QString>;
    using Disks = QMap<QString, qint64>;
    Castle castle = CastleBuilder()
                        .controlPlanes(1)
                        .workers(1)
                        .dataDisks(any({Disks {},
                            Disks {{u"longhorn"_s, any({1, 2, 100, 4096})}},
                            Disks {{u"a"_s, 10}, {u"longhorn"_s, 10}}}))
                        .castle();
    castle.name = any({u"tazlab"_s, u"no"_s, u"1e3"_s});
    castle.versions.talos = talos.version;
    castle.versions.contract = talos.version.section(u'.', 0, 1);
    castle.versions.kubernetes
        = u"v1.%1.0"_s.arg(random.bounded(talos.kubernetes.oldest, talos.kubernetes.newest + 1));
    castle.versions.cilium = catalogue(Product::Cilium).usual;
    castle.components.longhorn = maybe() ? std::nullopt : std::optional(Longhorn {1});

    ClusterSettings &cluster = castle.cluster;
    cluster.cni = any({Cni::Flannel, Cni::Cilium, Cni::None});
    cluster.kubeProxy = !maybe();
    cluster.workloadsOnControlPlanes = maybe();
    cluster.dnsDomain = any({u"cluster.local"_s, u"k8s.home.arpa"_s});
    cluster.diskEncryption
        = any({u""_s, u""_s, u"nodeID"_s, u"https://kms.lan:4050"_s, u"grpc://kms.lan:4050"_s});
    cluster.endpoint = any({cluster.endpoint,
        Endpoint {{}, {}, u"api.home.arpa"_s},
        Endpoint {{}, parsed<IpAddress>(u"192.168.1.151"_s), {}}});
    cluster.sysctls = any({Texts {}, Texts {{u"vm.max_map_count"_s, u"0262144"_s}}});
    cluster.kernelModules = any({QStringList {}, QStringList {u"nvme_tcp"_s, u"vfio-pci"_s}});
    cluster.registryMirrors = any({Texts {},
        Texts {{u"*"_s, u"http://cache.lan:5000"_s}},
        Texts {{u"docker.io"_s, u"https://harbor.lan:8443/v2/hub"_s}}});
    if (maybe()) {
        castle.sources = {maybe(),
            u"https://factory.lan"_s,
            {},
            {},
            {{u"harbor.lan:8443"_s, QString::fromLatin1(authority)}},
            {{u"harbor.lan:8443"_s, u"registry"_s}}};
    }
    // Validation lets through what the contract takes. The schema that judges v1.14 leaves out
    // deprecated fields.
    if (maybe() && minorVersion(talos.version) < 14) {
        cluster.patches = {{{readYaml(any({"machine: {certSANs: [a.test]}"_ba,
                                          "machine: {kubelet: {extraArgs: {v: '2'}}}"_ba,
                                          "machine: {network: {nameservers: [9.9.9.9]}}"_ba,
                                          "machine: {network: {searchDomains: [lan]}}"_ba,
                                          "machine: {network: {hostname: a}}"_ba,
                                          "machine: {time: {servers: [a.test]}}"_ba,
                                          "machine: {features: {stableHostname: true}}"_ba}))
                .value()}}};
    }

    Network &lan = castle.networks.first();
    lan.ntp = any({QStringList {}, QStringList {u"192.168.1.1"_s, u"ntp.lan"_s}});
    lan.mtu = maybe() ? std::optional(9000) : std::nullopt;
    lan.dns = maybe() ? QList<IpAddress>() : lan.dns;
    if (maybe()) {
        lan.ipv6 = parsed<Cidr>(u"fd00:1::/64"_s);
        lan.ipv6Gateway = parsed<IpAddress>(u"fd00:1::1"_s);
        cluster.dualStack = !maybe();
    }
    if (maybe()) {
        castle.networks[u"storage"_s].cidr = parsed<Cidr>(u"10.9.0.0/24"_s);
        proxmoxOf(castle.providers.first()).bridges.insert(u"storage"_s, u"vmbr1"_s);
        castle.groups[any({0, 1})].addresses.insert(
            u"storage"_s, parsed<AddressRange>(u"10.9.0.10-10.9.0.19"_s));
    }
    for (Group &group : castle.groups) {
        group.labels = any({Texts {}, Texts {{u"example.org/fast"_s, u"yes"_s}, {u"empty"_s, {}}}});
        group.taints
            = any({Texts {}, Texts {{u"gpu"_s, u"true:NoSchedule"_s}, {u"a"_s, u"NoExecute"_s}}});
    }
    if (maybe()) {
        cluster.hasZoneLabels = true;
        cluster.proxy = u"http://proxy.lan:3128"_s;
        cluster.diskEncryption = maybe() ? u"tpm"_s : cluster.diskEncryption;
        for (Group &group : castle.groups) {
            group.hasSecureBoot = true;
            group.extensions = {u"siderolabs/i915"_s};
            group.kernelModules = {u"i915"_s};
            group.dataDisks.insert(u"ceph"_s, Mebibytes::fromGibibytes(10));
            group.diskOptions.insert(u"ceph"_s, {u"tank"_s, DiskFormat::None});
        }
        if (castle.components.longhorn && cluster.cni == Cni::Flannel) {
            castle.components.longhorn->network = u"lan"_s;
        }
    }
    return castle;
}

} // namespace castello::test
