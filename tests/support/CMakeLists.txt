# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_library(castello_test_places)
target_sources(castello_test_places PRIVATE places.cpp platform.cpp)
target_compile_definitions(castello_test_places PRIVATE
    CASTELLO_SOURCE_DIR="${test_drive}${CMAKE_SOURCE_DIR}" CASTELLO_BINARY_DIR="${test_drive}${CMAKE_BINARY_DIR}")
target_link_libraries(castello_test_places PUBLIC Qt6::Core)

castello_add_library(castello_test_http MOC)
target_sources(castello_test_http PRIVATE scriptedserver.cpp)
target_link_libraries(castello_test_http PUBLIC castello_http castello_secrets)
castello_add_library(castello_test_schema)
target_sources(castello_test_schema PRIVATE schema.cpp)
target_link_libraries(castello_test_schema PUBLIC castello_model)
find_path(jsoncons_folder jsoncons/json.hpp) # not required: ./dev run does without
if(jsoncons_folder)
    target_include_directories(castello_test_schema SYSTEM PRIVATE ${jsoncons_folder})
endif()

castello_add_library(castello_test_grpc)
target_sources(castello_test_grpc PRIVATE scriptedgrpc.cpp)
target_link_libraries(castello_test_grpc PUBLIC castello_http castello_secrets castello_grpc)
