// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDateTime>
#include <QJsonObject>
#include <QList>
#include <QString>

#include <array>
#include <optional>

namespace castello {

/// The static pods that Talos runs on each control plane.
inline constexpr std::array kControlPlanePods {QLatin1StringView("kube-apiserver"),
    QLatin1StringView("kube-controller-manager"),
    QLatin1StringView("kube-scheduler")};

/// Something below what a step waits for that does not run, in its own words.
struct Trouble
{
    QString part; ///< a service, a container, `VM`
    QString state; ///< `Waiting`, `CrashLoopBackOff`
    QString words;

    /// It fetches its image, and has not failed at that.
    [[nodiscard]] bool isUnderWay() const;
    /// `kubelet [Waiting]: words`, one line without secrets; `diagnose` and a replay read it again.
    [[nodiscard]] QString toString() const;

    friend bool operator==(const Trouble &, const Trouble &) = default;
};

/// A service of a Talos machine.
struct TalosService
{
    struct Event
    {
        QDateTime time;
        QString state;
        QString message;

        friend bool operator==(const Event &, const Event &) = default;
    };

    QString id;
    QString state; ///< `Running`, `Waiting`, `Finished`
    std::optional<bool> isHealthy {}; ///< nothing = it has no health check, or does not run
    QString healthMessage {};
    QList<Event> events {}; ///< the last 64 since the machine started, oldest first

    /// Nothing when it runs, or has done its work.
    [[nodiscard]] std::optional<Trouble> trouble() const;

    friend bool operator==(const TalosService &, const TalosService &) = default;
};

/// The containers of a pod that are not ready. Source: Kubernetes core/v1 PodStatus.
[[nodiscard]] QList<Trouble> containerTroubles(const QJsonObject &podStatus);

/// The newest event about an object, as a trouble of `part`, if that event is a warning. `object`
/// is the UID of the object, or the name of a pod.
[[nodiscard]] std::optional<Trouble> newestWarning(
    const QList<QJsonObject> &events, const QString &object, const QString &part);

/// Why a pod is not ready: the scheduler's or the kubelet's refusal, its containers, and where
/// those say nothing specific, its newest warning. Waits and health both use it.
[[nodiscard]] QList<Trouble> podTroubles(const QJsonObject &pod, const QList<QJsonObject> &events);

/// Nothing while it runs. Source: longhorn-manager 1.12.1, instance_manager_controller.go.
[[nodiscard]] std::optional<Trouble> troubleOfInstanceManager(
    const QJsonObject &manager, const QList<QJsonObject> &events);

/// Failures come first, and last whatever only waits for something else.
void sortBySpecificity(QList<Trouble> &troubles);

} // namespace castello
