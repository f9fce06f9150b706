# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_formencoding LINK castello_http rapidcheck)
castello_add_test(tst_httpclient LINK castello_test_http)
castello_add_test(tst_httpresponseparser LINK castello_http rapidcheck)
castello_add_test(tst_serverlook LINK castello_test_http)
castello_add_test(tst_websocketframes LINK castello_http)
