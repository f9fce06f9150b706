# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_diagramexport LINK castello_diagram)
castello_add_test(tst_itemdrawer LINK castello_diagram)
castello_add_test(tst_layoutproperties LINK castello_diagram)
castello_add_test(tst_scenebuilder LINK castello_diagram)
castello_add_test(tst_livecards LINK castello_diagram)
