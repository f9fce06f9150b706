// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/flux/generateflux.h"

#include "model/generate/flux/environmentpatch.h"
#include "model/generate/flux/fluxapps.h"
#include "model/generate/flux/fluxcharts.h"
#include "model/generate/flux/fluxmanifest.h"
#include "model/generate/flux/imagelogins.h"
#include "model/generate/flux/imageupdates.h"
#include "model/generate/flux/renovate.h"
#include "model/generate/proxy.h"
#include "model/yaml/yamlemitter.h"
#include "model/yaml/yamlpath.h"

#include <QCoreApplication>
#include <QDir>
#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Collects the tree's files.
class Tree
{
public:
    void add(const QString &path, const QByteArray &content)
    {
        m_files.append({path, content, Sensitivity::Public});
    }
    void add(const QString &path, const QList<YamlValue> &documents)
    {
        add(path, emitManifests(documents));
    }
    [[nodiscard]] QList<GeneratedFile> files() const { return m_files; }

private:
    QList<GeneratedFile> m_files;
};

/// A remote that asks who reads it gets the cluster's own key.
bool needsKey(const GitRepository &workloads)
{
    return workloads.remote.startsWith("ssh://"_L1);
}

YamlValue gitRepository(const GitRepository &workloads)
{
    YamlValue source = kubernetesObject(
        u"source.toolkit.fluxcd.io/v1"_s, u"GitRepository"_s, u"flux-system"_s, u"flux-system"_s);
    YamlValue spec = YamlValue::mapping({
        {u"interval"_s, u"1m"_s},
        {u"url"_s, workloads.remote},
        {u"ref"_s, YamlValue::mapping({{u"branch"_s, workloads.branch}})},
    });
    if (needsKey(workloads)) {
        spec.insert(u"secretRef"_s, YamlValue::mapping({{u"name"_s, u"flux-system"_s}}));
    }
    source.insert(u"spec"_s, std::move(spec));
    return source;
}

/// As `flux bootstrap` writes them, without comments.
void addFluxSystem(Tree &tree, const Castle &castle, const FluxOptions &options)
{
    if (!options.components.isEmpty()) {
        tree.add(fluxManifestPath(castle), options.components);
    }
    const QString folder = fluxSystemFolder(castle) + u'/';
    const QString sync = u"gotk-sync.yaml"_s;
    tree.add(folder + sync, emitYamlDocuments(fluxSyncObjects(castle)));
    YamlValue kustomization = kustomizationFile({kFluxManifestName, sync});
    if (!castle.cluster.proxy.isEmpty()) {
        kustomization.insert(
            u"patches"_s, YamlValue::sequence({environmentPatch(proxyVariables(castle))}));
    }
    tree.add(folder + u"kustomization.yaml"_s, emitYaml(kustomization));
}

void addFolder(Tree &tree, const Castle &castle, const FluxPart &part, const FluxOptions &options)
{
    const QString name = part.name.startsWith(u"app-") ? part.name.sliced(4) : QString();
    const App app = castle.apps.value(name);
    const QByteArray secret = options.appSecrets.value(name);
    const QByteArray objects
        = emitManifests(secret.isEmpty() ? part.objects : withSecretDigest(part.objects, secret));
    tree.add(part.file,
        app.follow.isEmpty() ? objects : withImageMarker(objects, name, firstImage(app)));
    QStringList resources {part.file.section(u'/', -1)};
    if (!secret.isEmpty()) {
        tree.add(appSecretFile(castle, name), secret);
        resources.append(appSecretFile(castle, name).section(u'/', -1));
    }
    for (const QString &file : imageLoginFiles(castle, name).keys()) {
        if (const QByteArray login = options.imageLogins.value(file); !login.isEmpty()) {
            tree.add(file, login);
            resources.append(file.section(u'/', -1));
        }
    }
    const QString chart = part.name.startsWith(u"chart-") ? part.chart.name : QString();
    if (const QByteArray login = options.chartLogins.value(chart); !login.isEmpty()) {
        tree.add(chartLoginFile(castle, chart), login);
        resources.append(chartLoginFile(castle, chart).section(u'/', -1));
    }
    tree.add(part.path + u"/kustomization.yaml"_s, {kustomizationFile(resources)});
}

/// The folders, and the two files that lead Flux to them.
void addParts(
    Tree &tree, const Castle &castle, const QList<FluxPart> &parts, const FluxOptions &options)
{
    QMap<QString, QList<YamlValue>> lists;
    for (const FluxPart &part : parts) {
        lists[part.isInfrastructure() ? u"/infrastructure.yaml"_s : u"/apps.yaml"_s].append(
            kustomizationObject(part));
        if (!part.file.isEmpty()) {
            addFolder(tree, castle, part, options);
        }
    }
    for (const auto &[file, objects] : lists.asKeyValueRange()) {
        tree.add(clusterFolder(castle) + file, objects);
    }
}

