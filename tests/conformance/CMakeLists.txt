# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0

# Other people's programs against the running lab. Each says why it is skipped where it cannot run.
function(castello_add_stranger client)
    add_test(NAME tst_${client}
        COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/${client}/lifecycle.py $<TARGET_FILE:castello-lab>)
    set_tests_properties(tst_${client} PROPERTIES LABELS conformance SKIP_RETURN_CODE 77)
endfunction()

castello_add_test(age/tst_realage LINK castello_secrets)
castello_add_test(age/tst_keytypes LINK castello_secrets)
set_tests_properties(tst_realage tst_keytypes PROPERTIES LABELS conformance)

castello_add_test(moto/tst_moto LINK castello_secrets castello_test_awslife)
castello_add_test(moto/tst_motolife LINK castello_test_castlestage)
set_tests_properties(tst_moto tst_motolife PROPERTIES LABELS conformance TIMEOUT 3600)

castello_add_test(sops/tst_realsops LINK castello_secrets rapidcheck)
set_tests_properties(tst_realsops PROPERTIES LABELS conformance)

castello_add_test(realflux/tst_realflux LINK castello_engine)
set_tests_properties(tst_realflux PROPERTIES LABELS conformance)
add_executable(castello-fluxstatus realflux/castello-fluxstatus.cpp)
target_link_libraries(castello-fluxstatus PRIVATE castello_settings castello_engine)
foreach(name tst_realcharts tst_realremoval)
    add_test(NAME ${name} COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/realflux/${name}.py)
    set_tests_properties(${name} PROPERTIES LABELS conformance TIMEOUT 3600 SKIP_REGULAR_EXPRESSION "OK \\(skipped=" ENVIRONMENT
        "CASTELLO_SOURCE_DIR=${CMAKE_SOURCE_DIR};CASTELLO_BINARY_DIR=${CMAKE_BINARY_DIR};PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/acceptance")
endforeach()

castello_add_test(kubernetes/tst_realwatch LINK castello_kubernetes castello_secrets)
castello_add_test(kubernetes/tst_realvolumes LINK castello_engine)
set_tests_properties(tst_realwatch tst_realvolumes PROPERTIES LABELS conformance)

castello_add_test(talos/tst_realtalos LINK castello_secrets castello_test_schema)
set_tests_properties(tst_realtalos PROPERTIES LABELS conformance TIMEOUT 3600)
add_test(NAME tst_talosctl COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/talos/tst_talosctl.py)
set_tests_properties(tst_talosctl PROPERTIES LABELS conformance SKIP_RETURN_CODE 77 ENVIRONMENT
    "CASTELLO_SOURCE_DIR=${CMAKE_SOURCE_DIR};CASTELLO_BINARY_DIR=${CMAKE_BINARY_DIR};PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/acceptance")

castello_add_test(tofu/tst_realtofu LINK castello_engine)
set_tests_properties(tst_realtofu PROPERTIES LABELS conformance TIMEOUT 3600)
add_test(NAME tst_tofulife COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/tofu/tst_tofulife.py)
set_tests_properties(tst_tofulife PROPERTIES LABELS conformance TIMEOUT 3600 SKIP_RETURN_CODE 77 ENVIRONMENT
    "CASTELLO_SOURCE_DIR=${CMAKE_SOURCE_DIR};CASTELLO_BINARY_DIR=${CMAKE_BINARY_DIR};PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/acceptance")

add_test(NAME tst_fluxtypes
    COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/fluxtypes/readmanifests.py ${CMAKE_SOURCE_DIR}/tests/data/generate)
set_tests_properties(tst_fluxtypes PROPERTIES LABELS conformance SKIP_RETURN_CODE 77)

castello_add_stranger(proxmoxer)
castello_add_stranger(goproxmox)
