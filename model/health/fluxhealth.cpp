// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// What Flux and cert-manager say of their objects.
#include "model/base/text.h"
#include "model/generate/flux/fluxitems.h"
#include "model/health/assess.h"
#include "model/health/challenges.h"
#include "model/health/publishing.h"

#include <QJsonArray>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// kustomize-controller says `Unknown` during each of its rounds, also when nothing is new.
bool isOnlyChecking(const QJsonObject &object)
{
    const QJsonValue status = object[u"status"];
    return status[u"lastAppliedRevision"].isString()
        && status[u"lastAppliedRevision"] == status[u"lastAttemptedRevision"]
        && status[u"observedGeneration"] == object[u"metadata"][u"generation"];
}

HealthItem fluxItem(
    const ObservedCastle &seen, const QString &type, const QString &key, const QJsonObject &object)
{
    HealthItem item {HealthKind::Flux, key, type, seen.itemsIn(key.section(u'/', 0, 0))};
    if (type != u"HelmRelease") {
        item.items.prepend(type == u"Kustomization" ? itemOfKustomization(key.section(u'/', 1))
                                                    : u"gitops.workloads"_s);
    }
    const ObjectCondition ready = findCondition(object[u"status"], u"Ready");
    const QString consequence = Text::tr(
        "This Flux resource does not apply changes from Git; running workloads stay up.");
    if (object[u"spec"][u"suspend"].toBool()) {
        item.set(HealthState::Suspended,
            u"Suspended"_s,
            {},
            {Text::tr("Reconciliation was suspended."),
                {Text::tr("Resume Flux"), SuggestedCommand {Suggestion::FluxResume}}});
        item.consequence = consequence;
    } else if (ready.isTrue() || (!ready.isFalse() && isOnlyChecking(object))) {
        item.words = printable(type == u"Kustomization"
                ? object[u"status"][u"lastAppliedRevision"].toString()
                : ready.message.simplified());
        item.isBeingChecked = !ready.isTrue();
        item.since = type == u"Kustomization" ? QDateTime() : ready.since;
    } else if (!ready.isFalse() || ready.reason == u"DependencyNotReady") {
        item.set(HealthState::Progressing, ready.reason, ready.message);
    } else {
        item.set(HealthState::Failed,
            ready.reason,
            ready.message,
            diagnose(Trouble {type, ready.reason, ready.message})
                .value_or(Diagnosis {Text::tr("Flux cannot reconcile this resource."),
                    {Text::tr("Fix the error that Flux reports, then reconcile"),
                        SuggestedCommand {Suggestion::FluxReconcile}}}));
        item.consequence = consequence;
        item.since = ready.since;
    }
    return item;
}

/// Replaces the general advice of a certificate that has not been issued or renewed.
void explainByChallenge(
    const ObservedCastle &seen, const QJsonObject &certificate, HealthItem &item)
{
    const QJsonArray names = certificate[u"spec"][u"dnsNames"].toArray();
    for (const QJsonObject &challenge : seen.objects[Watched::Challenges]) {
        const auto diagnosis = diagnoseChallenge(challenge, item.name, {});
        if (diagnosis && names.contains(challenge[u"spec"][u"dnsName"])) {
            item.set(
                item.state, item.reason, challenge[u"status"][u"reason"].toString(), *diagnosis);
        }
    }
}

/// Source: cert-manager 1.20, CertificateStatus and internal/controller/certificates/policies.
HealthItem certificateItem(
    const ObservedCastle &seen, const QString &key, const QJsonObject &object)
{
    HealthItem item {HealthKind::Certificate,
        key,
        {},
        seen.itemsIn(key.section(u'/', 0, 0)) << u"components.certManager"_s};
    const QJsonValue status = object[u"status"];
    const ObjectCondition ready = findCondition(status, u"Ready");
    const ObjectCondition issuing = findCondition(status, u"Issuing");
    const QDateTime end = timeOf(status[u"notAfter"]);
    const QDateTime renewal = timeOf(status[u"renewalTime"]);
    const QString names = someOf(object[u"spec"][u"dnsNames"].toVariant().toStringList());
    const QString remedy
        = Text::tr("Check that the certificate's DNS names point to the cluster, or that the DNS "
                   "token is valid; the certificate's events show what was refused.");
    const QString said = issuing.isFalse() ? issuing.message : ready.message;
    const QString distrust
        = Text::tr("Browsers and other clients reject HTTPS connections to %1.").arg(names);
    item.since = ready.since;
    if (end.isValid() && end <= seen.now) {
        item.set(HealthState::Failed,
            u"Expired"_s,
            ready.isTrue() ? QString() : said,
            {Text::tr("The certificate has expired: it could not be renewed."), remedy});
        item.consequence = distrust;
        item.since = end;
    } else if (ready.isTrue() && renewal.isValid() && renewal.addDays(1) < seen.now) {
        item.set(HealthState::Degraded,
            u"NotRenewed"_s,
            issuing.message,
            {Text::tr("The certificate's renewal is more than a day overdue."), remedy});
        item.consequence
            = Text::tr("The certificate expires in %n day(s).", nullptr, int(seen.now.daysTo(end)));
        item.since = renewal.addDays(1);
    } else if (ready.isTrue()) {
        item.words = end.isValid() ? Text::tr("%n day(s) left", nullptr, int(seen.now.daysTo(end)))
                                   : QString();
    } else if (issuing.isFalse()
        || (ready.since.isValid() && ready.since.secsTo(seen.now) > kProgressSeconds)) {
        item.set(HealthState::Failed,
            ready.reason,
            said,
            {Text::tr("The certificate has not been issued."), remedy});
        item.consequence = distrust;
    } else {
        item.set(HealthState::Progressing, u"Issuing"_s, said);
    }
    if (item.state != HealthState::Healthy) {
        explainByChallenge(seen, object, item);
    }
    return item;
}

} // namespace

QList<HealthItem> fluxHealth(const ObservedCastle &seen)
{
    QList<HealthItem> items;
    for (const auto &[kind, type] : {std::pair(Watched::GitRepositories, u"GitRepository"_s),
             std::pair(Watched::Kustomizations, u"Kustomization"_s),
             std::pair(Watched::HelmReleases, u"HelmRelease"_s)}) {
        const ObjectsByName objects = seen.objects[kind];
        for (const auto &[key, object] : objects.asKeyValueRange()) {
            items.append(fluxItem(seen, type, key, object));
        }
    }
    for (const Publishing &publishing : publishingOf(seen)) {
        items.append(publishing.health);
    }
    const ObjectsByName certificates = seen.objects[Watched::Certificates];
    for (const auto &[key, object] : certificates.asKeyValueRange()) {
        items.append(certificateItem(seen, key, object));
    }
    return items;
}

} // namespace castello
