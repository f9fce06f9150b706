// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <atomic>

namespace castello {

/// Exists while this process waits for something other than a clock: a network call, or work in the
/// thread pool. Simulated time is not skipped meanwhile.
class PendingWork
{
public:
    PendingWork() { ++s_count; }
    PendingWork(const PendingWork &) { ++s_count; }
    PendingWork &operator=(const PendingWork &) = default;
    ~PendingWork() { --s_count; }

    [[nodiscard]] static bool exists() { return s_count > 0; }

private:
    static inline std::atomic<int> s_count = 0;
};

} // namespace castello
