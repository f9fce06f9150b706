// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/text.h"
#include "model/validate/quickfixes.h"
#include "model/validate/rules.h"

#include <QRegularExpression>

#include <algorithm>

namespace castello {

namespace {

using namespace Qt::StringLiterals;

/// Names and values of labels. Source: Kubernetes apimachinery util/validation.
bool isLabelName(QStringView text)
{
    static const QRegularExpression form(
        uR"(\A(?:[a-z0-9](?:[a-z0-9.-]{0,251}[a-z0-9])?/)?[A-Za-z0-9](?:[\w.-]{0,61}[A-Za-z0-9])?\z)"_s);
    return form.matchView(text).hasMatch();
}

bool isLabelValue(QStringView text)
{
    static const QRegularExpression form(uR"(\A(?:[A-Za-z0-9](?:[\w.-]{0,61}[A-Za-z0-9])?)?\z)"_s);
    return form.matchView(text).hasMatch();
}

/// Whether Kubernetes lets a worker give itself the label: of its own names only those that say
/// what the machine is. Source: Kubernetes pkg/kubelet/apis/well_known_labels.go.
bool mayGiveItself(const QString &label)
{
    static const QStringList allowed {u"kubernetes.io/hostname"_s,
        u"kubernetes.io/arch"_s,
        u"kubernetes.io/os"_s,
        u"beta.kubernetes.io/arch"_s,
        u"beta.kubernetes.io/os"_s,
        u"beta.kubernetes.io/instance-type"_s,
        u"topology.kubernetes.io/region"_s,
        u"topology.kubernetes.io/zone"_s,
        u"failure-domain.beta.kubernetes.io/region"_s,
        u"failure-domain.beta.kubernetes.io/zone"_s};
    const QString domain = label.contains(u'/') ? label.section(u'/', 0, 0) : QString();
    const auto isOf = [&domain](const QString &owner) {
        return domain == owner || domain.endsWith(u'.' + owner);
    };
    return !(isOf(u"kubernetes.io"_s) || isOf(u"k8s.io"_s)) || isOf(u"node.kubernetes.io"_s)
        || isOf(u"kubelet.kubernetes.io"_s) || allowed.contains(label);
}

void checkLabel(const Group &group, const QString &name, const QString &value, Findings &findings)
{
    const QStringList path {u"groups"_s, group.key, u"labels"_s, name};
    if (!isLabelName(name) || !isLabelValue(value)) {
        findings.error("label-form",
            path,
            Text::tr("“%1=%2” is not a valid Kubernetes label").arg(name, value),
            Text::tr("Label names and values can have up to 63 letters, digits, dashes, dots and "
                     "underscores; a name can have a domain as its prefix."));
    } else if (group.role == MachineRole::Worker && !mayGiveItself(name)) {
        findings.error("label-refused",
            path,
            Text::tr("Kubernetes does not allow a worker to set the label “%1” on itself")
                .arg(name),
            Text::tr("Labels under kubernetes.io are reserved; use your own domain. If one label "
                     "is rejected, the machine gets no labels at all."),
            quickfix::remove(path, Text::tr("Remove the node label")));
    }
}

// Source: Kubernetes pkg/controlplane: 20 bits of services at most.
void checkServiceSubnet(const Cidr &services, const QString &key, Findings &findings)
{
    const bool isIpv6 = services.network().family() == IpAddress::Family::Ipv6;
    const int serviceBits = (isIpv6 ? 128 : 32) - services.prefixLength();
    if (serviceBits > 20 || serviceBits < 8) {
        findings.error("service-subnet-size",
            {u"cluster"_s, key},
            Text::tr("%1 is too large or too small for the service subnet; use a prefix length "
                     "from /%2 to /%3")
                .arg(services.toString())
                .arg(isIpv6 ? 108 : 12)
                .arg(isIpv6 ? 120 : 24));
    }
}

// Source: kube-controller-manager's usual node-cidr-mask-size: 24 in IPv4, 64 in IPv6, of which it
// keeps account for 16 bits at most.
void checkPodSubnet(const Cidr &pods, int machines, const QString &key, Findings &findings)
{
    const bool isIpv6 = pods.network().family() == IpAddress::Family::Ipv6;
    const int share = isIpv6 ? 64 : 24;
    if (isIpv6 && pods.prefixLength() < share - 16) {
        findings.error("pod-subnet-large",
            {u"cluster"_s, key},
            Text::tr("The pod subnet %1 is too large for Kubernetes to divide among the machines; "
                     "use a /%2 or a smaller subnet")
                .arg(pods.toString())
                .arg(share - 16));
    }
    const int room = pods.prefixLength() > share
        ? 0
        : 1 << std::min(share - pods.prefixLength(), 30); // one part for each machine
    if (machines > room) {
        findings.error("pod-subnet-small",
            {u"cluster"_s, key},
            Text::tr("The pod subnet %1 has room for %2 machines, but the castle has %3; use a "
                     "larger subnet")
                .arg(pods.toString())
                .arg(room)
                .arg(machines),
            Text::tr("Each machine gets a /%1 of the pod subnet for its pods.").arg(share));
    }
}

} // namespace

void checkPodNetwork(const Castle &castle, Findings &findings)
{
    if (!castle.cluster.kubeProxy && castle.cluster.cni == Cni::Flannel) {
        const QStringList path {u"cluster"_s, u"kubeProxy"_s};
        findings.error("kube-proxy-missing",
            path,
            Text::tr("Services need kube-proxy to reach their pods, because flannel does not "
                     "replace it"),
            {},
            quickfix::write(path, u"true"_s));
    }
}

void checkSubnetSizes(const Castle &castle, Findings &findings)
{
    const ClusterSettings &cluster = castle.cluster;
    int machines = 0;
    for (const Group &group : castle.groups) {
        machines += machineCount(group);
    }
    checkServiceSubnet(cluster.serviceSubnet, u"serviceSubnet"_s, findings);
    checkPodSubnet(cluster.podSubnet, machines, u"podSubnet"_s, findings);
    if (cluster.dualStack) {
        checkServiceSubnet(cluster.serviceSubnetIpv6, u"serviceSubnetIpv6"_s, findings);
        checkPodSubnet(cluster.podSubnetIpv6, machines, u"podSubnetIpv6"_s, findings);
    }
}

void checkLabels(const Castle &castle, Findings &findings)
{
    static const QStringList effects {u"NoSchedule"_s, u"PreferNoSchedule"_s, u"NoExecute"_s};
    for (const Group &group : castle.groups) {
        for (const auto &[name, value] : group.labels.asKeyValueRange()) {
            checkLabel(group, name, value, findings);
        }
        for (const auto &[name, taint] : group.taints.asKeyValueRange()) {
            const QString value = taint.contains(u':') ? taint.section(u':', 0, -2) : QString();
            if (!isLabelName(name) || !isLabelValue(value)
                || !effects.contains(taint.section(u':', -1))) {
                findings.error("taint-form",
                    {u"groups"_s, group.key, u"taints"_s, name},
                    Text::tr("“%1=%2” is not a valid taint; use the form %3")
                        .arg(name, taint, u"gpu=true:NoSchedule"_s));
            }
        }
    }
}

void checkRegistryMirrors(const Castle &castle, Findings &findings)
{
    static const QRegularExpression url(uR"(\Ahttps?://[^/\s]+(/\S*)?\z)"_s);
    for (const auto &[registry, mirror] : castle.cluster.registryMirrors.asKeyValueRange()) {
        if (!url.match(mirror).hasMatch()) {
            findings.error("mirror-url",
                {u"cluster"_s, u"registryMirrors"_s, registry},
                Text::tr("“%1” is not a valid registry URL; use a URL such as %2")
                    .arg(mirror, u"https://mirror.lan:5000"_s));
        }
    }
}

} // namespace castello
