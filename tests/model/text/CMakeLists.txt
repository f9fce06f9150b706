# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_linediff LINK castello_model rapidcheck)
castello_add_test(tst_worddiff LINK castello_model)
