# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_validate LINK castello_model)
castello_add_test(tst_quickfixes LINK castello_model)
castello_add_test(tst_homelabrules LINK castello_model)
