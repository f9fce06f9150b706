# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_diagramgestures LINK castello_window)
castello_add_test(tst_drawing LINK castello_window)
