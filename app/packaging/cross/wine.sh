# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154,SC2164 # ./dev sources this file, sets the variables and stops at an error
#
# `./dev windows`: builds Castello for Windows on Linux, and runs it under Wine.
readonly windows_dir=$cache_dir/windows

# Runs outside of the reference system, which has no micromamba. Python runs the acceptance tests.
fetch_for_windows() {
    [ "$(where_to_build)" != in-place ] || [ "$os_id $os_version" = "debian 13" ] ||
        fail "./dev windows needs the Qt tools of Debian 13. Run it on Debian 12 or 13, or in a container of Debian 13"
    [ ! -e "$windows_dir/conda/.complete" ] || return 0
    rm -rf "$windows_dir/conda"
    micromamba create -y -q -p "$windows_dir/conda" --platform win-64 --no-pyc -c conda-forge \
        libssh2=1.11 openssl=3.5 pcre2=10 python=3.13 pyyaml=6 yaml=0.2 zlib=1.3 >&2 ||
        fail "OpenSSL and Python for Windows could not be fetched from conda-forge. Check that micromamba is installed"
    touch "$windows_dir/conda/.complete"
}

# Starts a Wine of this clone's own. Its user has a space and an accent in the name, which finds mistakes with paths.
start_wine() {
    export WINEPREFIX=$source_dir/build/wine WINEDEBUG=-all WINEDLLOVERRIDES='mscoree,mshtml,winemenubuilder.exe,winedbg.exe='
    export USER='Nicolò Rossi' LC_ALL=C.UTF-8 HOME=$WINEPREFIX/home
    mkdir -p "$HOME"
    exec 6>"$WINEPREFIX.lock"
    flock -n 6 || { say "Another ./dev is using Wine here; waiting for it"; flock 6; }
    trap 'wineserver --kill || true' EXIT # this also ends a lab
    wineserver --persistent 6>&-
    wineboot >"$WINEPREFIX.log" 2>&1 6>&- || fail "Wine did not start; see $WINEPREFIX.log"
}

# [test [..] | castello ARGUMENTS..]
windows_here() {
    case ${1:-} in '' | test | castello) ;; *) fail "unknown argument: $1; see ./dev help" ;; esac
    if [ -z "${DISPLAY:-}" ]; then
        exec xvfb-run -a -s "-screen 0 1920x1080x24 -noreset" "$source_dir/dev" --here windows "$@"
    fi
    local prefix=$windows_dir/prefix bin=$source_dir/build/windows/bin
    flock "$windows_dir/lock" "$source_dir/app/packaging/cross/libraries.sh" "$windows_dir" "$(apt_archive '^[a-z]+$')"
    export CASTELLO_WINDOWS_PREFIX=$prefix
    build_here windows castello
    start_wine
    case ${1:-} in
    test)
        WINEPATH="Z:$prefix/bin;Z:$bin" default_preset=windows test_here "${@:2}"
        ;;
    castello)
        cd "$CASTELLO_CWD"
        WINEPATH=Z:$prefix/bin wine "$bin/castello.exe" "${@:2}"
        ;;
    *)
        build_here dev castello # for the exchange of files with Linux
        say "Packaging into build/windows/packages"
        python3 -B app/packaging/windowspackage.py build/windows build/windows/packages --libraries "$prefix/bin" --qt "$prefix" \
            --system "$WINEPREFIX/drive_c/windows/system32"
        say "Installing and using the package under Wine"
        python3 -B tests/wine/tst_installer.py --verbose
        ;;
    esac
}
