# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_codeview LINK castello_window)
castello_add_test(tst_flowlayout LINK castello_window)
castello_add_test(tst_focus LINK castello_window)
castello_add_test(tst_icons LINK castello_window)
castello_add_test(tst_sentence LINK castello_window)
