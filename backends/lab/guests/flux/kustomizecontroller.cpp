// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/flux/kustomizecontroller.h"

#include "backends/lab/guests/flux/charts.h"
#include "backends/lab/guests/flux/decryption.h"
#include "model/generate/flux/manifestfolder.h"

#include <QDir>
#include <QJsonArray>

#include <algorithm>

namespace castello::lab {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto kRetry = 1min;
constexpr auto kDependencyRetry = 30s; ///< the default of --requeue-dependency
const QString kManager = u"kustomize-controller"_s;
const QString kKustomizations = u"kustomize.toolkit.fluxcd.io/v1"_s;

QString revisionOf(const QJsonObject &source)
{
    return source["status"_L1]["artifact"_L1]["revision"_L1].toString();
}

/// Its Kustomizations of the same source that are not there yet; empty = none.
QString missingDependency(
    const ObjectStore &objects, const QJsonObject &kustomization, const QString &revision)
{
    const QString space = kustomization["metadata"_L1]["namespace"_L1].toString();
    for (const auto dependency : kustomization["spec"_L1]["dependsOn"_L1].toArray()) {
        const QString name = dependency["name"_L1].toString();
        const QJsonObject *other = objects.find({kKustomizations, u"Kustomization"_s, space, name});
        const bool isReady = other != nullptr && isTrue(*other)
            && (*other)["status"_L1]["lastAppliedRevision"_L1].toString() == revision;
        if (!isReady) {
            return space + u'/' + name;
        }
    }
    return {};
}

bool comesFirst(const QJsonObject &object)
{
    const QString kind = object["kind"_L1].toString();
    return kind == u"Namespace" || kind == u"CustomResourceDefinition";
}

bool isWell(const ObjectStore &objects, const ObjectKey &key)
{
    const QJsonObject *object = objects.find(key);
    if (object == nullptr) {
        return false;
    }
    const bool hasStatus = key.kind == u"HelmRelease" || key.kind == u"ClusterIssuer"
        || key.kind == u"Kustomization" || key.kind.endsWith(u"Repository");
    return key.kind == u"Deployment"              ? isTrue(*object, u"Available"_s)
        : key.kind == u"CustomResourceDefinition" ? isTrue(*object, u"Established"_s)
                                                  : !hasStatus || isTrue(*object);
}

/// What is not well yet, in Flux's words; empty = everything is.
QString ailing(const ObjectStore &objects, const QList<ObjectKey> &keys)
{
    QStringList names;
    for (const ObjectKey &key : keys) {
        if (!isWell(objects, key)) {
            names << u"%1/%2/%3 status: 'InProgress'"_s.arg(key.kind, key.space, key.name);
        }
    }
    return names.join(u", "_s);
}

std::chrono::minutes minutesOf(const QString &text)
{
    return std::chrono::minutes(text.endsWith(u'm') ? text.chopped(1).toInt() : 5);
}

QJsonArray inventoryOf(const QList<ObjectKey> &applied)
{
    QJsonArray entries;
    for (const ObjectKey &key : applied) {
        const bool isCore = !key.apiVersion.contains(u'/');
        const QString group = isCore ? QString() : key.apiVersion.section(u'/', 0, 0);
        const QString name = QString(key.name).replace(u':', u"__"_s);
        const QString id = QStringList {key.space, name, group, key.kind}.join(u'_');
        entries.append(QJsonObject {{u"id"_s, id}, {u"v"_s, key.apiVersion.section(u'/', -1)}});
    }
    return entries;
}

/// With the labels that tell who applied it.
QJsonObject labelled(QJsonObject object, const QJsonObject &kustomization)
{
    QJsonObject metadata = object["metadata"_L1].toObject();
    QJsonObject labels = metadata["labels"_L1].toObject();
    for (const QString &key : {u"name"_s, u"namespace"_s}) {
        labels[u"kustomize.toolkit.fluxcd.io/"_s + key] = kustomization["metadata"_L1][key];
    }
    metadata["labels"_L1] = labels;
    object["metadata"_L1] = metadata;
    return object;
}

void prune(ObjectStore &objects, const QList<ObjectKey> &before, const QList<ObjectKey> &now)
{
    for (const ObjectKey &key : before) {
        const QJsonObject *object = objects.find(key);
        const QString annotation = u"kustomize.toolkit.fluxcd.io/prune"_s;
        if (!now.contains(key) && object != nullptr
            && (*object)["metadata"_L1]["annotations"_L1][annotation].toString() != u"disabled") {
            objects.remove(key);
        }
    }
}

} // namespace

