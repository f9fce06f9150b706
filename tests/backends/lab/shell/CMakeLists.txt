# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_labprocess LINK castello_lab_client)
add_dependencies(tests_lab castello-lab)
castello_add_test(tst_httpserver LINK castello_lab_http castello_http castello_secrets)
castello_add_test(tst_idletime LINK castello_lab_client castello_lab_shell rapidcheck)
