# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_changesteps LINK castello_model)
castello_add_test(tst_diagnosis LINK castello_model)
castello_add_test(tst_etcdmembers LINK castello_model)
castello_add_test(tst_gitopssteps LINK castello_model)
castello_add_test(tst_observed LINK castello_model)
castello_add_test(tst_ownership LINK castello_model)
castello_add_test(tst_plan LINK castello_model)
castello_add_test(tst_planner LINK castello_model)
castello_add_test(tst_planproperties LINK castello_model rapidcheck)
castello_add_test(tst_plansummary LINK castello_model)
castello_add_test(tst_plantime LINK castello_model)
castello_add_test(tst_upgradesteps LINK castello_model)
