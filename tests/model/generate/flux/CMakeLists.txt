# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_generateflux LINK castello_model castello_test_schema)
castello_add_test(tst_fluxvalues LINK castello_model)
castello_add_test(tst_manifestfolder LINK castello_model)
castello_add_test(tst_manifestmerge LINK castello_model)
