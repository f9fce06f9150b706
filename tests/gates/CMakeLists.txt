# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test_program(tests_gates)
castello_add_test(tst_documentedcommands LINK Qt6::Core)
castello_add_test(tst_layering LINK Qt6::Core)
castello_add_test(tst_placeholders LINK Qt6::Core)
castello_add_test(tst_providerwords LINK Qt6::Core)
castello_add_test(tst_wording LINK Qt6::Core)
