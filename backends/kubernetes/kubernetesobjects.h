// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/kubernetes/kubernetesapi.h"

#include <QJsonObject>

#include <memory>
#include <optional>

namespace castello {

/// Which object, or which kind of objects, of a cluster's API.
struct KubernetesRef
{
    QString apiVersion; ///< `v1`, `source.toolkit.fluxcd.io/v1`
    QString kind;
    QString space {}; ///< its namespace; empty for kinds that have none, and for all of them
    QString name {}; ///< empty = every object of the kind
};

[[nodiscard]] KubernetesRef refOf(const QJsonObject &object);

/// Objects of any kind, as JSON. Where a kind is found the API itself says, once. A value: calls do
/// not need it to live on.
///
/// Errors of every call: as those of KubernetesClient; NotFound also for a kind that the API does
/// not know (yet). Applying may be repeated after UnknownOutcome: twice is the same as once.
class KubernetesObjects
{
public:
    explicit KubernetesObjects(KubernetesRoute route);

    /// Makes the object, or gives it these fields; fields that are not among them stay, unless
    /// `manager` had set them before. Server-side apply, with force.
    [[nodiscard]] Async<void> apply(
        QJsonObject object, QString manager, std::stop_token stop) const;
    /// What would become of the object; nothing is kept. Errors: also InvalidInput, in the API's
    /// words.
    [[nodiscard]] Async<QJsonObject> tryOut(
        QJsonObject object, QString manager, std::stop_token stop) const;
    /// Succeeds also when there is none. One that a controller holds goes only when that has
    /// cleared up after it. May be repeated after UnknownOutcome.
    [[nodiscard]] Async<void> remove(KubernetesRef object, std::stop_token stop) const;
    /// A merge patch, in which null takes a field away. Errors: also NotFound.
    [[nodiscard]] Async<void> patch(
        KubernetesRef object, QJsonObject fields, std::stop_token stop) const;
    /// The same of the object's `status` subresource.
    [[nodiscard]] Async<void> patchStatus(
        KubernetesRef object, QJsonObject fields, std::stop_token stop) const;
    /// Nothing when there is none, or when the kind is not known.
    [[nodiscard]] Async<std::optional<QJsonObject>> read(
        KubernetesRef object, std::stop_token stop) const;
    /// Empty when the kind is not known.
    [[nodiscard]] Async<QList<QJsonObject>> list(KubernetesRef kind, std::stop_token stop) const;

private:
    struct Kinds;
    [[nodiscard]] static Async<QByteArray> targetOf(KubernetesRoute route,
        std::shared_ptr<Kinds> kinds,
        KubernetesRef object,
        std::stop_token stop);
    [[nodiscard]] static Async<QJsonObject> applyOne(KubernetesRoute route,
        std::shared_ptr<Kinds> kinds,
        QJsonObject object,
        QByteArray options,
        std::stop_token stop);
    [[nodiscard]] static Async<void> patchOne(KubernetesRoute route,
        std::shared_ptr<Kinds> kinds,
        KubernetesRef object,
        QByteArray subresource,
        QJsonObject fields,
        std::stop_token stop);
    [[nodiscard]] static Async<void> removeOne(KubernetesRoute route,
        std::shared_ptr<Kinds> kinds,
        KubernetesRef object,
        std::stop_token stop);
    [[nodiscard]] static Async<std::optional<QJsonObject>> readOne(KubernetesRoute route,
        std::shared_ptr<Kinds> kinds,
        KubernetesRef object,
        std::stop_token stop);
    [[nodiscard]] static Async<QList<QJsonObject>> listAll(KubernetesRoute route,
        std::shared_ptr<Kinds> kinds,
        KubernetesRef kind,
        std::stop_token stop);

    KubernetesRoute m_route;
    std::shared_ptr<Kinds> m_kinds;
};

/// Whether one of the object's conditions, `Ready` or `Established`, is True for what it is told
/// now and not for what it was told before.
[[nodiscard]] bool hasCondition(const QJsonObject &object, const QString &type);
/// The message of a condition, and its reason in one word; empty when it has none.
[[nodiscard]] QString conditionMessage(const QJsonObject &object, const QString &type);
[[nodiscard]] QString conditionReason(const QJsonObject &object, const QString &type);

} // namespace castello
