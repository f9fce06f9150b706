# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
# castello_add_fuzzer(fuzz_thing LIBRARY castello_http INPUTS 1000000 SOURCES backends/http/parser.cpp SEEDS resources/samples)
# declares the target fuzz_thing.cpp. With clang (`cmake --preset clang`) libFuzzer drives it, and SOURCES, which are
# under test, are compiled again, instrumented. Else LIBRARY has them, and everyday.cpp drives it as a test: with so many
# INPUTS, the same ones everywhere, which take some 20 seconds. SEEDS, relative to the source tree, are inputs to begin
# with, beside those in corpus/fuzz_thing.
function(castello_add_fuzzer name)
    cmake_parse_arguments(ARG "" "LIBRARY;INPUTS" "SOURCES;LINK;SEEDS" ${ARGN})
    list(TRANSFORM ARG_SOURCES PREPEND ${CMAKE_SOURCE_DIR}/)
    foreach(source IN LISTS ARG_SOURCES) # in every preset, so that a moved file is missed at once
        if(NOT EXISTS ${source})
            message(SEND_ERROR "${name} names ${source}, which is not there")
        endif()
    endforeach()
    list(TRANSFORM ARG_SEEDS PREPEND ${CMAKE_SOURCE_DIR}/)
    if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${name})
        list(APPEND ARG_SEEDS ${CMAKE_CURRENT_SOURCE_DIR}/corpus/${name})
    endif()
    if(CASTELLO_FUZZ)
        add_executable(${name} ${name}.cpp ${ARG_SOURCES})
        target_link_libraries(${name} PRIVATE castello_settings castello_model ${ARG_LINK})
        target_compile_options(${name} PRIVATE -fsanitize=fuzzer,address,undefined -fno-sanitize-recover=all -O1)
        target_link_options(${name} PRIVATE -fsanitize=fuzzer,address,undefined)
        set_property(GLOBAL APPEND PROPERTY castello_fuzzers ${name})
        string(JOIN "\n" seeds ${ARG_SEEDS})
        file(GENERATE OUTPUT ${CMAKE_BINARY_DIR}/bin/${name}.seeds CONTENT "${seeds}\n")
    else()
        target_sources(tests_fuzz PRIVATE ${name}.cpp)
        set_source_files_properties(${name}.cpp PROPERTIES COMPILE_DEFINITIONS LLVMFuzzerTestOneInput=${name}_input)
        target_link_libraries(tests_fuzz PRIVATE ${ARG_LIBRARY})
        set_property(TARGET tests_fuzz APPEND PROPERTY CASTELLO_CLASSES "CASTELLO_TEST_CLASS(${name})")
        castello_add_test_command(${name} FULL DEPENDS tests_fuzz PROPERTIES LABELS fuzz
            COMMAND ${CMAKE_CROSSCOMPILING_EMULATOR} $<TARGET_FILE:tests_fuzz> ${name} ${ARG_INPUTS} 1 ${ARG_SEEDS})
    endif()
endfunction()

if(NOT CASTELLO_FUZZ)
    castello_add_test_program(tests_fuzz FULL)
    target_sources(tests_fuzz PRIVATE everyday.cpp)
endif()

castello_add_fuzzer(fuzz_httpresponse LIBRARY castello_http INPUTS 1000000
    SOURCES backends/http/httpmessage.cpp backends/http/httpresponseparser.cpp)
castello_add_fuzzer(fuzz_websocket LIBRARY castello_http INPUTS 200000 SOURCES backends/http/websocketframes.cpp)
set(aws backends/providers/aws/api)
castello_add_fuzzer(fuzz_awsanswer LIBRARY castello_aws_api INPUTS 100000
    SOURCES ${aws}/answer.cpp ${aws}/refusals.cpp ${aws}/services.cpp ${aws}/xmlelement.cpp backends/http/httpmessage.cpp
    LINK QCoro6::Core)
castello_add_fuzzer(fuzz_awsprofiles LIBRARY castello_aws_api INPUTS 300000 SOURCES ${aws}/accesskeys.cpp ${aws}/profiles.cpp)
castello_add_fuzzer(fuzz_configdifference LIBRARY castello_talos INPUTS 3000000
    SOURCES backends/talos/configdifference.cpp)
castello_add_fuzzer(fuzz_archivedfile LIBRARY castello_talos INPUTS 300000
    SOURCES backends/talos/archivedfile.cpp
    LINK ZLIB::ZLIB)
castello_add_fuzzer(fuzz_castledocument LIBRARY castello_model INPUTS 3000
    SOURCES model/document/documentedit.cpp model/document/editplaces.cpp model/document/textranges.cpp
        model/castle/castlereader.cpp model/castle/cursor.cpp
    LINK PkgConfig::LibYaml
    SEEDS resources/samples tests/data/styles)
