# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_preview LINK castello_model castello_secrets)
castello_add_test(tst_impact LINK castello_model)
