# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test_program(tests_released)
# What released versions wrote, in the hands of this one.
castello_add_test(tst_releasedfiles LINK castello_app)
castello_add_test(tst_releasedrecords LINK castello_app)
castello_add_test(tst_releasedwindow LINK castello_window)

castello_add_python_test(tst_releasedcastle FULL PROPERTIES LABELS acceptance)
castello_add_python_test(tst_releasedcluster FULL PROPERTIES LABELS acceptance)
