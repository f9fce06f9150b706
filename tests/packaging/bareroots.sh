#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
#
# bareroots.sh ARCHIVE [deb] [portable] [prefix]: each way to install, in a Debian root that has nothing else.
# Run by ./dev try-packages; pictures of the window go to build/pictures.
set -euo pipefail
cd "$(dirname "$0")/../.."
archive=$1
shift
[ $# != 0 ] || set -- deb portable prefix
mkdir -p build/pictures

for way in "$@"; do
    suite=trixie
    # shellcheck disable=SC2016 # $1 is the root, for mmdebstrap's shell
    case $way in
    deb) bring='cp build/packages/*.deb "$1/tmp"' ;;
    portable) bring='cp build/packages/*.tar.gz "$1/tmp"' suite=bookworm ;;
    prefix) bring='git clone -q --bare --no-local . "$1/tmp/castello.git"' ;;
    *) echo "no such way: $way" >&2; exit 1 ;;
    esac
    echo "==> $way in a bare $suite"
    mmdebstrap --variant=minbase --format=null --aptopt='APT::Install-Recommends "false"' \
        --customize-hook="$bring" --customize-hook='copy-in tests/packaging/inside.sh /tmp' \
        --customize-hook="chroot \"\$1\" env -i HOME=/root PATH=/usr/bin:/usr/sbin bash /tmp/inside.sh $way" \
        --customize-hook="download /home/anna/window.xwd build/pictures/$way.xwd" \
        "$suite" /dev/null "$archive" >"build/try-$way.log" 2>&1 || { tail -n 30 "build/try-$way.log"; exit 1; }
    grep '^ok: ' "build/try-$way.log"
done
