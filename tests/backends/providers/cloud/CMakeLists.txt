# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
# Without castello_proxmox: what the engine needed of it would not link.
castello_add_test_program(tests_cloud)
castello_add_test(tst_cloudlife LINK castello_test_stage SOURCES cloud.cpp cloudkind.cpp cloudprovider.cpp cloudstage.cpp
    SHARDS 5 SWEEP survives PROPERTIES COST 20 TIMEOUT 7200) # every moment, in ./dev soak
