# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_ciliuminstaller LINK castello_model)
castello_add_test(tst_storagemachines LINK castello_model)
castello_add_test(tofu/tst_tofuproject LINK castello_model)
add_subdirectory(flux)
add_subdirectory(talos)
