// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/health/healthreport.h"
#include "model/health/observedcastle.h"

namespace castello {

/// Something that happened in a castle.
struct CastleEvent
{
    enum class Source { Castello, Provider, Talos, Kubernetes, Flux, Longhorn };

    QString
        id; ///< the same whenever it is told; one that repeats takes the place of its older self
    QDateTime time;
    Source source = Source::Castello;
    bool isWarning = false;
    QString subject {}; ///< `worker-1/kubelet`, `pod/blog/blog-5d8f-x7k2p`
    QStringList items {}; ///< as HealthItem::items
    QString reason {}; ///< in one word
    QString message {}; ///< one printable line without secrets
    int count = 1;

    friend bool operator==(const CastleEvent &, const CastleEvent &) = default;
};

[[nodiscard]] QString stableName(CastleEvent::Source source); ///< `flux`
/// The message, with how often it came.
[[nodiscard]] QString messageOf(const CastleEvent &event);

/// Of an Event of Kubernetes, which is also how Flux and Longhorn tell theirs.
[[nodiscard]] CastleEvent kubernetesEvent(const ObservedCastle &seen, const QJsonObject &event);
/// Those of its services.
[[nodiscard]] QList<CastleEvent> talosEvents(const InspectedMachine &machine);
/// What began to need attention, got worse or better, or needs it no longer.
[[nodiscard]] QList<CastleEvent> healthEvents(
    const HealthReport &before, const HealthReport &after);

[[nodiscard]] QJsonObject toJson(const CastleEvent &event);
/// The inverse of toJson; nothing for anything else.
[[nodiscard]] std::optional<CastleEvent> eventFromJson(const QJsonObject &json);

} // namespace castello
