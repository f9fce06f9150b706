// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QTest>

/// Fails with the whole text unless it has these words.
#define CASTELLO_SAYS(text, words)                                                                 \
    do {                                                                                           \
        const QString whole = (text);                                                              \
        QVERIFY2(whole.contains(words), qPrintable(whole));                                        \
    } while (false)
