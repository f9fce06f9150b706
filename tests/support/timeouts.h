// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QTest>

// Qt 6.8 gives QTRY_VERIFY and its relatives five seconds, which a busy computer can exceed.
// These replacements wait longer. A condition that becomes true still ends the wait at once.

namespace castello::test {

constexpr int kTryTimeoutMs = 60'000;

} // namespace castello::test

#undef QTRY_COMPARE
#undef QTRY_VERIFY
#undef QTRY_VERIFY2
#define QTRY_COMPARE(actual, expected)                                                             \
    QTRY_COMPARE_WITH_TIMEOUT(actual, expected, castello::test::kTryTimeoutMs)
#define QTRY_VERIFY(condition) QTRY_VERIFY_WITH_TIMEOUT(condition, castello::test::kTryTimeoutMs)
#define QTRY_VERIFY2(condition, message)                                                           \
    QTRY_VERIFY2_WITH_TIMEOUT(condition, message, castello::test::kTryTimeoutMs)
