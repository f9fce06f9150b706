# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_ec2habits LINK castello_lab_core castello_test_awslife)
castello_add_test(tst_ec2life LINK castello_lab_core castello_test_awslife)
