# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_arguments LINK castello_app)
castello_add_test(tst_remedies LINK castello_app)
