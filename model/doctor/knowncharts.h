// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

#include <chrono>

namespace castello {

/// What others need of a chart.
struct KnownChart
{
    QString name;
    QStringList groups; ///< of the definitions that it brings
    /// In small letters; a manifest that uses it has one of them. None = every pod needs it.
    QStringList words;
    /// Until it is ready on a new cluster: an estimate, by the number and size of its images.
    std::chrono::seconds time {40};
    bool hasWebhook = false; ///< that is asked about objects of its groups
    QString uses {}; ///< such words of other charts

    [[nodiscard]] bool isPodNetwork() const { return words.isEmpty(); }
    [[nodiscard]] bool isIngress() const { return words.contains(u"ingress"); }
};

/// Null = not known.
[[nodiscard]] const KnownChart *findKnownChart(const QString &name);

} // namespace castello
