# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test_program(tests_app)
add_dependencies(tests_app castello) # some tests run it, and start labs
add_subdirectory(widgets)
add_subdirectory(cli)
add_subdirectory(window)
add_subdirectory(panels)
add_subdirectory(run)
add_subdirectory(providers/proxmox)
