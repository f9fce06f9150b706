# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(age/tst_age LINK castello_secrets rapidcheck)
castello_add_test(age/tst_agelongfile LINK castello_secrets)
castello_add_test(age/tst_agetestkit LINK castello_secrets)
set_tests_properties(tst_agetestkit PROPERTIES LABELS conformance)
castello_add_test(age/tst_bech32 LINK castello_secrets rapidcheck)
castello_add_test(sops/tst_bundlefile LINK castello_secrets)
castello_add_test(keystores/tst_keychain LINK Qt6Keychain::Qt6Keychain castello_secrets)
castello_add_test(keystores/tst_keystores LINK castello_secrets)
castello_add_test(pki/tst_pki LINK castello_secrets OpenSSL::Crypto)
if(LINUX) # it tests prctl and core dumps
    castello_add_test(tst_processsecurity LINK castello_secrets)
endif()
castello_add_test(sops/tst_sops LINK castello_secrets)
castello_add_test(sops/tst_sopssamples LINK castello_secrets)
castello_add_test(pki/tst_talosbundle LINK castello_secrets OpenSSL::Crypto)
