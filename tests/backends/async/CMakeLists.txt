# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_clock LINK castello_async)
castello_add_test(tst_deadline LINK castello_async)
castello_add_test(tst_gate LINK castello_async)
castello_add_test(tst_lanes LINK castello_async)
castello_add_test(tst_virtualtime LINK castello_async castello_lab_core)
