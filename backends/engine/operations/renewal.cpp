// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/operations/renewal.h"

#include "backends/engine/core/locate.h"
#include "backends/engine/core/site.h"
#include "backends/engine/secrets/sitesecrets.h"
#include "model/base/printable.h"
#include "model/base/text.h"
#include "model/health/observedcastle.h"

#include <QJsonArray>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// A merge patch replaces the whole list of conditions, so it names the version that it has read.
QJsonObject issuingPatch(const QJsonObject &certificate, const QDateTime &now)
{
    QJsonArray conditions;
    for (const QJsonValue condition : certificate[u"status"][u"conditions"].toArray()) {
        if (condition[u"type"] != "Issuing"_L1) {
            conditions.append(condition);
        }
    }
    const QJsonValue metadata = certificate[u"metadata"];
    conditions.append(QJsonObject {{u"type"_s, u"Issuing"_s},
        {u"status"_s, u"True"_s},
        {u"reason"_s, u"ManuallyTriggered"_s},
        {u"message"_s, u"Requested with castello renew"_s},
        {u"observedGeneration"_s, metadata[u"generation"]},
        {u"lastTransitionTime"_s, now.toString(Qt::ISODate)}});
    return {{u"metadata"_s, QJsonObject {{u"resourceVersion"_s, metadata[u"resourceVersion"]}}},
        {u"status"_s, QJsonObject {{u"conditions"_s, conditions}}}};
}

} // namespace

Async<QString> renewCertificates(SitePointer site, QString name, std::stop_token stop)
{
    CASTELLO_CO_TRY(hasAccess, loadAccess(site, stop));
    if (!hasAccess) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("%1 is not deployed, or its secrets are not on this computer")
                .arg(site->castle.name));
    }
    CASTELLO_CO_TRY(cluster, locate(site, stop));
    const auto kubernetes = cluster->kubernetes();
    if (!kubernetes) {
        co_return std::unexpected(kubernetes.error());
    }
    const KubernetesObjects objects = kubernetes->objects();
    KubernetesRef ref {u"cert-manager.io/v1"_s, u"Certificate"_s};
    CASTELLO_CO_TRY(certificates, objects.list(ref, stop));
    QStringList known;
    QStringList ordered;
    for (const QJsonObject &certificate : std::as_const(certificates)) {
        ref.space = certificate[u"metadata"][u"namespace"].toString();
        ref.name = certificate[u"metadata"][u"name"].toString();
        known.append(printable(ref.space + u'/' + ref.name));
        const ObjectCondition issuing = findCondition(certificate[u"status"], u"Issuing");
        if (name.isEmpty() ? !issuing.isFalse() : known.last() != name) {
            continue;
        }
        if (!issuing.isTrue()) {
            CASTELLO_CO_CHECK(
                objects.patchStatus(ref, issuingPatch(certificate, site->now()), stop));
        }
        ordered.append(known.last());
    }
    if (!name.isEmpty() && ordered.isEmpty()) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("There is no certificate “%1”. The cluster has: %2")
                .arg(name,
                    known.isEmpty() ? Text::tr("none", "certificates") : known.join(", "_L1)));
    }
    co_return ordered.isEmpty() ? Text::tr("No certificate has a failed attempt to retry.")
                                : Text::tr("cert-manager is ordering these certificates: %1. The "
                                           "cluster's health shows the result.")
                                      .arg(ordered.join(", "_L1));
}

} // namespace castello
