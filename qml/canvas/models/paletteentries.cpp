// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/canvas/models/paletteentries.h"

#include "model/base/text.h"
#include "model/providers/providerkind.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr QSizeF kMachines {418, 62};
constexpr QSizeF kService {180, 54};

PaletteEntry gpuWorker(PaletteKind kind, const QString &vendor)
{
    return {kind,
        vendor.toLower() + u"GpuWorker"_s,
        u"gpu"_s,
        Text::tr("GPU worker, %1").arg(vendor),
        Text::tr("A worker with the drivers for this GPU. It gets its device from the resource "
                 "mapping “gpu”."),
        kMachines};
}

} // namespace

QList<PaletteEntry> paletteEntries()
{
    return {
        {PaletteKind::Host,
            u"host"_s,
            u"host"_s,
            Text::tr("Host"),
            Text::tr("%1 that machines run on.").arg(usualKind().words().host),
            {300, 160}},
        {PaletteKind::ControlPlanes,
            u"controlPlanes"_s,
            u"controlplane"_s,
            Text::tr("Control planes"),
            Text::tr("Three machines that run Kubernetes itself; the cluster survives losing one."),
            kMachines},
        {PaletteKind::Workers,
            u"workers"_s,
            u"worker"_s,
            Text::tr("Workers"),
            Text::tr("Machines that run your applications. Change how many they are at any time."),
            kMachines},
        {PaletteKind::Network,
            u"network"_s,
            u"network"_s,
            Text::tr("Network"),
            Text::tr("The IP addresses of the machines, and how they reach other networks."),
            {440, 28}},
        {PaletteKind::Longhorn,
            u"longhorn"_s,
            u"storage"_s,
            Text::tr("Longhorn"),
            Text::tr("Storage that replicates every volume across several machines."),
            kService},
        {PaletteKind::LoadBalancer,
            u"loadBalancer"_s,
            u"loadbalancer"_s,
            Text::tr("Load balancer"),
            Text::tr("MetalLB: assigns IP addresses from your network to Services."),
            kService},
        {PaletteKind::Ingress,
            u"ingress"_s,
            u"ingress"_s,
            Text::tr("Ingress"),
            Text::tr("Traefik: routes host names to applications."),
            kService},
        {PaletteKind::Certificates,
            u"certificates"_s,
            u"certificate"_s,
            Text::tr("Certificates"),
            Text::tr("cert-manager: gets certificates from Let's Encrypt and renews them."),
            kService},
        {PaletteKind::Flux,
            u"flux"_s,
            u"flux"_s,
            Text::tr("Flux"),
            Text::tr("Keeps the cluster in sync with your Git repo."),
            kService},
        {PaletteKind::Repository,
            u"repository"_s,
            u"repository"_s,
            Text::tr("Repository"),
            Text::tr("A Git repository, for the castle's own files or for the manifests that Flux "
                     "applies."),
            kService},
        {PaletteKind::App,
            u"app"_s,
            u"app"_s,
            Text::tr("Application"),
            Text::tr("Your own app from an image: a blog, a shop."),
            kService},
        {PaletteKind::Chart,
            u"chart"_s,
            u"chart"_s,
            Text::tr("Other Helm chart"),
            Text::tr("Any Helm chart, with its values."),
            kService},
        {PaletteKind::Gateway,
            u"gateway"_s,
            u"gateway"_s,
            u"Gateway"_s,
            Text::tr("Gateway API: HTTPRoutes beside Ingresses, served by Traefik."),
            kService},
        {PaletteKind::Metrics,
            u"metrics"_s,
            u"metrics"_s,
            Text::tr("Metrics"),
            Text::tr("metrics-server: for kubectl top and autoscalers."),
            kService},
        {PaletteKind::Monitoring,
            u"monitoring"_s,
            u"monitoring"_s,
            Text::tr("Monitoring"),
            Text::tr("Prometheus, and Grafana with dashboards."),
            kService},
        {PaletteKind::Alerts,
            u"alerts"_s,
            u"alerts"_s,
            Text::tr("Alerts"),
            Text::tr("Sends Flux failures to a chat or a webhook."),
            kService},
        {PaletteKind::Backups,
            u"backups"_s,
            u"backups"_s,
            Text::tr("Backups"),
            Text::tr("Backs up the volumes to a NAS or a bucket, so that a redeployed cluster gets "
                     "its data back."),
            kService},
        {PaletteKind::Cloud,
            u"cloud"_s,
            u"cloud"_s,
            Text::tr("AWS cloud"),
            Text::tr("An AWS region where the same castle can be deployed, in addition to your own "
                     "hosts or instead of them."),
            kService},
        {PaletteKind::Blog,
            u"blog"_s,
            u"page"_s,
            Text::tr("Hugo blog"),
            Text::tr("A static site. Flux runs the newest image that its repository builds."),
            kService},
        {PaletteKind::CloudNativePg,
            u"cloudNativePg"_s,
            u"chart"_s,
            u"CloudNativePG"_s,
            Text::tr("An operator for PostgreSQL databases."),
            kService},
        {PaletteKind::Headlamp,
            u"headlamp"_s,
            u"chart"_s,
            u"Headlamp"_s,
            Text::tr("A web dashboard for Kubernetes."),
            kService},
        {PaletteKind::Reloader,
            u"reloader"_s,
            u"chart"_s,
            u"Reloader"_s,
            Text::tr("Restarts annotated workloads when their ConfigMaps or Secrets change."),
            kService},
        gpuWorker(PaletteKind::IntelGpuWorker, u"Intel"_s),
        gpuWorker(PaletteKind::AmdGpuWorker, u"AMD"_s),
        gpuWorker(PaletteKind::NvidiaGpuWorker, u"NVIDIA"_s),
        {PaletteKind::Tailscale,
            u"tailscale"_s,
            u"lock"_s,
            u"Tailscale"_s,
            Text::tr("Joins a group, or all machines, to your tailnet. The auth key stays in the "
                     "key store."),
            kService},
        {PaletteKind::Note,
            u"note"_s,
            u"note"_s,
            Text::tr("Note"),
            Text::tr("A text on the diagram. It changes nothing in the cluster."),
            {120, 42}},
        {PaletteKind::Frame,
            u"frame"_s,
            u"frame"_s,
            Text::tr("Frame"),
            Text::tr("A labelled outline around a part of the diagram. It changes nothing in the "
                     "cluster."),
            {320, 200}},
    };
}

