# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
include(runner/functions.cmake)

find_package(Qt6 REQUIRED COMPONENTS Test QuickTest)
# Qt's test library defines the folders' names for each test, and a second clone would find none in the compiler cache.
set_target_properties(Qt6::Test PROPERTIES INTERFACE_COMPILE_DEFINITIONS QT_TESTLIB_LIB)
find_package(rapidcheck REQUIRED) # property tests: tests/support/property.h

# They need what this system lacks: prctl, D-Bus, XDG folders, sshd; limits on the size of files.
set(left_out)
if(NOT LINUX)
    list(APPEND left_out tst_folders tst_gitserver tst_keychain tst_processsecurity)
endif()
if(WIN32)
    list(APPEND left_out tst_bundlefile tst_castledocument tst_etcdbackups tst_etcdrescue tst_journal tst_planrunner)
endif()

add_subdirectory(support)
add_subdirectory(gates)
add_subdirectory(model)
add_subdirectory(backends)
add_subdirectory(qml)
castello_add_test_command(tst_selftest DEPENDS castello COMMAND $<TARGET_FILE:castello> --self-test)
if(NOT LINUX) # the rest keeps off the user's own settings by XDG variables
    return()
endif()
castello_add_python_test(gates/tst_tidy)
castello_add_python_test(runner/tst_runner DEPENDS tests_lab)
castello_add_python_test(runner/tst_repeatable DEPENDS tests_engine tests_proxmox)
add_subdirectory(app)
add_subdirectory(acceptance)
add_subdirectory(released)
add_subdirectory(bench)
add_subdirectory(conformance)
add_subdirectory(fuzz)
