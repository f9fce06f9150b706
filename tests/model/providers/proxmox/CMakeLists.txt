# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_machinecards LINK castello_model)
castello_add_test(tst_machinedisks LINK castello_model)
castello_add_test(tst_newprovider LINK castello_model)
castello_add_test(tst_processortype LINK castello_model)
