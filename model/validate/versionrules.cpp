// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/text.h"
#include "model/generate/talos/taloscontract.h"
#include "model/validate/quickfixes.h"
#include "model/validate/rules.h"
#include "model/versions/locks.h"
#include "model/versions/talosrelease.h"

#include <QRegularExpression>

#include <algorithm>

namespace castello {

namespace {

using namespace Qt::StringLiterals;

void checkForm(const QString &key,
    const QString &version,
    const QRegularExpression &form,
    const QString &example,
    Findings &findings)
{
    if (version.isEmpty() || form.match(version).hasMatch()) {
        return;
    }
    std::optional<DocumentChange> fix;
    const QString corrected = version.startsWith(u'v') ? version.sliced(1) : u'v' + version;
    if (form.match(corrected).hasMatch()) {
        fix = DocumentChange {
            Text::tr("Set the value to %1").arg(corrected), {{u"versions."_s + key, corrected}}};
    }
    findings.error("version-form",
        {u"versions"_s, key},
        Text::tr("“%1” is not a valid version; use the form %2").arg(version, example),
        {},
        fix);
}

QString talosFor(int kubernetes)
{
    for (const Release &release : catalogue(Product::Talos).releases) {
        if (release.kubernetes.contains(kubernetes)) {
            return Text::tr("Use a Kubernetes version in the supported range, or Talos %1. On a "
                            "running cluster, upgrade Talos first.")
                .arg(release.version);
        }
    }
    return Text::tr("Use a version in the supported range.");
}

/// In the catalogue's words.
QStringList circumstancesOf(const Castle &castle)
{
    const QMap<QString, bool> all {
        {u"longhorn"_s, castle.components.longhorn.has_value()},
        {u"addressPool"_s, castle.components.metallb.has_value()},
        {u"charts"_s,
            castle.components != Components() || !castle.charts.isEmpty()
                || castle.cluster.cni == Cni::Cilium},
        {u"dataDisks"_s,
            std::ranges::any_of(
                castle.groups, [](const Group &group) { return !group.dataDisks.isEmpty(); })},
    };
    return all.keys(true);
}

void checkRelease(const Castle &castle, Product which, const QString &version, Findings &findings)
{
    const ProductVersions &product = catalogue(which);
    const QStringList path {u"versions"_s, product.key};
    for (const Advisory &advisory : product.advisoriesOf(version, circumstancesOf(castle))) {
        const QString cure = product.cureOf(advisory);
        const QString fault = product.describe(version, advisory);
        const QString remedy = Text::tr("Use version %1 or later.").arg(cure);
        if (advisory.isFatal) {
            findings.error("version-unusable", path, fault, remedy, quickfix::write(path, cure));
        } else {
            findings.warning("version-advisory", path, fault, remedy, quickfix::write(path, cure));
        }
    }
    const auto release = product.findRelease(version);
    const auto kubernetes = minorVersion(castle.versions.kubernetes);
    if (which != Product::Talos && release && kubernetes
        && *kubernetes < release->kubernetes.oldest) {
        findings.warning("version-needs-kubernetes",
            path,
            Text::tr("%1 %2 requires Kubernetes v1.%3 or later; raise versions.kubernetes, or use "
                     "an older version of %1")
                .arg(product.title, version)
                .arg(release->kubernetes.oldest));
    }
}

} // namespace

void checkVersionForms(const Castle &castle, Findings &findings)
{
    static const QRegularExpression release(uR"(\Av\d+\.\d+\.\d+(?:-[\w.]+)?\z)"_s);
    static const QRegularExpression firstMajor(uR"(\Av1\.\d+\.\d+(?:-[\w.]+)?\z)"_s);
    static const QRegularExpression chart(uR"(\A\d+\.\d+\.\d+(?:-[\w.]+)?\z)"_s);
    static const QRegularExpression contract(uR"(\Av1\.\d+\z)"_s);
    checkForm(
        u"talos"_s, castle.versions.talos, firstMajor, catalogue(Product::Talos).usual, findings);
    checkForm(u"contract"_s, castle.versions.contract, contract, u"v1.13"_s, findings);
    checkForm(u"kubernetes"_s,
        castle.versions.kubernetes,
        firstMajor,
        catalogue(Product::Kubernetes).usual,
        findings);
    checkForm(u"flux"_s, castle.versions.flux, release, catalogue(Product::Flux).usual, findings);
    for (const Product which : kComponentProducts) {
        const ProductVersions &product = catalogue(which);
        checkForm(product.key,
            castle.versions.*lockOf(which),
            product.usual.startsWith(u'v') ? release : chart,
            product.usual,
            findings);
    }
}

void checkVersionPairs(const Castle &castle, Findings &findings)
{
    const std::optional<int> talos = minorVersion(castle.versions.talos);
    const std::optional<int> contract = minorVersion(castle.versions.contract);
    const std::optional<int> kubernetes = minorVersion(castle.versions.kubernetes);
    if (!talos || !contract || !kubernetes) {
        return; // the form is wrong, which is said elsewhere
    }
    if (*contract < kOldestTalosMinor || *contract > kNewestTalosMinor) {
        const QString nearest
            = u"v1.%1"_s.arg(std::clamp(*contract, kOldestTalosMinor, kNewestTalosMinor));
        findings.error("contract-unsupported",
            {u"versions"_s, u"contract"_s},
            Text::tr("The Talos config format %1 (versions.contract) is not supported; Castello "
                     "supports v1.%2 to v1.%3")
                .arg(castle.versions.contract)
                .arg(kOldestTalosMinor)
                .arg(kNewestTalosMinor),
            {},
            quickfix::write({u"versions"_s, u"contract"_s}, nearest));
        return;
    }
    if (*talos < *contract) {
        findings.error("talos-older-than-contract",
            {u"versions"_s, u"talos"_s},
            Text::tr("Talos %1 does not understand machine configs in the newer format %2 "
                     "(versions.contract)")
                .arg(castle.versions.talos, castle.versions.contract),
            Text::tr("Use a newer Talos version, or set versions.contract to match this Talos "
                     "version."));
    }
    const std::optional<KubernetesRange> range = kubernetesOf(*talos);
    if (!range) {
        findings.error("talos-unknown",
            {u"versions"_s, u"talos"_s},
            Text::tr("Talos %1 is not supported; Castello supports v1.%2 to v1.%3")
                .arg(castle.versions.talos)
                .arg(kOldestTalosMinor)
                .arg(kNewestTalosMinor),
            Text::tr("Use a version in the supported range."));
    } else if (!range->contains(*kubernetes)) {
        findings.error("kubernetes-unsupported",
            {u"versions"_s, u"kubernetes"_s},
            Text::tr("Talos %1 supports Kubernetes v1.%2 to v1.%3, not %4")
                .arg(castle.versions.talos)
                .arg(range->oldest)
                .arg(range->newest)
                .arg(castle.versions.kubernetes),
            talosFor(*kubernetes));
    }
}

void checkComponentVersions(const Castle &castle, Findings &findings)
{
    if (castle.gitops.workloads && castle.versions.flux.isEmpty()) {
        findings.error("version-missing",
            {u"versions"_s},
            Text::tr("“gitops.workloads” needs Flux; write its version as versions.flux"),
            {},
            quickfix::addVersion(castle, Product::Flux));
    }
    if (castle.cluster.cni == Cni::Cilium && castle.versions.cilium.isEmpty()) {
        findings.error("version-missing",
            {u"versions"_s},
            Text::tr("“cni: cilium” needs a version; write it as versions.cilium"),
            {},
            quickfix::addVersion(castle, Product::Cilium));
    }
    if (castle.components.longhorn && castle.versions.longhorn.isEmpty()) {
        findings.error("version-missing",
            {u"versions"_s},
            Text::tr("“components.longhorn” needs a version; write it as versions.longhorn"),
            {},
            quickfix::addVersion(castle, Product::Longhorn));
    }
}

void checkReleases(const Castle &castle, Findings &findings)
{
    Findings basics;
    checkVersionPairs(castle, basics);
    if (!basics.take().isEmpty()) {
        return; // those first
    }
    checkRelease(castle, Product::Talos, castle.versions.talos, findings);
    if (castle.gitops.workloads) {
        checkRelease(castle, Product::Flux, castle.versions.flux, findings);
    }
    for (const Product product : kComponentProducts) {
        if (isUsed(castle, product)) {
            checkRelease(castle, product, versionOf(castle, product), findings);
        }
    }
}

void checkWorkloadIsolation(const Castle &castle, Findings &findings)
{
    const auto contract = TalosContract::find(castle.versions.contract);
    if (contract && contract->isolatesWorkloads() && castle.components.longhorn) {
        findings.warning("workload-isolation",
            {u"versions"_s, u"contract"_s},
            Text::tr("Talos's workloadIsolation is off on these machines, because Longhorn needs "
                     "the host's iscsid"),
            Text::tr("Longhorn is untested with this version of the Talos config format "
                     "(versions.contract); v1.13 is the safe choice."));
    }
}

} // namespace castello
