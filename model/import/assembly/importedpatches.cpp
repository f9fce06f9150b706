// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/talos/castlesettings.h"
#include "model/generate/talos/machineconfig.h"
#include "model/generate/talos/talosdocument.h"
#include "model/generate/talos/talospatch.h"
#include "model/import/assembly/assembly.h"
#include "model/import/assembly/remainder.h"
#include "model/versions/talosrelease.h"

#include <QUrl>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QList<YamlValue> usualDocuments(
    const Assembly &assembly, const Machine &machine, const QString &contract)
{
    const auto known = TalosContract::find(contract);
    return known
        ? machineConfigDocuments(
              talosSettings(assembly.castle, machine, assembly.addedCertificateNames), {}, *known)
        : QList<YamlValue>();
}

const FoundMachine &foundOf(const Assembly &assembly, const Machine &machine)
{
    return assembly.machines.at(assembly.places.value(machine.groupKey).value(machine.ordinal));
}

/// A cluster keeps the form of its configs through upgrades of Talos: the one that is most like it.
void settleContract(Assembly &assembly, const QList<Machine> &machines)
{
    QString &contract = assembly.castle.versions.contract;
    const int newest = minorVersion(contract).value_or(0);
    QMap<int, qsizetype> distances;
    for (const Machine &machine : {machines.first(), machines.last()}) {
        QList<YamlValue> whole;
        for (const ConfigPart &part : foundOf(assembly, machine).config) {
            whole += part.isOfWholeConfig ? QList {part.value} : QList<YamlValue>();
        }
        const QStringList paths = patchedPaths(whole);
        const QSet<QString> own(paths.begin(), paths.end());
        for (int minor = kOldestTalosMinor;
            !whole.isEmpty() && newest < kNewestTalosMinor && minor <= newest;
            ++minor) {
            const QList<YamlValue> usual = usualDocuments(assembly, machine, u"v1.%1"_s.arg(minor));
            const QStringList others = patchedPaths(usual);
            const qsizetype common = std::ranges::count_if(
                others, [&own](const QString &path) { return own.contains(path); });
            const bool differsInEmptyNetwork = (below(usual.first(), u"machine.network") == nullptr)
                != (below(whole.first(), u"machine.network") == nullptr);
            distances[minor] += others.size() - 2 * common + (differsInEmptyNetwork ? 1 : 0);
        }
    }
    int best = newest;
    for (int minor = newest; distances.contains(minor); --minor) {
        best = distances.value(minor) < distances.value(best) ? minor : best;
    }
    contract = u"v1.%1"_s.arg(best);
    assembly.assume(u"versions.contract"_s,
        contract,
        distances.isEmpty()
            ? ImportText::tr("the newest version contract (the Talos version of the config format) "
                             "that matches these files")
            : ImportText::tr("the version contract (the Talos version of the config format) that "
                             "best matches the machine configs"));
}

/// The name by which clients know the API stays good for the certificates.
QList<ConfigPart> formerEndpoint(const Assembly &assembly)
{
    const Told told = assembly.found.told(Fact::Endpoint);
    const QString host = QUrl(told.text, QUrl::StrictMode).host();
    if (host.isEmpty() || host == assembly.castle.cluster.endpoint.host()
        || assembly.found.told(Fact::Vip).text.isEmpty()) {
        return {};
    }
    const YamlValue names
        = YamlValue::sequence({told.wasEncrypted ? QString(kWasEncrypted + host) : host});
    YamlValue document = talosDocument(u"KubeAPIServerConfig"_s);
    document.insert(u"certExtraSANs"_s, names);
    const auto contract = TalosContract::find(assembly.castle.versions.contract);
    return {{{contract && contract->hasKubernetesDocuments()
            ? document
            : nestedAt({u"cluster"_s, u"apiServer"_s, u"certSANs"_s}, names),
        told.place}}};
}

bool touchTheSame(const QStringList &paths, const TalosPatch &other)
{
    return std::ranges::any_of(patchedPaths(other.documents), [&paths](const QString &theirs) {
        return std::ranges::any_of(paths, [&theirs](const QString &own) {
            return own == theirs || own.startsWith(theirs + u'.') || theirs.startsWith(own + u'.');
        });
    });
}

/// Takes out of the lists what all have, as far as it may come before what stays in them.
QList<TalosPatch> takeCommon(const QList<QList<TalosPatch> *> &lists)
{
    QList<TalosPatch> common;
    for (const TalosPatch &patch : QList(*lists.first())) {
        const QStringList paths = patchedPaths(patch.documents);
        const bool mayGo = std::ranges::all_of(lists, [&](const QList<TalosPatch> *list) {
            const auto own = std::ranges::find(*list, patch);
            return own != list->end()
                && std::none_of(list->begin(), own, [&paths](const TalosPatch &before) {
                       return touchTheSame(paths, before);
                   });
        });
        if (mayGo) {
            common.append(patch);
            for (QList<TalosPatch> *list : lists) {
                list->removeAt(list->indexOf(patch));
            }
        }
    }
    return common;
}

} // namespace

void settlePatches(Assembly &assembly)
{
    Castle &castle = assembly.castle;
    const QList<Machine> machines = machinesOf(castle);
    settleContract(assembly, machines);
    QMap<QString, QMap<int, QList<TalosPatch>>> own;
    QMap<QString, bool> sources;
    for (const Machine &machine : machines) {
        QList<ConfigPart> config = foundOf(assembly, machine).config;
        config += machine.role == MachineRole::ControlPlane ? formerEndpoint(assembly)
                                                            : QList<ConfigPart>();
        own[machine.groupKey][machine.ordinal] = config.isEmpty()
            ? QList<TalosPatch>()
            : patchesBeyond(config,
                  usualDocuments(assembly, machine, castle.versions.contract),
                  assembly.found);
        for (const ConfigPart &part : std::as_const(config)) {
            sources.insert(part.place.source, part.isOfWholeConfig);
        }
    }
    QList<QList<TalosPatch> *> ofGroups;
    for (Group &group : castle.groups) {
        QList<QList<TalosPatch> *> ofMachines;
        for (QList<TalosPatch> &patches : own[group.key]) {
            ofMachines.append(&patches);
        }
        group.patches = takeCommon(ofMachines);
        for (const auto &[ordinal, patches] : own[group.key].asKeyValueRange()) {
            if (!patches.isEmpty()) {
                group.overrides[ordinal].patches = patches;
            }
        }
        ofGroups.append(&group.patches);
    }
    castle.cluster.patches = takeCommon(ofGroups);
    for (const auto &[source, isWhole] : sources.asKeyValueRange()) {
        assembly.found.report.add({ImportNote::Kind::Read,
            {source},
            isWhole ? ImportText::tr("machine config") : u"patches"_s});
    }
}

} // namespace castello
