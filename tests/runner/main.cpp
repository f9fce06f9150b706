// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// The entry point of every test program: `tests_model tst_yamlreader [Qt Test's arguments]`.
// Each test file is enclosed in a namespace of its name, so its QTEST_MAIN defines NAME::main.
// CMake lists the names in testclasses.inc.
#include <cstdio>
#include <string_view>

#define CASTELLO_TEST_CLASS(name)                                                                  \
    namespace name {                                                                               \
    int main(int argc, char **argv);                                                               \
    }
#include "testclasses.inc"
#undef CASTELLO_TEST_CLASS

int main(int argc, char **argv)
{
    const struct
    {
        const char *name;
        int (*run)(int argc, char **argv);
    } classes[] {
#define CASTELLO_TEST_CLASS(name) {#name, name::main},
#include "testclasses.inc"
#undef CASTELLO_TEST_CLASS
    };
    for (const auto &[name, run] : classes) {
        if (argc > 1 && std::string_view(argv[1]) == name) {
            return run(argc - 1, argv + 1);
        }
    }
    std::fprintf(stderr, "Usage: %s CLASS [ARGUMENTS]\nThe classes are:\n", argv[0]);
    for (const auto &known : classes) {
        std::fprintf(stderr, "  %s\n", known.name);
    }
    return 2;
}
