# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_consentdialog LINK castello_window)
castello_add_test(tst_runcontroller FULL LINK castello_window PROPERTIES LABELS acceptance COST 60)
