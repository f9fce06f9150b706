# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
add_subdirectory(ec2)
castello_add_test(tst_hamanager LINK castello_lab_core)
castello_add_test(tst_outage LINK castello_lab_core)
castello_add_test(tst_pveclone LINK castello_lab_core)
castello_add_test(tst_pvedrives LINK castello_lab_core)
castello_add_test(tst_pvelife LINK castello_lab_core)
castello_add_test(tst_pvelogin LINK castello_lab_core)
castello_add_test(tst_pvemigration LINK castello_lab_core)
castello_add_test(tst_pverights LINK castello_lab_core)
castello_add_test(tst_pveupload LINK castello_lab_core)
castello_add_test(tst_faults LINK castello_lab_core)
castello_add_test(tst_faultscript LINK castello_lab_core rapidcheck)
