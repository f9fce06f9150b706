// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/model/validate/brokenworkloads.h"

#include <QList>
#include <QString>

namespace castello::test {

/// The sample with changes, lines of `path = yaml`, that break one rule.
struct BrokenCastle
{
    const char *name = nullptr;
    QString rule;
    QString changes;
    QString subject; ///< where the finding is
};

/// An example for each rule of validate(), and more where a rule has several sides.
inline QList<BrokenCastle> brokenCastles()
{
    using namespace Qt::StringLiterals;
    QList<BrokenCastle> castles;
    const auto row
        = [&castles](const char *name,
              const QString &rule,
              const QString &changes,
              const QString &subject) { castles.append({name, rule, changes, subject}); };
    const QString cpAddresses = u"groups.controlplane.addresses.lan"_s;
    const QString workerAddresses = u"groups.worker.addresses.lan"_s;
    const QString vip = u"cluster.endpoint.vip"_s;
    const QString pool = u"components.metallb.pool"_s;

    const QString inCloud
        = u"groups.controlplane.hosts = [cloud/a]\ngroups.worker.hosts = [cloud/a]\n"_s;
    const QString cloud = u"providers.cloud = {type: aws, region: eu-central-1}\n"_s;

    row("a region that is none",
        u"provider-region"_s,
        u"providers.cloud = {type: aws, region: Frankfurt}\n"_s + inCloud.chopped(1),
        u"providers.cloud.region"_s);
    row("a region that is misspelled",
        u"aws-region"_s,
        u"providers.cloud = {type: aws, region: eu-centrl-1}\n"_s + inCloud.chopped(1),
        u"providers.cloud.region"_s);
    row("a zone twice",
        u"provider-region"_s,
        u"providers.cloud = {type: aws, region: eu-central-1, zones: [a, a]}\n"_s
            + inCloud.chopped(1),
        u"providers.cloud.zones"_s);
    row("machines at home and in a cloud",
        u"provider-mixed"_s,
        cloud + u"groups.worker.hosts = [cloud/a]"_s,
        u"groups.controlplane.hosts"_s);
    row("more cores than a known instance type has",
        u"aws-instance-type"_s,
        cloud + inCloud + u"groups.worker.cores = 16"_s,
        u"groups.worker.instanceType"_s);
    row("a size that is misspelled",
        u"aws-instance-type"_s,
        cloud + inCloud + u"groups.worker.instanceType = t3.xlrage"_s,
        u"groups.worker.instanceType"_s);
    row("an instance type that is too small",
        u"aws-instance-type"_s,
        cloud + inCloud + u"groups.controlplane.instanceType = t3.micro"_s,
        u"groups.controlplane.instanceType"_s);
    row("access from the LAN alone",
        u"aws-network"_s,
        cloud + inCloud + u"providers.cloud.access = [192.168.1.0/24]"_s,
        u"providers.cloud.access"_s);
    row("web access from the LAN alone",
        u"aws-network"_s,
        cloud + inCloud + u"providers.cloud.webAccess = [192.168.1.0/24]"_s,
        u"providers.cloud.webAccess"_s);
    row("web access that shuts out Let's Encrypt",
        u"aws-web-access"_s,
        cloud + inCloud
            + u"providers.cloud.webAccess = [203.0.113.0/24]\ncomponents.metallb = {pool: 192.168.1.240-192.168.1.250}\ncomponents.traefik = {}\ncomponents.certManager = {email: me@tazlab.net}"_s,
        u"providers.cloud.webAccess"_s);
    row("two Elastic IPs for one zone",
        u"aws-network"_s,
        cloud + inCloud + u"providers.cloud.elasticIps = [203.0.113.10, 203.0.113.11]"_s,
        u"providers.cloud.elasticIps"_s);
    row("a VPC that is too large",
        u"aws-network"_s,
        cloud + inCloud + u"networks.lan.cidr = 192.168.0.0/15"_s,
        u"networks.lan.cidr"_s);
    row("a contract that is too old for AWS",
        u"aws-talos"_s,
        cloud + inCloud + u"versions.contract = v1.9"_s,
        u"versions.talos"_s);
    row("a name with capitals", u"name-form"_s, u"metadata.name = TazLab"_s, u"metadata.name"_s);
    row("a group with an underscore",
        u"name-form"_s,
        u"groups.big_ones = {role: worker, count: 0, hosts: [home/pve], addresses: {lan: "
        u"192.168.1.200}, vmids: 500, "
        "memory: 8GiB, systemDisk: 40GiB}"_s,
        u"groups.big_ones"_s);
    row("a domain with blanks",
        u"name-form"_s,
        u"cluster.dnsDomain = 'a b'"_s,
        u"cluster.dnsDomain"_s);
    row("a hostname with capitals",
        u"name-form"_s,
        u"groups.worker.machines = {worker-1: {hostname: Oak}}"_s,
        u"groups.worker.machines.worker-1.hostname"_s);
    row("two machines of one hostname",
        u"hostname-duplicate"_s,
        u"groups.worker.machines = {worker-1: {hostname: oak}, worker-2: {hostname: oak}}"_s,
        u"groups.worker.machines.worker-2.hostname"_s);
    row("the name that another machine has by its group",
        u"hostname-duplicate"_s,
        u"groups.worker.machines = {worker-1: {hostname: controlplane-2}}"_s,
        u"groups.worker.machines.worker-1.hostname"_s);
    row("two groups of one id",
        u"group-id-duplicate"_s,
        u"groups.worker.id = controlplane"_s,
        u"groups.worker"_s);
    const QString blog = u"components = {metallb: {pool: 192.168.1.240}, traefik: {}}\n"_s;
    row("an application at an address",
        u"app-host"_s,
        blog + u"apps = {blog: {image: 'blog:1', host: 192.168.1.240}}"_s,
        u"apps.blog.host"_s);
    row("a web address with https",
        u"app-host"_s,
        blog + u"apps = {blog: {image: 'blog:1', host: 'https://example.org'}}"_s,
        u"apps.blog.host"_s);
    row("two applications at one web address",
        u"app-host"_s,
        blog
            + u"apps = {a: {image: 'a:1', host: example.org}, b: {image: 'b:1', host: example.org}}"_s,
        u"apps.b.host"_s);
    const auto chart = [](const QString &name, const QString &more = {}) {
        return u"charts.%1 = {repository: 'https://charts.example.org', version: 1.0.0, %2}\n"_s
            .arg(name, more);
    };
    row("a chart named like a component",
        u"chart-name"_s,
        chart(u"traefik"_s),
        u"charts.traefik"_s);
    row("a chart in Longhorn's namespace",
        u"chart-name"_s,
        chart(u"a"_s, u"namespace: longhorn-system"_s),
        u"charts.a"_s);

    row("a chart after nothing",
        u"chart-order"_s,
        chart(u"a"_s, u"after: [traefik]"_s),
        u"charts.a.after"_s);
    row("a chart after itself",
        u"chart-order"_s,
        chart(u"a"_s, u"after: [a]"_s),
        u"charts.a.after"_s);
    row("a password among values",
        u"chart-secret"_s,
        chart(u"a"_s, u"values: {auth: {password: hunter2}}"_s),
        u"charts.a.values"_s);
    const QString certificates = blog + u"components.certManager = {email: anna@tazlab.net}\n"_s;
    row("a wildcard by HTTP",
        u"certificate-challenge"_s,
        certificates + u"components.gatewayApi = {hosts: ['*.tazlab.net']}"_s,
        u"components.gatewayApi.hosts.0"_s);
    row("a page that browsers warn of",
        u"certificate-staging"_s,
        certificates + u"apps = {blog: {image: 'blog:1', host: tazlab.net}}"_s,
        u"components.certManager.issuer"_s);
    row("cert-manager without v",
        u"version-form"_s,
        u"versions.certManager = 1.21.1"_s,
        u"versions.certManager"_s);
    row("a virtual address where no control plane is",
        u"endpoint-outside"_s,
        u"networks.storage = {cidr: 10.9.0.0/24}\n"_s + vip + u" = 10.9.0.5"_s,
        vip);
    row("a recipient of another kind",
        u"age-recipient"_s,
        u"secrets.operators = [ssh-ed25519]"_s,
        u"secrets.operators.0"_s);
    row("Talos without v", u"version-form"_s, u"versions.talos = 1.13.9"_s, u"versions.talos"_s);
    row("Talos of another age",
        u"version-form"_s,
        u"versions.talos = v9.9.9"_s,
        u"versions.talos"_s);
    row("another contract",
        u"contract-unsupported"_s,
        u"versions.contract = v1.8"_s,
        u"versions.contract"_s);
    row("flannel without kube-proxy",
        u"kube-proxy-missing"_s,
        u"cluster.kubeProxy = false"_s,
        u"cluster.kubeProxy"_s);
    row("a handful of services",
        u"service-subnet-size"_s,
        u"cluster.serviceSubnet = 10.96.0.0/28"_s,
        u"cluster.serviceSubnet"_s);
    row("pods of four machines",
        u"pod-subnet-small"_s,
        u"cluster.podSubnet = 10.244.0.0/22"_s,
        u"cluster.podSubnet"_s);
    row("one host of two",
        u"control-planes-on-one-host"_s,
        u"providers.home.hosts = [pve, pve2]"_s,
        u"groups.controlplane.hosts"_s);
    row("a processor of 2004",
        u"cpu-type"_s,
        u"groups.worker.cpuType = kvm64"_s,
        u"groups.worker.cpuType"_s);
    row("a label with a blank",
        u"label-form"_s,
        u"groups.worker.labels = {disk: very fast}"_s,
        u"groups.worker.labels.disk"_s);
    row("a label that is Kubernetes' own",
        u"label-refused"_s,
        u"groups.worker.labels = {node-role.kubernetes.io/worker: ''}"_s,
        u"groups.worker.labels.\"node-role.kubernetes.io/worker\""_s);
    row("a taint without effect",
        u"taint-form"_s,
        u"groups.worker.taints = {gpu: true}"_s,
        u"groups.worker.taints.gpu"_s);
    row("a patch that workers refuse",
        u"patch-for-control-planes"_s,
        u"cluster.patches = [{kind: KubeAuditPolicyConfig}]"_s,
        u"cluster.patches"_s);
    row("a mirror without https://",
        u"mirror-url"_s,
        u"cluster.registryMirrors = {docker.io: mirror.lan}"_s,
        u"cluster.registryMirrors.\"docker.io\""_s);
    row("Talos older than the contract",
        u"talos-older-than-contract"_s,
        u"versions.talos = v1.12.4\nversions.kubernetes = v1.33.0"_s,
        u"versions.talos"_s);
    row("Talos of the future",
        u"talos-unknown"_s,
        u"versions.talos = v1.99.0"_s,
        u"versions.talos"_s);
    row("Kubernetes too new",
        u"kubernetes-unsupported"_s,
        u"versions.kubernetes = v1.37.0"_s,
        u"versions.kubernetes"_s);
    row("Kubernetes too old",
        u"kubernetes-unsupported"_s,
        u"versions.kubernetes = v1.30.9"_s,
        u"versions.kubernetes"_s);
    row("Longhorn without version",
        u"version-missing"_s,
        u"versions = {talos: v1.13.9, contract: v1.13, kubernetes: v1.36.2, flux: v2.9.4}"_s,
        u"versions"_s);
    row("Flux without version",
        u"version-missing"_s,
        u"versions = {talos: v1.13.9, contract: v1.13, kubernetes: v1.36.2, longhorn: 1.12.1}"_s,
        u"versions"_s);
    row("a gateway elsewhere",
        u"gateway-outside"_s,
        u"networks.lan.gateway = 192.168.2.1"_s,
        u"networks.lan.gateway"_s);
    row("the broadcast address as gateway",
        u"gateway-outside"_s,
        u"networks.lan.gateway = 192.168.1.255"_s,
        u"networks.lan.gateway"_s);
    row("DHCP elsewhere",
        u"dhcp-outside"_s,
        u"networks.lan.dhcpRange = 192.168.2.1-192.168.2.9"_s,
        u"networks.lan.dhcpRange"_s);
    row("pods in the network",
        u"subnets-overlap"_s,
        u"cluster.podSubnet = 192.168.0.0/16"_s,
        u"cluster.podSubnet"_s);
    row("services in the pods",
        u"subnets-overlap"_s,
        u"cluster.serviceSubnet = 10.244.0.0/20"_s,
        u"cluster.serviceSubnet"_s);
    row("a group that is not connected to a network",
        u"addresses-missing"_s,
        u"groups.worker.addresses = {}"_s,
        u"groups.worker.addresses"_s);
    row("two ways out",
        u"network-ambiguous"_s,
        u"cluster.endpoint = {dns: k8s.example.com}\n"
        "networks.dmz = {cidr: 10.0.0.0/24, gateway: 10.0.0.1}\nproviders.home.bridges.dmz = "
        "vmbr1\n"
        "groups.worker.addresses.dmz = 10.0.0.10-10.0.0.90"_s,
        u"groups.worker.addresses"_s);
    row("an unknown network",
        u"network-unknown"_s,
        u"groups.worker.addresses = {wan: 192.168.1.155-192.168.1.179}\nproviders.home.bridges = {lan: a, wan: b}"_s,
        u"groups.worker.addresses.wan"_s);
    row("addresses elsewhere",
        u"address-outside"_s,
        workerAddresses + u" = 192.168.2.1-192.168.2.9"_s,
        workerAddresses);
    row("addresses for too few",
        u"addresses-too-few"_s,
        workerAddresses + u" = 192.168.1.155-192.168.1.156"_s,
        workerAddresses);
    row("two groups with one address",
        u"address-duplicate"_s,
        workerAddresses + u" = 192.168.1.154-192.168.1.179"_s,
        workerAddresses);
    row("an address in the DHCP range",
        u"address-duplicate"_s,
        cpAddresses + u" = 192.168.1.149-192.168.1.153\n"_s + vip + u" = 192.168.1.200"_s,
        cpAddresses);
    row("a machine at the broadcast address",
        u"address-duplicate"_s,
        workerAddresses + u" = 192.168.1.250-192.168.1.255"_s,
        workerAddresses);
    row("a machine at the gateway",
        u"address-duplicate"_s,
        u"networks.lan.gateway = 192.168.1.160"_s,
        workerAddresses);
    row("the virtual address of a machine",
        u"address-duplicate"_s,
        vip + u" = 192.168.1.152"_s,
        cpAddresses);
    row("the virtual address at the gateway",
        u"address-duplicate"_s,
        vip + u" = 192.168.1.1"_s,
        vip);
    row("the virtual address in the DHCP range",
        u"address-duplicate"_s,
        vip + u" = 192.168.1.100"_s,
        vip);
    row("no endpoint", u"endpoint-missing"_s, u"cluster.endpoint = {}"_s, u"cluster.endpoint"_s);
    row("a virtual address elsewhere", u"endpoint-outside"_s, vip + u" = 10.0.0.1"_s, vip);
    row("a URL as load balancer",
        u"endpoint-name"_s,
        u"cluster.endpoint = {loadBalancer: 'https://k8s.example.org'}"_s,
        u"cluster.endpoint.loadBalancer"_s);
    row("a load balancer at a machine's address",
        u"address-duplicate"_s,
        u"cluster.endpoint = {loadBalancer: 192.168.1.155}"_s,
        u"groups.worker.addresses.lan"_s);
    row("Cilium without a version", u"version-missing"_s, u"cluster.cni = cilium"_s, u"versions"_s);
    row("the address of one of three",
        u"endpoint-address"_s,
        u"cluster.endpoint = {address: 192.168.1.151}"_s,
        u"cluster.endpoint.address"_s);
    row("a pool elsewhere",
        u"pool-outside"_s,
        u"components.metallb = {pool: 10.0.0.1-10.0.0.9}"_s,
        pool);
    row("a pool over the workers",
        u"address-duplicate"_s,
        u"components.metallb = {pool: 192.168.1.170-192.168.1.190}"_s,
        pool);
    row("no control plane",
        u"control-plane-missing"_s,
        u"groups.controlplane.count = 0"_s,
        u"groups.controlplane.count"_s);
    row("all control planes taken out",
        u"control-plane-missing"_s,
        u"groups.controlplane.count = 1\ngroups.controlplane.machines = {controlplane-1: {absent: true}}"_s,
        u"groups.controlplane.count"_s);
    row("two control planes",
        u"control-planes-even"_s,
        u"groups.controlplane.count = 2"_s,
        u"groups.controlplane.count"_s);
    row("no host", u"hosts-missing"_s, u"groups.worker.hosts = []"_s, u"groups.worker.hosts"_s);
    row("a host of nobody",
        u"provider-unknown"_s,
        u"groups.worker.hosts = [away/pve]"_s,
        u"groups.worker.hosts.0"_s);
    row("a machine on a host of nobody",
        u"provider-unknown"_s,
        u"groups.worker.machines = {worker-1: {host: away/pve}}"_s,
        u"groups.worker.machines.worker-1.host"_s);
    row("a server without https",
        u"provider-url"_s,
        u"providers.home.url = 'http://192.168.1.10:8006'"_s,
        u"providers.home.url"_s);
    row("a short fingerprint",
        u"provider-fingerprint"_s,
        u"providers.home.fingerprint = 'AA:BB'"_s,
        u"providers.home.fingerprint"_s);
    row("an authority that is no certificate",
        u"provider-authority"_s,
        u"providers.home.authority = 'pve-root-ca.pem'"_s,
        u"providers.home.authority"_s);
    row("a pool with a command in it",
        u"provider-names"_s,
        u"providers.home.pool = 'lab; reboot'"_s,
        u"providers.home.pool"_s);
    row("a storage with a command in it",
        u"provider-names"_s,
        u"providers.home.storage.disks = '$(reboot)'"_s,
        u"providers.home.storage.disks"_s);
    row("a bridge with a blank",
        u"provider-names"_s,
        u"providers.home.bridges.lan = 'vmbr0 x'"_s,
        u"providers.home.bridges.lan"_s);
    row("a host with a dot",
        u"provider-names"_s,
        u"providers.home.hosts = [pve, pve.lan]\ngroups.controlplane.hosts = [home/pve, home/pve.lan]"_s,
        u"providers.home.hosts"_s);
    row("no bridge",
        u"bridge-missing"_s,
        u"providers.home.bridges = {}"_s,
        u"providers.home.bridges"_s);
    row("VMIDs below 100",
        u"vmids-bounds"_s,
        u"groups.worker.vmids = 90-120"_s,
        u"groups.worker.vmids"_s);
    row("too few VMIDs",
        u"vmids-too-few"_s,
        u"groups.worker.vmids = 420-421"_s,
        u"groups.worker.vmids"_s);
    row("VMIDs of another group",
        u"vmids-overlap"_s,
        u"groups.worker.vmids = 419-499"_s,
        u"groups.worker.vmids"_s);
    row("little memory",
        u"memory-small"_s,
        u"groups.controlplane.memory = 1GiB"_s,
        u"groups.controlplane.memory"_s);
    row("little memory of one machine",
        u"memory-small"_s,
        u"groups.worker.machines = {worker-2: {memory: 512MiB}}"_s,
        u"groups.worker.machines.worker-2.memory"_s);
    row("a small system disk",
        u"system-disk-small"_s,
        u"groups.worker.systemDisk = 9GiB"_s,
        u"groups.worker.systemDisk"_s);
    row("one core",
        u"cores-few"_s,
        u"groups.controlplane.cores = 1"_s,
        u"groups.controlplane.cores"_s);
    row("a data disk with a slash",
        u"data-disk-name"_s,
        u"groups.worker.dataDisks = {longhorn: 9GiB, a/b: 9GiB}"_s,
        u"groups.worker.dataDisks.a/b"_s);
    row("a data disk of nothing",
        u"data-disk-small"_s,
        u"groups.worker.dataDisks = {longhorn: 0MiB}"_s,
        u"groups.worker.dataDisks.longhorn"_s);
    row("an override for nobody",
        u"override-unused"_s,
        u"groups.worker.machines = {worker-4: {cores: 8}}"_s,
        u"groups.worker.machines.worker-4"_s);
    const QString home = u"providers.home."_s;
    row("a template with a space",
        u"template-name"_s,
        u"providers.home.template = 'talos template'"_s,
        home + u"template"_s);
    row("a VMID for two hosts",
        u"template-one-host"_s,
        u"providers.home.template = 9000\ngroups.controlplane.hosts = [home/pve, home/pve2]"_s,
        home + u"template"_s);
    row("a template and an image",
        u"template-and-image"_s,
        u"providers.home.template = talos\nproviders.home.image = import"_s,
        home + u"image"_s);
    row("a template and an upload",
        u"template-and-image"_s,
        u"providers.home.template = talos\nproviders.home.imageTransfer = download"_s,
        home + u"imageTransfer"_s);
    row("links to nothing",
        u"linked-clone-unused"_s,
        u"providers.home.linkedClone = true"_s,
        home + u"linkedClone"_s);
    row("Longhorn without disks",
        u"longhorn-disk-missing"_s,
        u"groups.worker.dataDisks = {}"_s,
        u"components.longhorn"_s);
    row("more replicas than disks",
        u"longhorn-replicas"_s,
        u"components.longhorn.replicas = 4"_s,
        u"components.longhorn.replicas"_s);
    row("pods with IPv6 on a network without",
        u"ipv6-missing"_s,
        u"cluster.dualStack = true"_s,
        u"cluster.dualStack"_s);
    const QString dual = u"networks.lan.ipv6 = 'fd00:1::/64'\ncluster.dualStack = true\n"_s;
    row("an IPv6 network without room for its machines",
        u"ipv6-network"_s,
        u"networks.lan.ipv6 = 'fd00:1::/120'"_s,
        u"networks.lan.ipv6"_s);
    row("an IPv6 half that is none",
        u"ipv6-network"_s,
        dual + u"cluster.serviceSubnetIpv6 = 10.12.0.0/16"_s,
        u"cluster.serviceSubnetIpv6"_s);
    row("too few IPv6 addresses for pods",
        u"pod-subnet-small"_s,
        dual + u"cluster.podSubnetIpv6 = 'fd00:2::/62'"_s,
        u"cluster.podSubnetIpv6"_s);
    row("too many IPv6 addresses for pods",
        u"pod-subnet-large"_s,
        dual + u"cluster.podSubnetIpv6 = 'fd42::/40'"_s,
        u"cluster.podSubnetIpv6"_s);
    row("too many IPv6 addresses for services",
        u"service-subnet-size"_s,
        dual + u"cluster.serviceSubnetIpv6 = 'fd00:2::/64'"_s,
        u"cluster.serviceSubnetIpv6"_s);
    row("pods in the IPv6 half of the network",
        u"subnets-overlap"_s,
        dual + u"cluster.podSubnetIpv6 = 'fd00:1::/56'"_s,
        u"cluster.podSubnetIpv6"_s);
    row("an IPv6 gateway elsewhere",
        u"gateway-outside"_s,
        dual + u"networks.lan.ipv6Gateway = 'fd00:2::1'"_s,
        u"networks.lan.ipv6Gateway"_s);
    row("an IPv6 gateway without an IPv6 network",
        u"gateway-outside"_s,
        u"networks.lan.ipv6Gateway = 'fd00:2::1'"_s,
        u"networks.lan.ipv6Gateway"_s);
    row("an IPv6 gateway that is a machine",
        u"address-duplicate"_s,
        dual + u"networks.lan.ipv6Gateway = 'fd00:1::156'"_s,
        u"networks.lan.ipv6Gateway"_s);
    row("a name server at a machine's IPv6 address",
        u"address-duplicate"_s,
        dual + u"networks.lan.dns = ['fd00:1::156']"_s,
        workerAddresses);
    row("a key for disks from nowhere",
        u"disk-encryption"_s,
        u"cluster.diskEncryption = hunter2"_s,
        u"cluster.diskEncryption"_s);
    row("encrypted data disks under an old contract",
        u"disk-encryption"_s,
        u"cluster.diskEncryption = nodeID\nversions.contract = v1.9"_s,
        u"cluster.diskEncryption"_s);
    row("a Flux that refuses our releases",
        u"version-unusable"_s,
        u"versions.flux = v2.6.4"_s,
        u"versions.flux"_s);
    row("the Talos that breaks iSCSI",
        u"version-advisory"_s,
        u"versions.talos = v1.13.8"_s,
        u"versions.talos"_s);
    row("Longhorn on an old Kubernetes",
        u"version-needs-kubernetes"_s,
        u"versions.kubernetes = v1.33.6"_s,
        u"versions.longhorn"_s);
    row("Longhorn and isolation",
        u"workload-isolation"_s,
        u"versions.talos = v1.14.0\nversions.contract = v1.14"_s,
        u"versions.contract"_s);
    row("an old field beside its document",
        u"patch-old-field"_s,
        u"versions.talos = v1.14.0\nversions.contract = v1.14\ncomponents = {}\ncluster.patches = [{machine: {install: {disk: /dev/sda}}}]"_s,
        u"cluster.patches.0.machine.install"_s);
    row("one machine's old host name",
        u"patch-old-field"_s,
        u"groups.worker.machines = {worker-2: {patches: [{machine: {network: {hostname: a}}}]}}"_s,
        u"groups.worker.machines.worker-2.patches.0.machine.network.hostname"_s);
    row("the Talos API for workers' pods",
        u"patch-for-control-planes"_s,
        u"cluster.patches = [{apiVersion: v1alpha1, kind: KubeTalosAPIAccessConfig}]"_s,
        u"cluster.patches"_s);
    row("a factory without TLS",
        u"source-form"_s,
        u"sources.imageFactory = 'http://factory.lan'"_s,
        u"sources.imageFactory"_s);
    row("another secret as a login",
        u"source-form"_s,
        u"sources.credentials.harbor = proxmox"_s,
        u"sources.credentials.harbor"_s);
    row("a command in a chart",
        u"source-form"_s,
        u"sources.charts.cilium = 'oci://a/b; reboot'"_s,
        u"sources.charts.cilium"_s);
    row("offline and no more",
        u"offline-incomplete"_s,
        u"sources.offline = true"_s,
        u"sources.offline"_s);
    row("Longhorn's old mount",
        u"patch-longhorn-mount"_s,
        u"cluster.patches = [{machine: {kubelet: {extraMounts: [{source: /var/lib/longhorn}]}}}]"_s,
        u"cluster.patches.0"_s);
    addBrokenWorkloads(row);
    return castles;
}

} // namespace castello::test
