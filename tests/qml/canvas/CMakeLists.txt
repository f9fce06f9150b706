# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_canvas LINK castello_canvas castello_canvasplugin castello_themeplugin Qt6::QuickWidgets)
castello_add_test(tst_canvasitemsmodel LINK castello_canvas)
castello_add_test(tst_canvasviewmodel LINK castello_canvas)
castello_add_test(tst_farview LINK castello_canvas castello_canvasplugin castello_themeplugin Qt6::QuickWidgets)
castello_add_test(tst_firstview LINK castello_canvas castello_canvasplugin castello_themeplugin Qt6::QuickWidgets)
