# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
#
# The server side of the Talos API. Generated code is not held to our warnings.
find_program(grpc_cpp_plugin grpc_cpp_plugin REQUIRED)
set(proto_folder ${CMAKE_SOURCE_DIR}/backends/talos/proto)
set(generated ${CMAKE_CURRENT_BINARY_DIR}/generated)
add_library(castello_lab_talos_proto STATIC)
foreach(name machine state storage)
    add_custom_command(OUTPUT ${generated}/${name}.grpc.pb.cc ${generated}/${name}.grpc.pb.h
        COMMAND ${CMAKE_COMMAND} -E make_directory ${generated}
        COMMAND protoc -I ${proto_folder} --grpc_out=${generated}
            --plugin=protoc-gen-grpc=${grpc_cpp_plugin} ${name}.proto
        DEPENDS ${proto_folder}/${name}.proto
        VERBATIM)
    target_sources(castello_lab_talos_proto PRIVATE ${generated}/${name}.grpc.pb.cc)
endforeach()
set_target_properties(castello_lab_talos_proto PROPERTIES POSITION_INDEPENDENT_CODE ON UNITY_BUILD ${CASTELLO_UNITY})
target_include_directories(castello_lab_talos_proto SYSTEM PUBLIC ${generated})
target_link_libraries(castello_lab_talos_proto PUBLIC castello_talos_proto)

castello_add_library(castello_lab_guests_face)
target_sources(castello_lab_guests_face PRIVATE
    callqueue.cpp
    clientroles.cpp
    guestface.cpp
    ingressserver.cpp
    kubeconfigarchive.cpp
    kubeletapi.cpp
    kubernetesapi.cpp
    kubernetesdiscovery.cpp
    kubernetesobjects.cpp
    kubernetesserver.cpp
    kubernetestable.cpp
    kuberneteswatch.cpp
    machineservice.cpp
    machinestreams.cpp
    objectsapi.cpp
    podstreams.cpp
    servercertificate.cpp
    stateservice.cpp
    storageservice.cpp
    talosaccess.cpp
    talosserver.cpp
    upgradeservices.cpp)
target_link_libraries(castello_lab_guests_face
    PUBLIC castello_lab_guests
    PRIVATE castello_archive castello_lab_http castello_lab_talos_proto castello_secrets OpenSSL::Crypto)
