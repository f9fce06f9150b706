// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/text.h"
#include "model/generate/flux/charts.h"
#include "model/validate/rules.h"
#include "model/versions/talosrelease.h"

#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QString kServerForm = uR"((?:[a-z0-9.-]+|\[[0-9a-f:]+\])(?::\d{1,5})?)"_s;
const QString kPathForm = uR"((?:/[\w.~-]+)*/?)"_s;

void checkSourceForm(const QStringList &keys,
    const QString &text,
    const QString &form,
    const QString &example,
    Findings &findings)
{
    if (!QRegularExpression(QRegularExpression::anchoredPattern(form)).match(text).hasMatch()) {
        findings.error("source-form",
            QStringList {u"sources"_s} + keys,
            Text::tr("This value is not valid here; use a value such as %1").arg(example));
    }
}

/// Where the images of Talos and of the charts lie.
QStringList registriesOf(const Castle &castle)
{
    const Components &has = castle.components;
    const bool hasCilium = castle.cluster.cni == Cni::Cilium;
    const QMap<QString, bool> all {
        {u"ghcr.io"_s, true},
        {u"registry.k8s.io"_s, true},
        {u"gcr.io"_s, minorVersion(castle.versions.talos) < 12}, // etcd
        {u"docker.io"_s, hasCilium || has.longhorn || has.traefik || has.monitoring},
        {u"quay.io"_s, hasCilium || has.metallb || has.certManager || has.monitoring},
    };
    return all.keys(true);
}

} // namespace

void checkSources(const Castle &castle, Findings &findings)
{
    const Sources &sources = castle.sources;
    if (!sources.imageFactory.isEmpty()) {
        checkSourceForm({u"imageFactory"_s},
            sources.imageFactory,
            u"https://%1/?"_s.arg(kServerForm),
            u"https://factory.lan:8443"_s,
            findings);
    }
    if (!sources.fluxReleases.isEmpty()) {
        checkSourceForm({u"fluxReleases"_s},
            sources.fluxReleases,
            u"https://"_s + kServerForm + kPathForm,
            u"https://files.lan/flux"_s,
            findings);
    }
    for (const auto &[name, url] : sources.charts.asKeyValueRange()) {
        const QStringList names = chartsOf(castle).keys();
        checkSourceForm({u"charts"_s, name}, name, names.join(u'|'), names.join(u", "), findings);
        checkSourceForm({u"charts"_s, name},
            url,
            u"(?:https?|oci)://"_s + kServerForm + kPathForm,
            u"oci://harbor.lan/charts/"_s + name,
            findings);
    }
    for (const auto &[server, text] : sources.authorities.asKeyValueRange()) {
        checkSourceForm(
            {u"authorities"_s, server}, server, kServerForm, u"harbor.lan:5000"_s, findings);
        for (const QString &mirror :
            castle.cluster.registryMirrors) { // Talos would pull nothing from it
            if (serverOf(mirror) == server && mirror.startsWith(u"http://")) {
                findings.error("source-form",
                    {u"sources"_s, u"authorities"_s, server},
                    Text::tr("%1 does not use TLS; use https://, or remove its CA certificate from "
                             "sources.authorities")
                        .arg(mirror));
            }
        }
        if (certificatesAsPem(text).isEmpty()) {
            findings.error("source-form",
                {u"sources"_s, u"authorities"_s, server},
                Text::tr("This is not a certificate; paste the PEM certificate of the CA that "
                         "signed the server's certificate"));
        }
    }
    for (const auto &[server, entry] : sources.credentials.asKeyValueRange()) {
        checkSourceForm(
            {u"credentials"_s, server}, server, kServerForm, u"harbor.lan:5000"_s, findings);
        if (!entry.startsWith(kRegistryEntryPrefix) || !isDnsLabel(entry)) {
            findings.error("source-form",
                {u"sources"_s, u"credentials"_s, server},
                Text::tr(
                    "The server's credentials must name a key store entry that starts with "
                    "“registry”; store USER:PASSWORD in it with “castello secret set registry”"));
        }
    }
}

void checkOffline(const Castle &castle, Findings &findings)
{
    if (!castle.sources.isOffline) {
        return;
    }
    QStringList missing;
    const auto need = [&missing](bool isThere, const QString &key) {
        if (!isThere) {
            missing.append(key);
        }
    };
    const auto &mirrors = castle.cluster.registryMirrors;
    for (const QString &registry : registriesOf(castle)) {
        need(mirrors.contains(registry) || mirrors.contains(u"*"_s),
            u"cluster.registryMirrors.\"%1\""_s.arg(registry));
    }
    need(std::ranges::any_of(
             castle.networks, [](const Network &network) { return !network.ntp.isEmpty(); }),
        u"networks.%1.ntp"_s.arg(castle.networks.keys().value(0)));
    need(!castle.gitops.workloads || !castle.sources.fluxReleases.isEmpty(),
        u"sources.fluxReleases"_s);
    for (const Chart &chart : chartsOf(castle)) {
        need(!chart.isUsed || castle.sources.charts.contains(chart.name),
            u"sources.charts."_s + chart.name);
    }
    if (!missing.isEmpty()) {
        findings.warning("offline-incomplete",
            {u"sources"_s, u"offline"_s},
            Text::tr("The castle is set to offline, but still needs internet access; set %1")
                .arg(missing.join(u", ")));
    }
    if (castle.components.certManager) {
        findings.warning("offline-incomplete",
            {u"components"_s, u"certManager"_s},
            Text::tr("Let's Encrypt needs internet access, but the castle is set to offline; "
                     "remove this component"));
    }
}

} // namespace castello
