# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_cronline LINK castello_model)
castello_add_test(tst_replicareading LINK castello_model)
