# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_freeplaces LINK castello_model)
castello_add_test(tst_gestures LINK castello_model)
castello_add_test(tst_gestureproperties LINK castello_model rapidcheck)
castello_add_test(tst_identityproperties LINK castello_model rapidcheck)
castello_many_cases(tst_identityproperties)
castello_add_test(tst_rename LINK castello_model)
castello_add_test(tst_newcastle LINK castello_model)
castello_add_test(tst_owndomain LINK castello_model)
castello_add_test(tst_links LINK castello_model)
castello_add_test(tst_discard LINK castello_model)
