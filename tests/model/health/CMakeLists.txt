# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_assess LINK castello_model)
castello_add_test(tst_drill LINK castello_model)
castello_add_test(tst_readings LINK castello_model)
castello_add_test(tst_healthreport LINK castello_model rapidcheck)
castello_add_test(tst_rootcauses LINK castello_model)
castello_add_test(tst_recordedcluster LINK castello_model)
