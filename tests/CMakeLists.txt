# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
include(runner/functions.cmake)

find_package(Qt6 REQUIRED COMPONENTS Test)
# Qt's test library defines the folders' names for each test, and a second clone would find none in the compiler cache.
set_target_properties(Qt6::Test PROPERTIES INTERFACE_COMPILE_DEFINITIONS QT_TESTLIB_LIB)
find_package(rapidcheck REQUIRED) # property tests: tests/support/property.h

add_subdirectory(support)
add_subdirectory(gates)
add_subdirectory(model)
add_subdirectory(backends)
add_subdirectory(qml)
castello_add_test_command(tst_selftest DEPENDS castello COMMAND ${CMAKE_CROSSCOMPILING_EMULATOR} $<TARGET_FILE:castello> --self-test)
add_subdirectory(app)
add_subdirectory(acceptance)
add_subdirectory(released)
add_subdirectory(fuzz)
if(LINUX) # ./dev, its benchmarks and the programs of ./dev conformance run only on Linux
    castello_add_python_test(gates/tst_tidy)
    castello_add_python_test(gates/tst_crosssyntax)
    castello_add_python_test(gates/tst_dialect)
    castello_add_python_test(runner/tst_runner DEPENDS tests_lab)
    castello_add_python_test(runner/tst_repeatable DEPENDS tests_engine tests_proxmox)
    add_subdirectory(bench)
    add_subdirectory(conformance)
elseif(CMAKE_CROSSCOMPILING)
    add_subdirectory(wine)
endif()
