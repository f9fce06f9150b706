# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
# castello_add_test(model/yaml/tst_yamlreader LINK castello_model): one QtTest program, named by its file.
function(castello_add_test path)
    cmake_parse_arguments(ARG "" "" "LINK;DEFINE" ${ARGN})
    get_filename_component(name ${path} NAME)
    if(name IN_LIST left_out)
        return()
    endif()
    qt_add_executable(${name} ${path}.cpp)
    target_link_libraries(${name} PRIVATE castello_settings castello_test_places Qt6::Test ${ARG_LINK})
    target_compile_definitions(${name} PRIVATE ${ARG_DEFINE})
    target_compile_options(${name} PRIVATE -fPIC) # as the libraries, whose precompiled headers it uses
    castello_use_precompiled(${name})
    add_test(NAME ${name} COMMAND ${name})
endfunction()

# Ten thousand cases of each property, where one costs next to nothing; a sanitizer makes it cost.
function(castello_many_cases name)
    if(NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize")
        set_tests_properties(${name} PROPERTIES ENVIRONMENT "RC_PARAMS=seed=20261122 max_success=10000")
    endif()
endfunction()

# Tests that mostly wait for the lab's clock run one after the other, beside those that keep the processors busy.
function(castello_mostly_waits)
    set_tests_properties(${ARGN} PROPERTIES RESOURCE_LOCK waiting COST 900)
endfunction()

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
add_test(NAME tst_selftest COMMAND castello --self-test)
if(NOT LINUX) # the rest keeps off the user's own settings by XDG variables
    return()
endif()
add_subdirectory(app)
add_subdirectory(acceptance)
add_subdirectory(released)
add_subdirectory(bench)
add_subdirectory(conformance)
add_subdirectory(fuzz)
