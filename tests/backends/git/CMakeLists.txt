# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_gitupdate LINK castello_git)
castello_add_test(tst_gitserver LINK castello_git castello_secrets Qt6::Network)
castello_add_test(tst_giterrors LINK castello_git PkgConfig::LibGit2)
castello_add_test(tst_knownhosts LINK castello_git)
castello_add_test(tst_worktree LINK castello_git)
