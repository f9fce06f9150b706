# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
cmake_minimum_required(VERSION 3.25)
project(castello VERSION 0.2.0 LANGUAGES C CXX)

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
set(QT_QML_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/qml)

include(CheckLinkerFlag)
include(GNUInstallDirs)

option(BUILD_TESTING "Build the tests" ON)
option(CASTELLO_UNITY "Compile the sources of each folder as one unit" ON)
option(CASTELLO_WERROR "Stop at the first warning" OFF)
option(CASTELLO_FUZZ "Build the libFuzzer targets (clang only)" OFF)

find_package(Qt6 6.8 REQUIRED COMPONENTS Core Concurrent Gui Widgets Qml Quick QuickWidgets
    Network LinguistTools)
find_package(KF6SyntaxHighlighting 6.0 REQUIRED)
find_package(QCoro6 REQUIRED COMPONENTS Core Network)
find_package(Qt6Keychain REQUIRED)
find_package(OpenSSL 3.0 REQUIRED)
find_package(yaml-cpp REQUIRED)
find_package(ZLIB REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(LibYaml REQUIRED IMPORTED_TARGET yaml-0.1)
pkg_check_modules(LibGit2 REQUIRED IMPORTED_TARGET libgit2)
# Its own initialisers leave fields out, of which clang complains.
target_compile_options(PkgConfig::LibGit2 INTERFACE -Wno-missing-field-initializers)
# One question about grpc++ takes six seconds, its own CMake files longer still; pkg_check_modules asks a dozen.
if(NOT CASTELLO_GRPC_LITE_FLAGS)
    execute_process(COMMAND ${PKG_CONFIG_EXECUTABLE} --cflags --libs grpc++ protobuf-lite
        OUTPUT_VARIABLE grpc_flags OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
    set(CASTELLO_GRPC_LITE_FLAGS "${grpc_flags}" CACHE INTERNAL "what grpc++ is compiled and linked with")
endif()
separate_arguments(grpc_flags UNIX_COMMAND "${CASTELLO_GRPC_LITE_FLAGS}")
set(grpc_folders ${grpc_flags})
list(FILTER grpc_folders INCLUDE REGEX "^-I")
list(TRANSFORM grpc_folders REPLACE "^-I" "")
set(grpc_definitions ${grpc_flags})
list(FILTER grpc_definitions INCLUDE REGEX "^-D")
list(FILTER grpc_flags EXCLUDE REGEX "^-[ID]")
add_library(castello_grpc INTERFACE)
target_compile_options(castello_grpc INTERFACE ${grpc_definitions} -DGRPC_USE_PROTO_LITE)
target_include_directories(castello_grpc SYSTEM INTERFACE ${grpc_folders})
target_link_libraries(castello_grpc INTERFACE ${grpc_flags})
qt_standard_project_setup(REQUIRES 6.8)
# Targets with Q_OBJECT classes ask for moc with the option MOC. For the others it would only add an empty unit.
set(CMAKE_AUTOMOC OFF)
set(CMAKE_AUTOUIC OFF)
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    # CMake passes these folders to moc, which would spend most of its time in the standard library's headers.
    list(FILTER CMAKE_CXX_IMPLICIT_INCLUDE_DIRECTORIES EXCLUDE REGEX "/c\\+\\+(/|$)")
    # GCC collects its garbage from 128 MiB on, which most units here exceed. This is 768 MiB.
    add_compile_options($<$<COMPILE_LANGUAGE:CXX>:--param=ggc-min-heapsize=786432>)
endif()
if(WIN32)
    enable_language(RC)
    # A folder's unit has more sections than a plain object file can hold.
    add_compile_options($<$<COMPILE_LANGUAGE:CXX>:-Wa,-mbig-obj>)
    # The parsers' limits on nesting assume the 8 MiB stack of Linux.
    add_link_options(-Wl,--stack,8388608)
elseif(LINUX)
    # Ten times as fast as the usual linker.
    check_linker_flag(CXX "-fuse-ld=mold" CASTELLO_HAS_MOLD)
    # Every start reads the relocations, and this form of them is much smaller.
    set(CMAKE_REQUIRED_LINK_OPTIONS -Wl,--fatal-warnings)
    check_linker_flag(CXX "-Wl,-z,pack-relative-relocs" CASTELLO_HAS_RELR)
    unset(CMAKE_REQUIRED_LINK_OPTIONS)
endif()
if(CASTELLO_HAS_MOLD)
    add_link_options(-fuse-ld=mold)
endif()
if(CASTELLO_HAS_RELR)
    add_link_options(-Wl,-z,pack-relative-relocs)
endif()
enable_testing()

# What every target of ours is compiled with; linked privately.
add_library(castello_settings INTERFACE)
target_compile_options(castello_settings INTERFACE
    -Wall -Wextra -Wpedantic -Wshadow -Wnon-virtual-dtor -Woverloaded-virtual -Wimplicit-fallthrough
    $<$<BOOL:${CASTELLO_WERROR}>:-Werror>
    -ffile-prefix-map=${CMAKE_SOURCE_DIR}/=
    # In a unity build GCC takes each source for a header, and warns of the types that are its own.
    $<$<CXX_COMPILER_ID:GNU>:-fcoroutines -fpch-preprocess -Wno-subobject-linkage>)
target_compile_definitions(castello_settings INTERFACE
    QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII QT_NO_KEYWORDS QT_NO_URL_CAST_FROM_STRING
    QT_NO_NARROWING_CONVERSIONS_IN_CONNECT QT_DISABLE_DEPRECATED_UP_TO=0x060800
    $<$<PLATFORM_ID:Windows>:NOMINMAX WIN32_LEAN_AND_MEAN NOGDI>
    # A static yaml-cpp adds a definition to the model, and the precompiled headers need it everywhere.
    $<TARGET_PROPERTY:yaml-cpp::yaml-cpp,INTERFACE_COMPILE_DEFINITIONS>
    CASTELLO_VERSION="${PROJECT_VERSION}")
target_include_directories(castello_settings INTERFACE ${CMAKE_SOURCE_DIR})

# An executable of ours: castello_add_executable(NAME [MOC] SOURCES..).
function(castello_add_executable name)
    cmake_parse_arguments(ARG "MOC" "" "" ${ARGN})
    qt_add_executable(${name} ${ARG_UNPARSED_ARGUMENTS})
    target_link_libraries(${name} PRIVATE castello_settings)
    target_compile_options(${name} PRIVATE ${CMAKE_CXX_COMPILE_OPTIONS_PIC}) # must match the precompiled headers
    set_target_properties(${name} PROPERTIES AUTOMOC ${ARG_MOC})
    castello_use_precompiled(${name})
endfunction()

# A static library of ours: castello_add_library(NAME [MOC]); sources follow by target_sources.
function(castello_add_library name)
    cmake_parse_arguments(ARG "MOC" "" "" ${ARGN})
    add_library(${name} STATIC)
    target_link_libraries(${name} PRIVATE castello_settings)
    set_target_properties(${name} PROPERTIES POSITION_INDEPENDENT_CODE ON AUTOMOC ${ARG_MOC})
    castello_use_precompiled(${name})
    if(CASTELLO_UNITY)
        cmake_language(EVAL CODE "cmake_language(DEFER CALL castello_unite_folders ${name})")
    endif()
endfunction()

# Each unit instantiates the same templates anew, so a folder is one unit: docs/decisions/0016-a-folder-is-one-unit.md.
function(castello_unite_folders name)
    # These folders share one unit with their subfolders, which are too small to pay for the headers that they include.
    set(trees "app/panels|app/run|backends/lab/guests|backends/opening|model/import|model/providers|qml/canvas|qml/diagram")
    set_target_properties(${name} PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
    get_target_property(sources ${name} SOURCES)
    list(FILTER sources INCLUDE REGEX "\\.cpp$")
    foreach(source IN LISTS sources)
        cmake_path(ABSOLUTE_PATH source)
        cmake_path(IS_PREFIX CMAKE_BINARY_DIR ${source} is_generated)
        if(source MATCHES "_qml\\.cpp$")
            set_source_files_properties(${source} PROPERTIES UNITY_GROUP compiled_qml SKIP_UNITY_BUILD_INCLUSION OFF)
        elseif(NOT is_generated)
            cmake_path(GET source PARENT_PATH folder)
            cmake_path(RELATIVE_PATH folder BASE_DIRECTORY ${CMAKE_SOURCE_DIR})
            string(REGEX REPLACE "^(${trees})/.*" "\\1" folder ${folder})
            string(MAKE_C_IDENTIFIER ${folder} group)
            set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${group})
        endif()
    endforeach()
endfunction()

# Two thirds of the time of compiling a file went into the same headers of Qt and the standard library. They are
# compiled once, with castello_model. A file includes what it uses all the same: the preset clang does without this.
function(castello_use_precompiled name)
    if(name STREQUAL castello_model)
        target_precompile_headers(${name} PRIVATE ${CMAKE_SOURCE_DIR}/model/base/precompiled.h)
    else()
        target_precompile_headers(${name} REUSE_FROM castello_model)
    endif()
endfunction()

add_subdirectory(model)
add_subdirectory(backends)
add_subdirectory(qml)
add_subdirectory(app)
if(BUILD_TESTING)
    add_subdirectory(tests)
endif()

# English is a translation too: its plural forms. Refreshed by hand, checked by ./dev check.
qt_add_translations(castello_app
    TS_FILES translations/castello_en.ts translations/castello_it.ts
    SOURCES # found by lupdate over the folders, see ./dev
    RESOURCE_PREFIX /i18n)
