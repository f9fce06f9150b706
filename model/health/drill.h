// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QJsonObject>
#include <QMap>
#include <QStringList>

#include <chrono>
#include <optional>

namespace castello {

/// Something that is broken on purpose in the lab, and what came of it.
struct Drill
{
    enum class Kind { PowerCut, Crash, FullDisk, Dhcp, LostEtcd };
    Kind kind = Kind::PowerCut;
    QString target {}; ///< a host or a machine; of Dhcp and LostEtcd none
    std::chrono::seconds duration {120}; ///< until the lab puts it right, by its clock
    bool isEndedEarly = false;
};

/// How many of something are up.
struct Gauge
{
    enum class Kind { Etcd, Machines, Longhorn, Application };
    Kind kind = Kind::Machines;
    QString name {}; ///< of an application
    int up = 0;
    int wanted = 0;
    bool hasOwnVolume = false; ///< one of the application's pods has a ReadWriteOnce volume

    /// Whether it does its job: etcd has its quorum, anything else one that is up.
    [[nodiscard]] bool isServing() const
    {
        return kind == Kind::Etcd ? 2 * up > wanted : up > 0 || wanted == 0;
    }
    [[nodiscard]] bool isWhole() const { return up >= wanted; }
    [[nodiscard]] QString title() const; ///< translated
    [[nodiscard]] QString stateText() const; ///< translated: “2 of 3, quorum”
};

/// What the lab itself knows at one moment, also while nothing in it answers.
struct Vitals
{
    std::chrono::milliseconds time {0};
    QList<Gauge> gauges {}; ///< the same ones in every sample of a drill
    QMap<QString, QString> addresses {}; ///< of the machines that run
    QStringList byDhcp {}; ///< machines without a static address

    [[nodiscard]] bool isWhole() const { return std::ranges::all_of(gauges, &Gauge::isWhole); }
};

/// The lab's answer to `vitals`.
[[nodiscard]] Vitals vitalsFromJson(const QJsonObject &json);

[[nodiscard]] QString stableName(Drill::Kind kind); ///< `power-cut`
[[nodiscard]] QString titleOf(const Drill &drill); ///< translated

/// Translated, a line for each gauge and for what else is worth knowing. The first sample is from
/// before the drill. `named`: how long it took Health to tell; nothing = it did not. Precondition:
/// there are samples.
[[nodiscard]] QStringList drillReport(const Drill &drill,
    const QList<Vitals> &samples,
    std::optional<std::chrono::milliseconds> named);

} // namespace castello
