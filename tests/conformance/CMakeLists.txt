# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
# Other people's programs against the running lab. Each says why it is skipped where it cannot run.
castello_add_test_program(tests_conformance FULL)
set(options PROPERTIES LABELS conformance TIMEOUT 3600)

castello_add_test(age/tst_keytypes LINK castello_secrets ${options})
castello_add_test(age/tst_realage LINK castello_secrets ${options})
castello_add_test(kubernetes/tst_realvolumes LINK castello_engine ${options})
castello_add_test(kubernetes/tst_realwatch LINK castello_kubernetes castello_secrets ${options})
castello_add_test(moto/tst_moto LINK castello_secrets castello_test_awslife ${options})
castello_add_test(moto/tst_motolife LINK castello_test_castlestage ${options})
castello_add_test(realflux/tst_realflux LINK castello_engine ${options})
castello_add_test(sops/tst_realsops LINK castello_secrets rapidcheck ${options})
castello_add_test(talos/tst_realtalos LINK castello_secrets castello_test_schema ${options})
castello_add_test(tofu/tst_realtofu LINK castello_engine ${options})

castello_add_executable(castello-fluxstatus realflux/castello-fluxstatus.cpp)
target_link_libraries(castello-fluxstatus PRIVATE castello_engine)
castello_add_python_test(blog/tst_realblog FULL ${options})
castello_add_python_test(realflux/tst_realcharts FULL DEPENDS castello-fluxstatus ${options})
castello_add_python_test(realflux/tst_realremoval FULL DEPENDS castello-fluxstatus ${options})
castello_add_python_test(talos/tst_talosctl FULL ${options})
castello_add_python_test(tofu/tst_tofulife FULL ${options})
castello_add_python_test(tofu/tst_tofulocals FULL ${options})
castello_add_python_test(tofu/tst_tofuvms FULL ${options})

castello_add_test_command(tst_fluxtypes FULL ${options}
    COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/fluxtypes/readmanifests.py ${CMAKE_SOURCE_DIR}/tests/data/generate)
foreach(client goproxmox proxmoxer)
    castello_add_test_command(tst_${client} FULL DEPENDS castello-lab ${options}
        COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/${client}/lifecycle.py $<TARGET_FILE:castello-lab>)
endforeach()
