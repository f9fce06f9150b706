// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDateTime>
#include <QJsonObject>
#include <QMap>

#include <optional>

namespace castello {

/// What something used at one moment. Amounts are bytes.
struct UsagePoint
{
    qint64 time = 0; ///< seconds since 1970
    qint64 millicores = 0;
    qint64 memory = 0; ///< the working set, by which the kubelet evicts
    qint64 disk = 0;
    qint64 received = 0; ///< since it started
    qint64 sent = 0;

    friend bool operator==(const UsagePoint &, const UsagePoint &) = default;
};

/// What a machine, a pod or a claim used over time.
struct UsageSeries
{
    enum class Kind { Machine, Pod, Claim };
    Kind kind = Kind::Machine;
    QString name; ///< of pods and claims `NAMESPACE/NAME`
    QStringList items {}; ///< as HealthItem::items
    UsagePoint limit {}; ///< nought = it has none
    QList<UsagePoint> points {}; ///< oldest first; never empty

    [[nodiscard]] QString id() const; ///< `pod/blog/blog-5d8f-x7k2p`
    /// Bytes a second, received and sent, up to a point; nothing without a point shortly before it.
    [[nodiscard]] std::optional<std::pair<qint64, qint64>> trafficAt(qsizetype point) const;
    /// Whether it was read lately; else it is gone, or its kubelet does not answer.
    [[nodiscard]] bool isCurrent(const QDateTime &now) const;
    /// Translated: processor, memory, disk and network at a point, each with its limit.
    [[nodiscard]] QStringList textsAt(qsizetype point) const;

    friend bool operator==(const UsageSeries &, const UsageSeries &) = default;
};

/// Points that lie further apart have a gap between them, in which nobody looked.
inline constexpr qint64 kUsageGapSeconds = 15 * 60;

/// By UsageSeries::id.
using UsageHistory = QMap<QString, UsageSeries>;

/// A kubelet's answer to `/stats/summary`: its machine first, then pods and claims, one point each.
/// Source: k8s.io/kubelet pkg/apis/stats/v1alpha1.
[[nodiscard]] QList<UsageSeries> readStatsSummary(const QJsonObject &summary, const QDateTime &now);

void addUsage(UsageHistory &history, const UsageSeries &more);
/// Keeps a day: of its last hour every point, before that one in five minutes.
void thinOut(UsageHistory &history, const QDateTime &now);

[[nodiscard]] QJsonObject toJson(const UsageSeries &series);
/// The inverse of toJson; nothing for anything else.
[[nodiscard]] std::optional<UsageSeries> usageFromJson(const QJsonObject &json);

/// `1.5 GiB`
[[nodiscard]] QString bytesText(qint64 bytes);

} // namespace castello
