// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/flux/changereasons.h"

#include "model/base/text.h"
#include "model/generate/flux/backupcomponents.h"
#include "model/generate/flux/generateflux.h"
#include "model/generate/flux/renovate.h"
#include "model/yaml/yamlemitter.h"
#include "model/yaml/yamlreader.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr QByteArrayView kClaims = "PersistentVolumeClaim";

QString appsFile(const Castle &castle)
{
    return clusterFolder(castle) + u"/apps.yaml"_s;
}

/// Whether a file that is in both has the text only in the second.
bool gains(const QMap<QString, QByteArray> &first,
    const QMap<QString, QByteArray> &second,
    QByteArrayView text)
{
    return std::ranges::any_of(second.asKeyValueRange(), [&](const auto &file) {
        return first.contains(file.first) && file.second.contains(text)
            && !first.value(file.first).contains(text);
    });
}

} // namespace

QString fileThatPrunesClaims(const Castle &castle, const QMap<QString, QByteArray> &files)
{
    const QString file = appsFile(castle);
    const auto objects = readYamlDocuments(files.value(file), YamlDialect::OfOthers);
    for (const YamlValue &object : objects.value_or(QList<YamlValue>())) {
        const YamlValue *name = object.find(u"metadata", u"name");
        const YamlValue *prunes = object.find(u"spec", u"prune");
        const YamlValue *patches = object.find(u"spec", u"patches");
        if (name && name->text() == u"apps" && prunes && *prunes == YamlValue(true)
            && !(patches && emitYaml(*patches).contains(kClaims))) {
            return file;
        }
    }
    return {};
}

QStringList reasonsOfChanges(const Castle &castle,
    const QMap<QString, QByteArray> &before,
    const QMap<QString, QByteArray> &after)
{
    const auto comes = [&](QByteArrayView text) { return gains(before, after, text); };
    const auto goes = [&](QByteArrayView text) { return gains(after, before, text); };
    QStringList reasons;
    const auto tell = [&reasons](bool isSo, const QString &reason) {
        if (isSo) {
            reasons.append(reason);
        }
    };
    tell(comes("yaml-language-server"),
        Text::tr("manifests get comments that tell editors which schema to use"));
    tell(goes("*.md"),
        Text::tr(".sourceignore no longer hides Markdown files from a configMapGenerator"));
    tell(before.contains(appsFile(castle)) && !before.contains(kRenovateFile)
            && after.contains(kRenovateFile),
        Text::tr("%1 configures Renovate, if you choose to use it; versions that Renovate updates "
                 "are copied into the castle file")
            .arg(kRenovateFile));
    tell(comes("# Components:"),
        Text::tr("gotk-components.yaml now lists Flux's controllers, so that Renovate keeps all of "
                 "them when it updates Flux"));
    tell(!fileThatPrunesClaims(castle, before).isEmpty()
            && after.value(appsFile(castle)).contains(kClaims),
        Text::tr("your own apps now wait only for storage and ingress, and Flux no longer prunes "
                 "their PVCs, namespaces and CRDs: delete those with kubectl"));
    tell(goes("interval: 24h"),
        Text::tr("chart indexes are read every hour, so that new versions are found"));
    tell(goes("jobEnabled: false"), Text::tr("Longhorn now runs its checks before an upgrade"));
    tell(comes("storageReservedPercentageForDefaultDisk"),
        Text::tr("Longhorn reserves 10 % of new disks instead of 30 %, and fills disks to 90 %"));
    tell(comes("offlineReplicaRebuilding"),
        Text::tr("Longhorn also rebuilds the replicas of detached volumes"));
    tell(comes("concurrentAutomaticEngineUpgradePerNodeLimit"),
        Text::tr("Longhorn upgrades the engines of existing volumes, one per machine at a time"));
    tell(comes("restrictInternalTraffic"),
        Text::tr(
            "Longhorn's network policies are removed, because they block volumes with Cilium"));
    tell(comes("nodeTaintsPolicy"),
        Text::tr("Traefik's pods are restarted: Traefik now runs on two machines"));
    tell(comes("initChownData"),
        Text::tr("Grafana is restarted and gets a volume; export its saved dashboards first, "
                 "because it loses them one last time"));
    tell(comes("[skip ci]"), Text::tr("Flux's image updates no longer start CI workflows"));
    tell(comes(kCastleLabel.data()),
        Text::tr("new backups are labelled with the castle ID, so that a restore does not use the "
                 "backups of another castle"));
    tell(comes("waitStrategy"),
        Text::tr("Helm releases are ready only once their LoadBalancer addresses are assigned"));
    tell(goes("permanent: true"),
        Text::tr(
            "Traefik's pods are restarted: Traefik now redirects to HTTPS only if cert-manager is "
            "installed, and the redirect is permanent only with production certificates"));
    tell(comes("dns01RecursiveNameservers"),
        Text::tr("cert-manager's pods are restarted: cert-manager now checks DNS challenges with "
                 "public resolvers instead of your router"));
    tell(comes("- SYSLOG"),
        Text::tr("Cilium's agents are restarted once: they get the SYSLOG capability (also in the "
                 "control planes' configs) and a chart source that avoids this restart on new "
                 "clusters"));
    return reasons;
}

} // namespace castello
