# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_units LINK castello_model)
castello_add_test(tst_shellword LINK castello_model)
