# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154,SC2164 # ./dev sources this file, sets the variables and stops at an error
#
# `./dev check`: format, licences, spelling, linters, translations, layering, and the syntax for Windows and macOS.

# Those that Debian lacks, in the versions of tests/gates/requirements.txt.
install_python_tools() {
    local folder=$cache_dir/linters pins=tests/gates/requirements.txt
    cmp -s $pins "$folder/requirements.txt" ||
        { python3 -m venv --clear "$folder" && "$folder/bin/pip" install -q -r $pins && cp $pins "$folder"; }
}

cross_syntax() { "$cache_dir/linters/bin/python" -B tests/gates/crosssyntax.py --jobs "$jobs" --cache "$cache_dir/crosssyntax" "$@"; }

python_linters() {
    local folder=$cache_dir/linters
    git ls-files '*.py' | xargs "$folder/bin/ruff" check --no-cache &&
        git ls-files '*.py' ':!tests/conformance/*/*' | xargs "$folder/bin/mypy" --cache-dir build/mypy
}

lint_workflows() {
    local version=v1.7.7 # one that the reference system's Go can build
    [ -x "$cache_dir/actionlint-$version/actionlint" ] ||
        GOBIN=$cache_dir/actionlint-$version GOTOOLCHAIN=local go install "github.com/rhysd/actionlint/cmd/actionlint@$version" || return 1
    "$cache_dir/actionlint-$version/actionlint"
}

tidy() { cmake --preset clang >/dev/null && python3 -B tests/gates/tidy.py --jobs "$jobs" --cache "$cache_dir/tidy" "$@"; }

# Fails when a user-visible string is missing from, or unfinished in, a translation.
translations_here() {
    local copy
    copy=$(mktemp -d)
    cp translations/*.ts "$copy"
    /usr/lib/qt6/bin/lupdate -I . -silent -no-obsolete -locations none model backends qml app -ts "$copy"/*.ts || return 1
    for file in translations/*.ts; do
        diff -u "$file" "$copy/$(basename "$file")" || { echo "run: ./dev shell /usr/lib/qt6/bin/lupdate -I . -no-obsolete -locations none model backends qml app -ts translations/*.ts"; return 1; }
    done
    ! grep -n 'type="unfinished"' translations/castello_it.ts
}

# NAME COMMAND..: prints the command's output only if it fails, and then adds NAME to the file $failed_checks.
check_one() {
    local output
    if output=$("${@:2}" 2>&1); then say "ok: $1"; else
        say "FAILED: $1"$'\n'"$output"
        printf '%s; ' "$1" >>"$failed_checks"
    fi
}

check_sources() {
    # shellcheck disable=SC2016 # for that shell
    check_one "no file was emptied by accident" sh -c '! git ls-files | while read -r file; do [ -s "$file" ] || echo "$file is empty"; done | grep .'
    check_one "licences (reuse lint)" reuse lint -q
    check_one "spelling (codespell)" sh -c "git ls-files ':!LICENSE*' ':!translations/*_it.*' ':!tests/data' ':!tests/fuzz/corpus' ':!resources/castle.schema.json' ':!*/go.sum' | xargs codespell --ignore-words-list=stroy,rovider,countin,crate,nd,ser,hda,te,fo,inout,atleast,atmost,positionof,conditionsof,caf,nam,vas,chec,macchine,sectionin"
    check_one "format (clang-format)" sh -c "git ls-files '*.h' '*.cpp' | xargs clang-format --dry-run -Werror"
    check_one "shell scripts (shellcheck)" sh -c "git ls-files dev .ci/run '*.sh' '*.bash' | xargs shellcheck -x -e SC1091"
    check_one "Python (ruff, mypy)" python_linters
    check_one "the macOS bundle check finds Homebrew" python3 -B tests/packaging/tst_macbundle.py
    check_one "workflows (actionlint)" lint_workflows
    check_one "translations are complete" translations_here
    check_one "plain English (dialect.py)" python3 -B tests/gates/dialect.py
}

check_build() {
    build_here dev
    check_one "QML (qmllint)" cmake --build --preset dev --target all_qmllint
    check_one "layering and wording" ctest --preset dev -R "tst_(layering|providerwords|wording)$"
    check_one "C++ of the last day (clang-tidy)" tidy
    check_one "C++ for Windows and macOS (crosssyntax.py)" cross_syntax
}

# Every check runs, and all findings are shown. Those that need no build run beside the build, whose first steps use one core.
check_here() {
    cd "$source_dir"
    mkdir -p build
    failed_checks=$source_dir/build/failed-checks
    : >"$failed_checks"
    check_one "Python tools are installed" install_python_tools
    check_sources &
    trap wait EXIT
    check_build
    wait
    [ ! -s "$failed_checks" ] || fail "$(cat "$failed_checks")see above"
}
