# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_castledocument LINK castello_model)
castello_add_test(tst_fieldchange LINK castello_model)
castello_add_test(tst_documentedit LINK castello_model rapidcheck)
castello_add_test(tst_textpaths LINK castello_model)
castello_add_test(tst_patchfiles LINK castello_model)
castello_add_test(tst_realpath LINK castello_model)
castello_add_test(tst_writingstyles LINK castello_model)
castello_add_test(tst_yamlblock LINK castello_model)
castello_many_cases(tst_documentedit)
