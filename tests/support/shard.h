// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QTest>

namespace castello::test {

/// This process's share of a sweep. CTest sets CASTELLO_SHARD=2/4; without it, all cases run.
class Shard
{
public:
    /// Deals the cases out in turn. Call it once for each case, in the same order in every shard.
    [[nodiscard]] bool takesNext() { return m_dealt++ % m_count == m_number - 1; }
    /// Adds the row to the test's data table if it belongs to this shard.
    void addRow(const char *name, const auto &...columns)
    {
        if (takesNext()) {
            (QTest::newRow(name) << ... << columns);
        }
    }
    [[nodiscard]] int count() const { return m_count; }

private:
    static int field(int index)
    {
        return qMax(1, qEnvironmentVariable("CASTELLO_SHARD").section(u'/', index, index).toInt());
    }

    int m_number = field(0);
    int m_count = field(1);
    int m_dealt = 0;
};

} // namespace castello::test
