# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
target_sources(castello_model PRIVATE
    addressrules.cpp
    acmenames.cpp
    appdatarules.cpp
    apprules.cpp
    backuprules.cpp
    chartrules.cpp
    clearsecrets.cpp
    extensionrules.cpp
    patchsecrets.cpp
    dualstackrules.cpp
    foreignaddressrules.cpp
    identityrules.cpp
    kubernetesrules.cpp
    machinerules.cpp
    obstacles.cpp
    patchrules.cpp
    placedpatches.cpp
    quickfixes.cpp
    routingrules.cpp
    rulecatalogue.cpp
    ruletable.cpp
    sourcerules.cpp
    typographicquotes.cpp
    unconfiguredextensions.cpp
    validate.cpp
    versionrules.cpp
)
