# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154 # ./dev sources this file and sets the variables
#
# `./dev test`: chooses the tests, builds and runs them, and lists what was skipped.

# [full] [PRESET] [NAME [ARGUMENTS..] | CTEST OPTIONS..]
test_here() {
    local preset=${default_preset:-dev} tier=default status=0
    while true; do
        case ${1:-} in
        dev | debug | asan | tsan | clang | coverage | release) preset=$1 ;;
        full) tier=full ;;
        tst_* | fuzz_*) tier=named; break ;;
        '' | -*) break ;;
        *) fail "'$1' is not a tier, a preset or the name of a test; see ./dev help" ;;
        esac
        shift
    done
    [ $tier = named ] || ! selects_tests "$@" || tier=selected
    case $tier in
    default) build_here "$preset" default_tier ;;
    named) build_here "$preset" "${1%.*}" ;;
    *) build_here "$preset" ;;
    esac
    rm -rf "build/$preset/Testing/results"
    case $tier in
    named) CASTELLO_TEST_ARGUMENTS=$(printf '%s\n' "${@:2}") run_ctest "$preset" --verbose -R "^${1%.*}\$" ;;
    selected) run_ctest "$preset" "$@" ;;
    *) run_ctest "$preset" -LE '^full$' "$@" ;;
    esac || status=1
    if [ $tier = full ]; then
        say "Running the rest of the full tier"
        run_ctest "$preset" -L '^full$' "$@" || status=1
    fi
    python3 -B tests/runner/summary.py "build/$preset" || status=1
    [ $status = 0 ] || fail "tests failed; see above"
}

# Succeeds if these CTest options select tests. A selection applies to both tiers.
selects_tests() {
    local option
    for option; do
        case $option in -R* | -L* | -I* | --tests-* | --label-* | --rerun-failed) return 0 ;; esac
    done
    return 1
}

# PRESET [CTEST OPTIONS..]. Repeats the failed checks at the end, because they are easily lost in the output.
run_ctest() {
    # One job more than there are processors, because some tests wait for timers.
    ctest --preset "$1" --parallel $((jobs + 1)) "${@:2}" && return
    say "What failed:"
    grep -ahE -A 3 '^(FAIL!|QFATAL|FAIL:|ERROR:)|^[A-Za-z.]*(Error|Exception): ' "build/$1/Testing/Temporary/LastTest.log" |
        grep -avE '^(--|PASS|Totals|\*+ |=+$|-+$)' | head -n 60 >&2 || true
    return 1
}
