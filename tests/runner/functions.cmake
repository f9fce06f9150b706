# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
# The functions that declare tests. tests/README.md explains programs, tiers and shards.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
if(CMAKE_CROSSCOMPILING) # under Wine, where the root folder is the drive Z:
    set(test_drive Z:)
    set(test_python ${CMAKE_CROSSCOMPILING_EMULATOR} $ENV{CASTELLO_WINDOWS_PREFIX}/../conda/python.exe)
else()
    set(test_python python3)
endif()

add_custom_target(default_tier DEPENDS castello) # builds what `./dev test` runs

# castello_add_test_program(tests_model [FULL]): the executable of the test classes that are declared next, in this folder
# and below. With FULL, its classes run only in the full tier.
function(castello_add_test_program name)
    cmake_parse_arguments(ARG "FULL" "" "" ${ARGN})
    castello_add_executable(${name} ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/main.cpp)
    target_link_libraries(${name} PRIVATE castello_test_places Qt6::Test)
    target_include_directories(${name} PRIVATE ${CMAKE_BINARY_DIR}/tests/${name})
    set_target_properties(${name} PROPERTIES UNITY_BUILD ${CASTELLO_UNITY} UNITY_BUILD_BATCH_SIZE 20)
    file(GENERATE OUTPUT ${CMAKE_BINARY_DIR}/tests/${name}/testclasses.inc
        CONTENT "$<JOIN:$<TARGET_PROPERTY:${name},CASTELLO_CLASSES>,\n>\n")
    if(NOT ARG_FULL)
        add_dependencies(default_tier ${name})
    endif()
    set(test_program ${name} PARENT_SCOPE)
    set(test_program_is_full ${ARG_FULL} PARENT_SCOPE)
endfunction()

# castello_add_test(flux/tst_fluxlife LINK castello_engine [SOURCES helper.cpp]): one Qt Test class, named after its file.
# It also takes the options of castello_add_test_command.
function(castello_add_test path)
    cmake_parse_arguments(ARG "FULL" "SHARDS;SWEEP" "LINK;SOURCES;PROPERTIES" ${ARGN})
    cmake_path(GET path FILENAME name)
    # moc gets no include paths: a test class needs none, and reading Qt's headers would take most of moc's time.
    set(source ${CMAKE_CURRENT_SOURCE_DIR}/${path}.cpp)
    set(moc ${CMAKE_BINARY_DIR}/tests/${test_program}/${name}.moc)
    add_custom_command(OUTPUT ${moc} DEPENDS ${source} Qt6::moc VERBATIM
        COMMAND Qt6::moc -i ${source} -o ${moc})
    add_custom_target(${name}_moc DEPENDS ${moc})
    add_dependencies(${test_program} ${name}_moc)
    target_sources(${test_program} PRIVATE ${source} ${ARG_SOURCES})
    # Helpers have no namespace of their own, so their private names could clash in a shared unit.
    if(ARG_SOURCES)
        set_source_files_properties(${ARG_SOURCES} TARGET_DIRECTORY ${test_program} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
    endif()
    target_link_libraries(${test_program} PRIVATE ${ARG_LINK})
    set_property(TARGET ${test_program} APPEND PROPERTY CASTELLO_CLASSES "CASTELLO_TEST_CLASS(${name})")
    if(ARG_FULL OR test_program_is_full)
        set(tier FULL)
    endif()
    castello_add_test_command(${name} ${tier} SHARDS ${ARG_SHARDS} SWEEP ${ARG_SWEEP} PROPERTIES ${ARG_PROPERTIES}
        DEPENDS ${test_program} COMMAND ${CMAKE_CROSSCOMPILING_EMULATOR} $<TARGET_FILE:${test_program}> ${name})
endfunction()

# castello_add_python_test(talos/tst_talosctl): a unittest module that uses tests/acceptance/workbench.py.
# It also takes the options of castello_add_test_command.
function(castello_add_python_test path)
    cmake_path(GET path FILENAME name)
    castello_add_test_command(${name} ${ARGN} DEPENDS castello COMMAND ${test_python} -X utf8 -B ${CMAKE_CURRENT_SOURCE_DIR}/${path}.py --verbose)
    set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT
        CASTELLO_SOURCE_DIR=${CMAKE_SOURCE_DIR} CASTELLO_BINARY_DIR=${CMAKE_BINARY_DIR} PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/acceptance)
endfunction()

# The CTest entry that runs COMMAND through launcher.py, and a target of the same name that builds DEPENDS.
#   FULL        It runs only in the full tier.
#   SHARDS n    It is split into NAME, NAME.2, … NAME.n. All but the first run only in the full tier.
#   SWEEP f     Only the test function f is sharded. The other functions run in the first shard.
#   PROPERTIES  CTest's properties. COST is roughly the seconds that a long test takes, so that it starts early.
function(castello_add_test_command name)
    cmake_parse_arguments(ARG "FULL" "SHARDS;SWEEP" "COMMAND;DEPENDS;PROPERTIES" ${ARGN})
    add_custom_target(${name} DEPENDS ${ARG_DEPENDS})
    if(NOT ARG_SHARDS)
        set(ARG_SHARDS 1)
    endif()
    foreach(shard RANGE 1 ${ARG_SHARDS})
        string(REGEX REPLACE "\\.1$" "" entry ${name}.${shard})
        if(shard EQUAL 2)
            list(APPEND ARG_COMMAND ${ARG_SWEEP})
        endif()
        add_test(NAME ${entry} COMMAND ${Python3_EXECUTABLE} -BS ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/launcher.py
            ${CMAKE_BINARY_DIR} ${entry} ${ARG_COMMAND})
        set_tests_properties(${entry} PROPERTIES SKIP_RETURN_CODE 77 ${ARG_PROPERTIES})
        set_property(TEST ${entry} APPEND PROPERTY ENVIRONMENT CASTELLO_SHARD=${shard}/${ARG_SHARDS})
        if(ARG_FULL OR shard GREATER 1)
            set_property(TEST ${entry} APPEND PROPERTY LABELS full)
        endif()
    endforeach()
endfunction()

# Ten thousand cases of each property, where one costs next to nothing; a sanitizer makes it cost.
function(castello_many_cases name)
    if(NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize")
        set_property(TEST ${name} APPEND PROPERTY ENVIRONMENT CASTELLO_PROPERTY_CASES=10000)
    endif()
endfunction()
