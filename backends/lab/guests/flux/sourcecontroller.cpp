// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/flux/sourcecontroller.h"

#include "backends/lab/guests/flux/charts.h"
#include "backends/lab/guests/objects/conditions.h"

#include <QUrl>

namespace castello::lab {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto kInterval = 1min;
const QString kSources = u"source.toolkit.fluxcd.io/v1"_s;

/// What a Git client says before it asks the server; empty = nothing.
QString missingKey(const ObjectStore &objects, const QJsonObject &repository)
{
    const QString name = repository["spec"_L1]["secretRef"_L1]["name"_L1].toString();
    if (name.isEmpty()) {
        return {};
    }
    const QString space = repository["metadata"_L1]["namespace"_L1].toString();
    const QJsonObject *secret = objects.find({u"v1"_s, u"Secret"_s, space, name});
    if (secret == nullptr) {
        return u"failed to get secret '%1/%2': secrets \"%2\" not found"_s.arg(space, name);
    }
    const QJsonObject data = (*secret)["data"_L1].toObject();
    return data.contains("identity"_L1) && data.contains("known_hosts"_L1)
        ? QString()
        : u"invalid '%1' auth option: 'known_hosts' is required"_s.arg(
              repository["spec"_L1]["url"_L1].toString().section(u':', 0, 0));
}

} // namespace

Timers SourceController::timers() const
{
    Timers timers;
    for (const Look &look : m_looks) {
        timers << look.next;
    }
    return timers;
}

void SourceController::tick(ObjectStore &objects,
    const GitSource *git,
    const std::optional<QStringList> &house,
    Scheduler::Time now)
{
    const auto isOutside = [&](const QJsonObject &source) {
        const QString host = QUrl(source[u"spec"][u"url"].toString()).host();
        if (!house || house->contains(host)) {
            return false;
        }
        objects.setStatus(keyOf(source),
            withCondition(source[u"status"].toObject(),
                {u"Ready"_s,
                    u"False"_s,
                    u"Failed"_s,
                    u"dial tcp %1: connection refused"_s.arg(host)},
                now));
        return true;
    };
    for (const QString &kind : {u"HelmRepository"_s, u"OCIRepository"_s}) {
        for (const QJsonObject &source : objects.list(kSources, kind)) {
            if (!isOutside(source) && !isTrue(source)) {
                const QJsonObject seen {
                    {u"observedGeneration"_s, source["metadata"_L1]["generation"_L1]}};
                objects.setStatus(keyOf(source),
                    withCondition(
                        seen, {u"Ready"_s, u"True"_s, u"Succeeded"_s, u"stored artifact"_s}, now));
            }
        }
    }
    for (const QJsonObject &repository : objects.list(kSources, u"GitRepository"_s)) {
        const QJsonObject meta = repository["metadata"_L1].toObject();
        const QString request
            = meta["annotations"_L1]["reconcile.fluxcd.io/requestedAt"_L1].toString();
        Look &look = m_looks[keyOf(repository)];
        const qint64 generation = meta["generation"_L1].toInteger();
        if (repository["spec"_L1]["suspend"_L1].toBool() || isOutside(repository)) {
            continue;
        }
        if (look.request == request && look.generation == generation && now < look.next) {
            continue;
        }
        look = {request, generation, now + kInterval};
        const QJsonObject spec = repository["spec"_L1].toObject();
        const QString url = spec["url"_L1].toString();
        const QString tag
            = upstreamFiles(url).isEmpty() ? QString() : spec["ref"_L1]["tag"_L1].toString();
        const QString branch
            = tag.isEmpty() ? spec["ref"_L1]["branch"_L1].toString(u"master"_s) : tag;
        QJsonObject status = repository["status"_L1].toObject();
        status["observedGeneration"_L1] = generation;
        if (!request.isEmpty()) {
            status["lastHandledReconcileAt"_L1] = request;
        }
        const QString key = missingKey(objects, repository);
        const auto tip = !tag.isEmpty() ? std::expected<QString, QString>(QString(40, u'0'))
            : !key.isEmpty()            ? std::unexpected(key)
            : git != nullptr
            ? git->tip(url, branch)
            : std::unexpected(
                  u"failed to checkout and determine revision: unable to list remote for '%1': dial tcp: connect: no route to host"_s
                      .arg(url));
        if (tip) {
            const QString revision = branch + u"@sha1:"_s + *tip;
            status["artifact"_L1] = QJsonObject {{u"revision"_s, revision}};
            status = withCondition(status,
                {u"Ready"_s,
                    u"True"_s,
                    u"Succeeded"_s,
                    u"stored artifact for revision '%1'"_s.arg(revision)},
                now);
        } else {
            const bool isRefused = !key.isEmpty() || tip.error().contains("authenticate"_L1);
            status = withCondition(status,
                {u"Ready"_s,
                    u"False"_s,
                    isRefused ? u"AuthenticationFailed"_s : u"GitOperationFailed"_s,
                    tip.error()},
                now);
        }
        objects.setStatus(keyOf(repository), status);
    }
}

} // namespace castello::lab
