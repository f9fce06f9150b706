# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_library(castello_secrets)
target_sources(castello_secrets PRIVATE
    age/age.cpp
    age/agearmor.cpp
    age/ageformat.cpp
    age/agekeys.cpp
    age/agelongfile.cpp
    age/agepostquantum.cpp
    age/agessh.cpp
    age/agestanzas.cpp
    age/agestream.cpp
    age/bech32.cpp
    age/sshwire.cpp
    pki/configsecrets.cpp
    sops/bundlefile.cpp
    encryptedfile.cpp
    keystores/environmentkeystore.cpp
    keystores/keychainkeystore.cpp
    keystores/keystore.cpp
    pki/keypem.cpp
    keystores/operatoridentity.cpp
    keystores/passphrasekeystore.cpp
    keystores/sopsidentities.cpp
    pki/pki.cpp
    primitives.cpp
    processsecurity.cpp
    sops/sops.cpp
    sops/sopsfile.cpp
    sops/sopsformat.cpp
    sops/sopsmetadata.cpp
    sops/sopsscalar.cpp
    sops/sopstree.cpp
    pki/sshkey.cpp
    pki/talosbundle.cpp
)
target_link_libraries(castello_secrets
    PUBLIC castello_async castello_model Qt6::Core
    PRIVATE OpenSSL::Crypto Qt6Keychain::Qt6Keychain)

# Only the Secret Service itself tells a keyring that is locked from one that lacks an entry.
find_package(Qt6 QUIET OPTIONAL_COMPONENTS DBus)
if(TARGET Qt6::DBus AND UNIX AND NOT APPLE)
    target_link_libraries(castello_secrets PRIVATE Qt6::DBus)
    target_compile_definitions(castello_secrets PRIVATE CASTELLO_HAS_DBUS)
endif()
