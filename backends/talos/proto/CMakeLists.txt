# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
#
# The messages of the Talos API, for the client and the lab. Generated code is not held to our warnings.
# The lite runtime has no reflection, whose tables every start would load.
set(generated ${CMAKE_CURRENT_BINARY_DIR}/generated)
add_library(castello_talos_proto STATIC)
foreach(name common machine state storage)
    add_custom_command(OUTPUT ${generated}/${name}.pb.cc ${generated}/${name}.pb.h
        COMMAND ${CMAKE_COMMAND} -E make_directory ${generated}
        COMMAND protoc -I ${CMAKE_CURRENT_SOURCE_DIR} --cpp_out=lite:${generated} ${name}.proto
        DEPENDS ${name}.proto
        VERBATIM)
    target_sources(castello_talos_proto PRIVATE ${generated}/${name}.pb.cc)
endforeach()
set_target_properties(castello_talos_proto PROPERTIES POSITION_INDEPENDENT_CODE ON)
target_include_directories(castello_talos_proto SYSTEM PUBLIC ${generated})
target_link_libraries(castello_talos_proto PUBLIC castello_grpc)
