# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
#
# The Talos API as QtGrpc client code, in a target of its own: generated code is not held to our
# warnings. The lab compiles the same files with protoc for its grpc++ server; the extra namespace
# (not on the wire) lets both stand in one program. They lie flat because Qt's macros put each
# file's own folder first on protoc's path.
set(services machine.proto state.proto) # qt_add_grpc generates nothing at all when a file has no service
set(options EXTRA_NAMESPACE talosapi OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/generated)
add_library(castello_talos_proto STATIC)
set_target_properties(castello_talos_proto PROPERTIES AUTOMOC ON)
target_compile_options(castello_talos_proto PRIVATE -g0)
qt_add_protobuf(castello_talos_proto PROTO_FILES common.proto ${services} ${options})
qt_add_grpc(castello_talos_proto CLIENT PROTO_FILES ${services} ${options})
target_include_directories(castello_talos_proto SYSTEM INTERFACE ${CMAKE_CURRENT_BINARY_DIR}/generated)
target_link_libraries(castello_talos_proto PUBLIC Qt6::Protobuf Qt6::Grpc)

# Qt compiles the type registrations in a second target, which instantiates the templates of every message again.
# In one unit with the messages they cost little, and the linker cannot drop them.
set(registration castello_talos_proto_protobuf_registration)
if(CASTELLO_UNITY AND TARGET ${registration})
    get_target_property(sources ${registration} SOURCES)
    target_sources(castello_talos_proto PRIVATE ${sources})
    set_target_properties(castello_talos_proto PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
    file(CONFIGURE OUTPUT empty.cpp CONTENT "\n")
    set_target_properties(${registration} PROPERTIES SOURCES ${CMAKE_CURRENT_BINARY_DIR}/empty.cpp)
endif()