PaletteEntry paletteEntry(PaletteKind kind)
{
    const QList<PaletteEntry> entries = paletteEntries();
    return *std::ranges::find(entries, kind, &PaletteEntry::kind);
}

QList<PaletteGroup> paletteGroups()
{
    using enum PaletteKind;
    return {
        {Text::tr("Machines"), {Host, ControlPlanes, Workers, Cloud}, Text::tr("Machines")},
        {Text::tr("Network"),
            {Network, LoadBalancer, Ingress, Certificates, Gateway, Tailscale},
            Text::tr("Network")},
        {Text::tr("Storage"), {Longhorn, Backups}, Text::tr("Storage")},
        {Text::tr("GitOps and apps"), {Flux, Repository, Blog, App}, Text::tr("Apps")},
        {u"GPU"_s, {IntelGpuWorker, AmdGpuWorker, NvidiaGpuWorker}},
        {Text::tr("Helm charts"),
            {CloudNativePg, Headlamp, Reloader, Chart},
            Text::tr("Charts", "Helm")},
        {Text::tr("Monitoring"), {Metrics, Monitoring, Alerts}, Text::tr("Metrics", "palette")},
        {Text::tr("Drawing"), {Note, Frame}, Text::tr("Drawing")},
    };
}

} // namespace castello