const QMap<QString, QByteArray> &KustomizeController::filesOf(
    const GitSource *git, const QString &url, const QString &revision)
{
    if (m_revision != revision) {
        m_revision = revision;
        m_files = git->files(url, revision.section(u':', -1));
        if (m_files.isEmpty()) {
            m_files = upstreamFiles(url);
        }
    }
    return m_files;
}

Condition KustomizeController::reconcile(ObjectStore &objects,
    const GitSource *git,
    const QJsonObject &kustomization,
    Run &run,
    Scheduler::Time now)
{
    const QJsonObject spec = kustomization["spec"_L1].toObject();
    const QString request
        = kustomization["metadata"_L1]["annotations"_L1]["reconcile.fluxcd.io/requestedAt"_L1]
              .toString();
    if (run.request != request) { // all of it anew, whatever was changed by hand
        run = {.request = request, .applied = run.applied};
    }
    const QJsonObject *source = objects.find({u"source.toolkit.fluxcd.io/v1"_s,
        spec["sourceRef"_L1]["kind"_L1].toString(),
        kustomization["metadata"_L1]["namespace"_L1].toString(),
        spec["sourceRef"_L1]["name"_L1].toString()});
    const QString revision = source != nullptr ? revisionOf(*source) : QString();
    if (revision.isEmpty() || git == nullptr) {
        return {u"Ready"_s, u"False"_s, u"ArtifactFailed"_s, u"Source artifact not found"_s};
    }
    const qint64 generation = kustomization["metadata"_L1]["generation"_L1].toInteger();
    if (run.revision != revision || run.generation != generation) {
        run = {run.request, revision, generation, false, {}, now, run.applied};
    }
    if (now < run.dependenciesCheckedAt) {
        const QJsonValue old = kustomization["status"_L1]["conditions"_L1].toArray().last();
        return {u"Ready"_s, u"False"_s, u"DependencyNotReady"_s, old["message"_L1].toString()};
    }
    if (const QString missing = missingDependency(objects, kustomization, revision);
        !missing.isEmpty()) {
        run.dependenciesCheckedAt = run.isApplied ? Scheduler::Time() : now + kDependencyRetry;
        run.lateAt = {};
        return {u"Ready"_s,
            u"False"_s,
            u"DependencyNotReady"_s,
            u"dependency '%1' is not ready"_s.arg(missing)};
    }
    const bool isAttemptDue = !run.isApplied && now >= run.next;
    if (isAttemptDue || run.lateAt == Scheduler::Time()) {
        run.lateAt = now + minutesOf(spec["timeout"_L1].toString()) + 1ms;
    }
    if (isAttemptDue) {
        run.next = now + kRetry;
        const QString folder = QDir::cleanPath(spec["path"_L1].toString());
        auto made
            = objectsOfFolder(filesOf(git, (*source)["spec"_L1]["url"_L1].toString(), revision),
                folder,
                [keys = Decryption(objects, kustomization)](
                    const QByteArray &file) { return keys.open(file); });
        if (!made) {
            const bool isMissing = made.error().contains("path not found"_L1);
            return {u"Ready"_s,
                u"False"_s,
                isMissing ? u"ArtifactFailed"_s : u"BuildFailed"_s,
                made.error()};
        }
        std::ranges::stable_partition(*made, comesFirst);
        QList<ObjectKey> applied;
        for (const QJsonObject &object : std::as_const(*made)) {
            const ObjectKey key = keyOf(object);
            if (!std::ranges::contains(
                    objects.kinds(key.apiVersion), key.kind, &ObjectKind::name)) {
                return {u"Ready"_s,
                    u"False"_s,
                    u"ReconciliationFailed"_s,
                    u"%1/%2 dry-run failed: no matches for kind \"%1\" in version \"%3\""_s.arg(
                        key.kind, key.name, key.apiVersion)};
            }
            objects.handOver(key, u"kubectl"_s, kManager);
            (void)objects.apply(labelled(object, kustomization), kManager, true, now);
            applied.append(key);
        }
        if (spec["prune"_L1].toBool()) {
            prune(objects, run.applied, applied);
        }
        run.applied = applied;
        run.isApplied = true;
    }
    if (!run.isApplied) { // the last try failed, and the next is to come
        const QJsonValue old
            = kustomization["status"_L1]["conditions"_L1].toArray().last(); // Ready
        return {u"Ready"_s, u"False"_s, old["reason"_L1].toString(), old["message"_L1].toString()};
    }
    const QString sick = spec["wait"_L1].toBool() ? ailing(objects, run.applied) : QString();
    if (!sick.isEmpty()) {
        const bool isLate = now >= run.lateAt;
        return isLate ? Condition {u"Ready"_s,
                            u"False"_s,
                            u"HealthCheckFailed"_s,
                            u"health check failed: timeout waiting for: [%1]"_s.arg(sick)}
                      : Condition {u"Ready"_s,
                            u"Unknown"_s,
                            u"Progressing"_s,
                            u"Running health checks for revision %1: [%2]"_s.arg(revision, sick)};
    }
    return {
        u"Ready"_s, u"True"_s, u"ReconciliationSucceeded"_s, u"Applied revision: "_s + revision};
}