castello_add_fuzzer(fuzz_yamlreader LIBRARY castello_model INPUTS 25000
    SOURCES model/yaml/yamlreader.cpp model/yaml/sourcetext.cpp model/yaml/yamlschema.cpp model/yaml/libyamlevents.cpp
    LINK yaml-cpp::yaml-cpp PkgConfig::LibYaml
    SEEDS resources/samples tests/data/styles)
set(age age.cpp agearmor.cpp ageformat.cpp agekeys.cpp agestream.cpp bech32.cpp)
list(TRANSFORM age PREPEND backends/secrets/age/)
list(APPEND age backends/secrets/primitives.cpp)
castello_add_fuzzer(fuzz_age LIBRARY castello_secrets INPUTS 1000000
    SOURCES ${age}
    LINK OpenSSL::Crypto)
castello_add_fuzzer(fuzz_sops LIBRARY castello_secrets INPUTS 60000
    SOURCES ${age} backends/secrets/sops/sops.cpp backends/secrets/sops/sopsformat.cpp backends/secrets/sops/sopsmetadata.cpp
        backends/secrets/sops/sopsscalar.cpp backends/secrets/sops/sopstree.cpp
    LINK OpenSSL::Crypto)
castello_add_fuzzer(fuzz_faultreader LIBRARY castello_lab_core INPUTS 700000
    SOURCES backends/lab/core/faults/faultreader.cpp)
castello_add_fuzzer(fuzz_multipart LIBRARY castello_lab_core INPUTS 280000
    SOURCES backends/lab/core/pve/multipart.cpp)
castello_add_fuzzer(fuzz_talospatch LIBRARY castello_model INPUTS 45000
    SOURCES model/generate/talos/talospatch.cpp
    SEEDS resources/samples)
file(GLOB_RECURSE importers RELATIVE ${CMAKE_SOURCE_DIR} ${CMAKE_SOURCE_DIR}/model/import/*.cpp)
foreach(reader importcastle importterraform importstate importtopf)
    castello_add_fuzzer(fuzz_${reader} LIBRARY castello_model INPUTS 8000 SOURCES ${importers})
endforeach()
castello_add_fuzzer(fuzz_fluxdoctor LIBRARY castello_model INPUTS 5000
    SOURCES model/doctor/fluxchecks.cpp model/doctor/fluxdoctor.cpp model/doctor/fluxneeds.cpp model/doctor/fluxorder.cpp
        model/doctor/fluxunits.cpp model/generate/flux/manifestfolder.cpp)
castello_add_fuzzer(fuzz_health LIBRARY castello_model INPUTS 20000
    SOURCES model/health/assess.cpp model/health/backuphealth.cpp model/health/castleevent.cpp model/health/fluxhealth.cpp model/health/healthitem.cpp
        model/health/healthreport.cpp model/health/loglines.cpp model/health/machinehealth.cpp model/health/observedcastle.cpp
        model/health/storagehealth.cpp model/health/upkeep.cpp model/health/usage.cpp model/health/workloadhealth.cpp model/health/workloads.cpp)
castello_add_fuzzer(fuzz_deployment LIBRARY castello_model INPUTS 10000 SOURCES model/providers/clouddeployment.cpp)
castello_add_fuzzer(fuzz_volumelist LIBRARY castello_model INPUTS 10000 SOURCES model/volumes/volumelist.cpp)
castello_add_fuzzer(fuzz_clipboard LIBRARY castello_model INPUTS 2000 SOURCES model/document/clipboard.cpp SEEDS resources/samples)
castello_add_fuzzer(fuzz_yamlblock LIBRARY castello_model INPUTS 3000 SOURCES model/document/yamlblock.cpp)
castello_add_fuzzer(fuzz_cronline LIBRARY castello_model INPUTS 100000 SOURCES model/volumes/cronline.cpp)
castello_add_fuzzer(fuzz_manifestmerge LIBRARY castello_model INPUTS 5000
    SOURCES model/generate/flux/manifestmerge.cpp model/yaml/yamlcomments.cpp)
castello_add_fuzzer(fuzz_knownhosts LIBRARY castello_git INPUTS 1000000
    SOURCES backends/git/knownhosts.cpp)
castello_add_fuzzer(fuzz_gitconfig LIBRARY castello_git INPUTS 20000
    SOURCES backends/git/giterror.cpp backends/git/gitlogin.cpp backends/git/gitobjects.cpp backends/git/gitwire.cpp
        backends/git/knownhosts.cpp backends/git/worktree.cpp
    LINK castello_async castello_log PkgConfig::LibGit2)

if(CASTELLO_FUZZ)
    get_property(fuzzers GLOBAL PROPERTY castello_fuzzers)
    add_custom_target(fuzzers DEPENDS ${fuzzers})
endif()