/// Without comments: people write here, and a line of ours would be in the way of theirs.
void addRoomForApps(Tree &tree, const Castle &castle)
{
    tree.add(u"apps/base/kustomization.yaml"_s, emitYaml(kustomizationFile({})));
    const QString origin = castle.replica ? castle.replica->origin : castle.name;
    tree.add(
        u"apps/%1/kustomization.yaml"_s.arg(origin), emitYaml(kustomizationFile({u"../base"_s})));
    if (castle.replica) { // runs what its origin runs
        tree.add(u"apps/%1/kustomization.yaml"_s.arg(castle.name),
            emitYaml(kustomizationFile({u"../"_s + origin})));
    }
}

/// What the sops program does with files of this repository: opened by the operators and the
/// cluster; names and labels stay readable and can be edited without a key.
void addSopsRules(Tree &tree, const SecretsSettings &secrets)
{
    QStringList recipients = secrets.operators;
    recipients.append(secrets.cluster);
    recipients.removeDuplicates();
    const YamlValue rule = YamlValue::mapping({
        {u"path_regex"_s, u"\\.sops\\.ya?ml$"_s},
        {u"encrypted_regex"_s, u"^(data|stringData)$"_s},
        {u"mac_only_encrypted"_s, true},
        {u"age"_s, recipients.join(u',')},
    });
    tree.add(u".sops.yaml"_s,
        emitYaml(YamlValue::mapping({
            {u"stores"_s,
                YamlValue::mapping({{u"yaml"_s, YamlValue::mapping({{u"indent"_s, 2}})}})},
            {u"creation_rules"_s, YamlValue::sequence({rule})},
        })));
}

Result<void> checkRemote(const QString &remote)
{
    static const QRegularExpression accepted(u"^(http|https|ssh)://.+$"_s);
    if (accepted.match(remote).hasMatch()) {
        return {};
    }
    return failure(ErrorCode::InvalidInput,
        QCoreApplication::translate("castello::Flux",
            "Flux cannot read from “%1”; set gitops.workloads.remote to ssh://git@HOST/OWNER/NAME "
            "or https://….")
            .arg(remote));
}

} // namespace

bool hasFlux(const Castle &castle)
{
    return castle.gitops.workloads && !castle.versions.flux.isEmpty();
}

QString clusterFolder(const Castle &castle)
{
    const QString &path = castle.gitops.workloads->path;
    return path.isEmpty() ? u"clusters/"_s + castle.name : QDir::cleanPath(path);
}

QString fluxSystemFolder(const Castle &castle)
{
    return clusterFolder(castle) + u"/flux-system"_s;
}

QString fluxManifestPath(const Castle &castle)
{
    return fluxSystemFolder(castle) + u'/' + kFluxManifestName;
}

QList<YamlValue> fluxSyncObjects(const Castle &castle)
{
    FluxKustomization root;
    root.name = u"flux-system"_s;
    root.path = clusterFolder(castle);
    root.interval = u"10m"_s;
    root.waits = false;
    root.keepsData = true; // Flux's own definitions among it, with which every release would go
    root.decrypts = decrypts(castle);
    return {gitRepository(*castle.gitops.workloads), kustomizationObject(root)};
}

Result<QList<GeneratedFile>> generateFlux(const Castle &castle, const FluxOptions &options)
{
    if (!hasFlux(castle)) {
        return {};
    }
    if (const auto checked = checkRemote(castle.gitops.workloads->remote); !checked) {
        return std::unexpected(checked.error());
    }
    const auto parts = fluxParts(castle);
    if (!parts) {
        return std::unexpected(parts.error());
    }
    Tree tree;
    // With any pattern Flux drops its own, which hide pictures and archives from a
    // configMapGenerator. Source: fluxcd/pkg/artifact 0.18, SourceIgnoreFilter.
    tree.add(
        u".sourceignore"_s, QByteArray("# For people and tools, not for Flux.\n/.sops.yaml\n"));
    if (options.configuresRenovate) {
        tree.add(kRenovateFile, renovateConfiguration());
    }
    if (decrypts(castle)) {
        addSopsRules(tree, castle.secrets);
    }
    addFluxSystem(tree, castle, options);
    addParts(tree, castle, *parts, options);
    addRoomForApps(tree, castle);
    return tree.files();
}

} // namespace castello
