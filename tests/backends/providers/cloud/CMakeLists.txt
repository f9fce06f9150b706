# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0

# Without castello_proxmox: what the engine needed of it would not link.
castello_add_test(tst_cloudlife LINK castello_test_stage)
target_sources(tst_cloudlife PRIVATE cloud.cpp cloudkind.cpp cloudprovider.cpp cloudstage.cpp)
set_tests_properties(tst_cloudlife PROPERTIES COST 100 TIMEOUT 7200) # every moment, in ./dev soak
