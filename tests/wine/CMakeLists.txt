# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
# The tests compare Castello with these programs. Under Wine, they use the Linux versions.
add_executable(hostprogram hostprogram.cpp)
target_link_libraries(hostprogram PRIVATE castello_settings Qt6::Core)
add_dependencies(default_tier hostprogram)
foreach(name age git kubectl kustomize openssl python3)
    add_custom_command(TARGET hostprogram POST_BUILD
        COMMAND ${CMAKE_COMMAND} -E copy $<TARGET_FILE:hostprogram> ${CMAKE_BINARY_DIR}/bin/${name}.exe)
endforeach()
