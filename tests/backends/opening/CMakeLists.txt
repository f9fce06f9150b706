# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_credentials LINK castello_opening)
castello_add_test(tst_keyentries LINK castello_opening)
