// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/core/scheduler.h"
#include "backends/lab/guests/objects/fieldownership.h"
#include "backends/lab/guests/objects/objectkinds.h"

#include <QJsonObject>

#include <compare>
#include <optional>

namespace castello::lab {

/// Which object: `{apps/v1, Deployment, flux-system, source-controller}`.
struct ObjectKey
{
    QString apiVersion;
    QString kind;
    QString space; ///< empty for kinds without namespaces
    QString name;
    friend auto operator<=>(const ObjectKey &, const ObjectKey &) = default;
};

[[nodiscard]] ObjectKey keyOf(const QJsonObject &object);
/// The inverse, with these fields; `metadata` may be among them.
[[nodiscard]] QJsonObject objectOf(const ObjectKey &key, QJsonObject fields);
/// Whether somebody deleted the object, and it is only held.
[[nodiscard]] bool isEnding(const QJsonObject &object);

/// What etcd holds of the objects that are kept as they are written, and the kinds that there are.
/// Deterministic: the same calls make the same objects.
class ObjectStore
{
public:
    /// An injected fault: the API refuses changes to Longhorn's objects until then.
    Scheduler::Time longhornWebhookReturns {};

    /// With the namespaces that every cluster has.
    /// No two of different `life` give the same uid.
    explicit ObjectStore(int life = 0);

    /// The kinds of an API version, those of established definitions included.
    [[nodiscard]] QList<ObjectKind> kinds(const QString &apiVersion) const;
    [[nodiscard]] QStringList apiVersions() const;
    [[nodiscard]] std::optional<ObjectKind> findKind(
        const QString &apiVersion, const QString &plural) const;

    [[nodiscard]] const QJsonObject *find(const ObjectKey &key) const;
    /// By name; an empty namespace = of all.
    [[nodiscard]] QList<QJsonObject> list(
        const QString &apiVersion, const QString &kind, const QString &space = {}) const;

    /// Server-side apply; makes the object when there is none. The error is what the API says of a
    /// conflict.
    [[nodiscard]] std::expected<QJsonObject, QString> apply(
        const QJsonObject &fields, const QString &manager, bool isForced, Scheduler::Time now);
    /// A merge patch. Precondition: the object is there.
    QJsonObject patch(const ObjectKey &key, const QJsonObject &patch);
    /// What a controller tells of an object; does nothing when it is gone.
    void setStatus(const ObjectKey &key, const QJsonObject &status);
    /// Deletes an object. One that somebody holds stays, marked as ending, until it is let go.
    bool remove(const ObjectKey &key);
    /// A controller has to clear up after the object before that goes. Source: Kubernetes,
    /// Finalizers; Flux's controllers put theirs on whatever they look after.
    void hold(
        const ObjectKey &key, const QString &finalizer = QStringLiteral("finalizers.fluxcd.io"));
    void letGo(const ObjectKey &key);
    /// One manager's fields become another's, as when Flux takes over what was applied by hand.
    void handOver(const ObjectKey &key, const QString &from, const QString &to);

    [[nodiscard]] quint64 resourceVersion() const { return m_resourceVersion; }
    /// The version at which the last object went; the lab remembers nothing before it.
    [[nodiscard]] quint64 lastRemoval(const QString &kind) const
    {
        return m_lastRemovals.value(kind);
    }

private:
    struct Stored
    {
        QJsonObject json;
        FieldOwners owners;
    };
    /// What goes with an object: everything in a namespace, everything of a defined kind.
    [[nodiscard]] QList<ObjectKey> within(const ObjectKey &key) const;
    /// Counts what changed; a new spec is a new generation.
    QJsonObject keep(const ObjectKey &key, Stored stored);

    QMap<ObjectKey, Stored> m_objects;
    mutable QList<ObjectKind> m_kinds; ///< a cache, which is cleared when a CRD changes
    Scheduler::Time m_now {}; ///< as last told
    quint64 m_resourceVersion = 1000;
    int m_life = 0;
    QMap<QString, quint64> m_lastRemovals; ///< by kind
};

} // namespace castello::lab
