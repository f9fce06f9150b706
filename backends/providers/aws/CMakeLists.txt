# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
add_subdirectory(api)

castello_add_library(castello_aws)
target_sources(castello_aws PRIVATE
    awsprovider.cpp
    balancersteps.cpp
    claimtags.cpp
    instancesteps.cpp
    readiness.cpp
    tenancy.cpp
    vpcsteps.cpp
)
target_link_libraries(castello_aws PUBLIC castello_aws_api castello_providers PRIVATE castello_archive)
target_link_libraries(castello_all_providers INTERFACE castello_aws)