Timers KustomizeController::timers() const
{
    Timers timers;
    for (const Run &run : m_runs) {
        timers << run.next << run.lateAt << run.dependenciesCheckedAt;
    }
    return timers;
}

void KustomizeController::tick(ObjectStore &objects, const GitSource *git, Scheduler::Time now)
{
    for (const QJsonObject &listed : objects.list(kKustomizations, u"Kustomization"_s)) {
        const ObjectKey key = keyOf(listed);
        const bool isSuspended = listed["spec"_L1]["suspend"_L1].toBool();
        if (isEnding(listed)) {
            if (listed["spec"_L1]["prune"_L1].toBool() && !isSuspended) {
                prune(objects, m_runs.value(key).applied, {});
            }
            m_runs.remove(key);
            objects.letGo(key);
            continue;
        }
        objects.hold(key);
        if (isSuspended) {
            continue;
        }
        const QList<ObjectKey> appliedBefore = m_runs[key].applied;
        const Condition condition = reconcile(objects, git, listed, m_runs[key], now);
        const QJsonObject *current = objects.find(key); // which it may have applied itself
        if (current == nullptr) {
            continue;
        }
        const Run &run = m_runs[key];
        QJsonObject status = (*current)["status"_L1].toObject();
        status["observedGeneration"_L1] = listed["metadata"_L1]["generation"_L1];
        if (!run.request.isEmpty()) {
            status["lastHandledReconcileAt"_L1] = run.request;
        }
        if (condition.reason == u"ArtifactFailed") { // as kustomize-controller 1.9.6 was seen to
            status = withCondition(withCondition(status, condition, now),
                {u"Reconciling"_s,
                    u"True"_s,
                    u"ProgressingWithRetry"_s,
                    u"Fetching manifests for revision "_s + run.revision},
                now);
        } else if (!run.revision.isEmpty()) {
            status["lastAttemptedRevision"_L1] = run.revision;
        }
        if (condition.status == u"True") {
            status["lastAppliedRevision"_L1] = run.revision;
        }
        if (run.applied.isEmpty() || run.applied != appliedBefore
            || !status.contains("inventory"_L1)) {
            status["inventory"_L1] = QJsonObject {{u"entries"_s, inventoryOf(run.applied)}};
        }
        objects.setStatus(key, withCondition(status, condition, now));
    }
}

} // namespace castello::lab
