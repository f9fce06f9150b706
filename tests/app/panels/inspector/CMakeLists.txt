# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_inspectorfields LINK castello_window)
castello_add_test(tst_inspectorform LINK castello_window)
castello_add_test(tst_inspectorpanel LINK castello_window)
