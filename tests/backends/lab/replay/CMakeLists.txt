# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_pvereplay LINK castello_lab_core SOURCES between.cpp recording.cpp replaystage.cpp wording.cpp)
castello_add_test(tst_pveschema LINK castello_lab_core)
