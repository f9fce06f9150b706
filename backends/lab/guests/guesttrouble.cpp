// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/guesttrouble.h"

#include "backends/lab/guests/guestpark.h"
#include "model/versions/talosrelease.h"

#include <QUrl>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

/// Empty when the image comes.
QString pullFailure(
    const QMap<QString, HouseRegistry> &house, const PullSettings &pulls, const QString &image)
{
    const QString registry = image.section(u'/', 0, 0);
    const QString url = pulls.mirrors.value(
        registry, pulls.mirrors.value(u"*"_s, u"https://%1/v2"_s.arg(registry)));
    const QString server = QUrl(url).authority();
    const QString failed = u"failed to pull image \"%1\": %2: "_s.arg(image, url);
    if (!house.contains(url)) {
        return failed + u"connection refused"_s;
    }
    if (house[url].authority != pulls.authorities.value(server)) {
        return failed + u"x509: certificate signed by unknown authority"_s;
    }
    return house[url].login.isEmpty() || house[url].login == pulls.logins.value(server)
        ? QString()
        : failed + u"401 Unauthorized"_s;
}

} // namespace

QString pullTrouble(const GuestPark &park, const TalosMachine &machine, const QString &image)
{
    const QString failed = u"failed to pull image \"%1\": "_s.arg(image);
    if (park.mishaps.hits(Mishap::RegistryAway)) {
        return failed + u"failed to do request: connect: connection refused"_s;
    }
    if (park.mishaps.hits(Mishap::MissingImage, image)) {
        return failed + u"not found"_s;
    }
    if (park.mishaps.hits(Mishap::FullDisk, machine.hostname())) {
        return failed + u"no space left on device"_s;
    }
    return park.closedHouse ? pullFailure(*park.closedHouse, machine.disk().config->pulls, image)
                            : QString();
}

QMap<QString, GuestTrouble> troublesOf(const GuestPark &park, const TalosMachine &machine)
{
    QMap<QString, GuestTrouble> found;
    for (const GuestTrouble &trouble : park.troubles) {
        if ((trouble.machine.isEmpty() || trouble.machine == machine.hostname())
            && park.now() < trouble.until && !found.contains(trouble.part)) {
            found.insert(trouble.part, trouble);
        }
    }
    for (const auto &[part, pod] : machine.session().podSettings.asKeyValueRange()) {
        if (!pod.removedFlag.isEmpty()) {
            found.insert(part,
                {{},
                    part,
                    u"CrashLoopBackOff"_s,
                    u"back-off restarting failed container"_s,
                    u"Error: unknown flag: --"_s + pod.removedFlag});
        }
    }
    // No boot is counted, so that nothing leads back. Source: siderolabs/omni#1552.
    if (machine.disk().upgraded
        && park.mishaps.hits(Mishap::PanickingRelease, machine.image().version)) {
        found.insert(u"boot"_s, {{}, u"boot"_s});
    }
    if (!park.closedHouse || !machine.disk().config) {
        return found;
    }
    const PullSettings &pulls = machine.disk().config->pulls;
    const auto pull = [&](const QString &part, const QString &state, const QString &image) {
        if (const QString words = pullFailure(*park.closedHouse, pulls, image); !words.isEmpty()) {
            found.insert(part, {{}, part, state, words});
        }
    };
    // Source: Talos pkg/machinery/constants of each release.
    pull(u"installer"_s, u"Failed"_s, pulls.installer);
    pull(u"kubelet"_s, u"Failed"_s, u"ghcr.io/siderolabs/kubelet"_s);
    pull(u"etcd"_s,
        u"Failed"_s,
        minorVersion(machine.image().version) < 12 ? u"gcr.io/etcd-development/etcd"_s
                                                   : u"registry.k8s.io/etcd"_s);
    pull(u"kube-apiserver"_s, u"ErrImagePull"_s, u"registry.k8s.io/kube-apiserver"_s);
    if (!pulls.namesTimeServers) {
        found.insert(u"time"_s, {{}, u"time"_s});
    }
    return found;
}

} // namespace castello::lab
