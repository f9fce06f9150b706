# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
# Included into gRPC's build to shorten it. Castello needs neither xDS nor Android's Binder, so it needs no RE2 either.
function(castello_trim_grpc)
    foreach(target grpc grpc++)
        get_target_property(sources ${target} SOURCES)
        list(FILTER sources EXCLUDE REGEX "/(binder|envoy|google_c2p|rls|upbdefs-generated)/|rbac|matchers\\.cc|authorization_engine")
        list(FILTER sources EXCLUDE REGEX "xds.*\\.cc$")
        set_target_properties(${target} PROPERTIES SOURCES "${sources}")
    endforeach()
    foreach(header grpc/support/port_platform.h src/core/lib/channel/channel_stack.h src/core/lib/config/core_configuration.h)
        target_precompile_headers(grpc PRIVATE "$<$<COMPILE_LANGUAGE:CXX>:<${header}$<ANGLE-R>>")
    endforeach()
    target_precompile_headers(grpc++ PRIVATE <grpc/support/port_platform.h> <grpcpp/grpcpp.h>)
endfunction()
add_compile_definitions(GRPC_ARES=0 GRPC_NO_BINDER GRPC_NO_RLS GRPC_NO_XDS)
cmake_language(DEFER CALL castello_trim_grpc)
