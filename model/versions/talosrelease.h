// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

#include <optional>

/// The releases of Talos whose contracts Castello writes, and what the catalogue says of them.

namespace castello {

inline constexpr int kOldestTalosMinor = 9;
inline constexpr int kNewestTalosMinor = 14;

/// Minor versions of Kubernetes 1.x, both included.
struct KubernetesRange
{
    int oldest = 0;
    int newest = 0;
    [[nodiscard]] bool contains(int minor) const { return minor >= oldest && minor <= newest; }
    friend bool operator==(const KubernetesRange &, const KubernetesRange &) = default;
};

/// MINOR of `v1.MINOR` or `v1.MINOR.PATCH`, with anything after a `-`; nothing for another form.
[[nodiscard]] std::optional<int> minorVersion(QStringView version);

/// What a Talos 1.x runs; nothing for a release that is not known.
[[nodiscard]] std::optional<KubernetesRange> kubernetesOf(int talosMinor);

} // namespace castello
