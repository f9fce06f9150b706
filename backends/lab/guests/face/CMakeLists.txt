# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
#
# The Talos API for grpc++, from the same files as the client's. Generated code is not held to our
# warnings; why its packages are renamed says talosproto.h.
find_program(grpc_cpp_plugin grpc_cpp_plugin REQUIRED)
set(proto_folder ${CMAKE_SOURCE_DIR}/backends/talos/proto)
set(generated ${CMAKE_CURRENT_BINARY_DIR}/generated)
set(generated_sources)
foreach(name common machine state storage)
    set(outputs ${generated}/${name}.pb.cc ${generated}/${name}.grpc.pb.cc
        ${generated}/${name}.pb.h ${generated}/${name}.grpc.pb.h)
    add_custom_command(OUTPUT ${outputs}
        COMMAND ${CMAKE_COMMAND} -E make_directory ${generated}
        COMMAND protoc -I ${proto_folder} --cpp_out=${generated} --grpc_out=${generated}
            --plugin=protoc-gen-grpc=${grpc_cpp_plugin} ${proto_folder}/${name}.proto
        DEPENDS ${proto_folder}/${name}.proto
        VERBATIM)
    # The services share a unit. The messages cannot, because protoc gives their tables the same names in each file.
    set_source_files_properties(${generated}/${name}.grpc.pb.cc PROPERTIES UNITY_GROUP services)
    list(APPEND generated_sources ${outputs})
endforeach()
add_library(castello_lab_talos_proto STATIC ${generated_sources})
set_target_properties(castello_lab_talos_proto PROPERTIES POSITION_INDEPENDENT_CODE ON UNITY_BUILD ${CASTELLO_UNITY} UNITY_BUILD_MODE GROUP)
target_compile_definitions(castello_lab_talos_proto PRIVATE
    common=castello_lab_common cosi=castello_lab_cosi machine=castello_lab_machine)
target_include_directories(castello_lab_talos_proto SYSTEM PUBLIC ${generated})
target_link_libraries(castello_lab_talos_proto PUBLIC castello_grpc_server)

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
