# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_kubeconfig LINK castello_kubernetes)
castello_add_test(tst_kubernetesclient LINK castello_kubernetes castello_test_http)
castello_add_test(tst_kubernetesstreams LINK castello_kubernetes castello_test_http)
