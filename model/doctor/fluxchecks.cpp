// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/doctor/fluxchecks.h"

#include "model/base/text.h"

#include <QSet>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Where it is, if that is known.
FluxFinding placed(FluxFinding finding, const QString &file, int line)
{
    if (!file.isEmpty()) {
        finding.file = file;
        finding.diagnostic.position.line = line;
    }
    return finding;
}

void checkFolder(const QList<FluxUnit> &units, qsizetype i, QList<FluxFinding> &findings)
{
    const FluxUnit &unit = units.at(i);
    const auto add = [&](const char *rule,
                         const QString &summary,
                         const QString &remedy,
                         const QString &file,
                         int line) {
        findings.append(
            placed(findingAbout(units, i, Severity::Error, rule, summary, remedy), file, line));
    };
    for (const FolderFault &fault : unit.content.faults) {
        if (fault.kind == FolderFault::Kind::Missing) {
            add("flux-path",
                Text::tr("%1 cannot be built: %2 is not in the repository")
                    .arg(unit.name, fault.what),
                Text::tr("Restore the missing file or folder, or remove the reference to it."),
                fault.file,
                fault.line);
        } else if (fault.kind == FolderFault::Kind::Loop) {
            add("flux-path",
                Text::tr("%1 cannot be built: %2 includes itself").arg(unit.name, fault.what),
                Text::tr("Remove the entry that makes the folder include itself."),
                fault.file,
                fault.line);
        } else if (fault.kind == FolderFault::Kind::Unreadable) {
            add("flux-yaml",
                Text::tr("%1 cannot be built: a file is not valid YAML").arg(unit.name),
                fault.what,
                fault.file,
                fault.line);
        }
    }
    const auto encrypted = std::ranges::find_if(unit.content.manifests, &Manifest::isEncrypted);
    if (!unit.decrypts && encrypted != unit.content.manifests.cend()) {
        add("flux-decryption",
            Text::tr("%1 has an encrypted file and no spec.decryption").arg(unit.name),
            Text::tr("Set spec.decryption to the provider sops and the Secret that holds the key, "
                     "or start kustomize-controller with --sops-age-secret."),
            encrypted->file,
            encrypted->line);
    }
}

/// By group, the moments from which its definitions are there. A pod network is there before Flux.
QMultiMap<QString, qsizetype> definingMoments(const QList<FluxUnit> &units)
{
    QMultiMap<QString, qsizetype> moments;
    for (qsizetype i = 0; i < units.size(); ++i) {
        const KnownChart *chart = units.at(i).chart;
        for (const QString &group :
            chart && !chart->isPodNetwork() ? chart->groups : QStringList()) {
            moments.insert(group, readyOf(i));
        }
        for (const Manifest &manifest : units.at(i).content.manifests) {
            if (manifest.object[u"kind"] == "CustomResourceDefinition"_L1) {
                moments.insert(manifest.object[u"spec"][u"group"].toString(), appliedOf(i));
            }
        }
    }
    return moments;
}

/// `provider` brings the definition of what `user` applies, and not for certain before.
FluxFinding disorder(const QList<FluxUnit> &units,
    const FluxOrdering &order,
    qsizetype user,
    qsizetype provider,
    const QString &object)
{
    const FluxUnit &bringer = units.at(provider);
    const qsizetype holder = bringer.isRelease ? bringer.parent : provider;
    const QString &name = units.at(user).name;
    const QString &other = units.at(holder).name;
    if (order.precedes(appliedOf(user), appliedOf(provider))) {
        return findingAbout(units,
            user,
            Severity::Error,
            "flux-definition-order",
            Text::tr("%1 applies %2 before %3, which provides its CRD, can be installed; on a new "
                     "cluster, reconciliation stops here unless something else installs the CRDs")
                .arg(name, object, bringer.name),
            Text::tr("Move the custom resource to another Kustomization that depends on %1.")
                .arg(other));
    }
    if (order.precedes(readyOf(holder), appliedOf(user))) {
        const bool hasWebhook = bringer.chart && bringer.chart->hasWebhook;
        return findingAbout(units,
            user,
            Severity::Warning,
            hasWebhook ? "flux-webhook-race" : "flux-definition-order",
            (hasWebhook ? Text::tr("%1 applies %2 while the webhook of %3 may not be ready yet")
                        : Text::tr("%1 applies %2 while %3 may not have installed its CRD yet"))
                .arg(name, object, bringer.name),
            Text::tr("%1 becomes Ready before its HelmRelease does; set “wait: true” on that "
                     "Kustomization.")
                .arg(other));
    }
    return findingAbout(units,
        user,
        Severity::Warning,
        "flux-definition-order",
        Text::tr("%1 applies %2 without waiting for %3, which provides its CRD; on a new cluster, "
                 "reconciliation fails until it is retried")
            .arg(name, object, bringer.name),
        Text::tr("Add %1 to the dependsOn of this Kustomization.").arg(other));
}

} // namespace

FluxFinding findingAbout(const QList<FluxUnit> &units,
    qsizetype unit,
    Severity severity,
    const char *rule,
    const QString &summary,
    const QString &remedy)
{
    const FluxUnit &about = units.at(unit);
    const QString &subject = about.isRelease ? units.at(about.parent).name : about.name;
    return {{severity,
                QString::fromLatin1(rule),
                subject,
                {about.manifest.line, 1},
                summary,
                remedy,
                {}},
        about.manifest.file};
}

QList<FluxFinding> checkReferences(const QList<FluxUnit> &units)
{
    QSet<std::pair<bool, QString>> ids;
    bool isAllRead = true;
    for (const FluxUnit &unit : units) {
        ids.insert({unit.isRelease, unit.space + u'/' + unit.name});
        isAllRead = isAllRead && (unit.isRelease || !unit.isOpaque || unit.chart);
    }
    QList<FluxFinding> findings;
    for (qsizetype i = 0; i < units.size(); ++i) {
        checkFolder(units, i, findings);
        for (const QString &id : units.at(i).dependsOn) {
            if (!ids.contains({units.at(i).isRelease, id}) && !id.contains(u"${")) {
                findings.append(findingAbout(units,
                    i,
                    isAllRead ? Severity::Error : Severity::Warning,
                    "flux-dependency",
                    Text::tr("%1 waits for %2, which is not in the repository")
                        .arg(units.at(i).name, id),
                    Text::tr("Restore the dependency, or remove it from dependsOn.")));
            }
        }
    }
    return findings;
}

QList<FluxFinding> checkCycles(const QList<FluxUnit> &units, const FluxOrdering &order)
{
    QList<FluxFinding> findings;
    for (const QList<qsizetype> &cycle : order.cycles()) {
        QStringList names;
        for (const qsizetype unit : cycle + QList {cycle.first()}) {
            names.append(units.at(unit).name);
        }
        findings.append(findingAbout(units,
            cycle.last(),
            Severity::Error,
            "flux-cycle",
            Text::tr("Circular dependency: %1").arg(names.join(u" → ")),
            Text::tr("Remove one dependsOn entry. With “wait: true”, a Kustomization also waits "
                     "for the Kustomizations that it applies.")));
    }
    return findings;
}

QList<FluxFinding> checkDefinitions(
    const QList<FluxUnit> &units, const FluxOrdering &order, const QStringList &preinstalledGroups)
{
    const QMultiMap<QString, qsizetype> defining = definingMoments(units);
    QMap<QString, QList<FluxFinding>> alike; // by what mends them
    for (qsizetype i = 0; i < units.size(); ++i) {
        QSet<QString> groups;
        for (const Manifest &manifest : units.at(i).content.manifests) {
            const QString group = groupOf(manifest);
            const QList<qsizetype> moments = defining.values(group);
            const auto isInTime = [&](qsizetype moment) {
                return moment == appliedOf(i) || order.precedes(moment, appliedOf(i));
            };
            if (moments.isEmpty() || groups.contains(group) || preinstalledGroups.contains(group)
                || std::ranges::any_of(moments, isInTime)) {
                continue;
            }
            groups.insert(group);
            const FluxFinding finding = disorder(units,
                order,
                i,
                moments.last() / 2,
                manifest.object[u"kind"].toString() + u'/'
                    + manifest.object[u"metadata"][u"name"].toString());
            alike[finding.diagnostic.detail].append(placed(finding, manifest.file, manifest.line));
        }
    }
    QList<FluxFinding> findings;
    for (const QList<FluxFinding> &same : std::as_const(alike)) {
        findings.append(same.first());
        QStringList others;
        for (const FluxFinding &finding : same.sliced(1)) {
            others.append(finding.diagnostic.subject);
        }
        if (!others.isEmpty()) {
            findings.last().diagnostic.detail
                += u' ' + Text::tr("The same problem also affects: %1.").arg(others.join(u", "));
        }
    }
    return findings;
}

} // namespace castello
