#!/usr/bin/env bash
# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
#
# inside.sh WAY: in a root of bareroots.sh, installs Castello and has an ordinary user use it.
set -euo pipefail
export DEBIAN_FRONTEND=noninteractive LANG=C.UTF-8

as_anna() { runuser -u anna -- env -C /home/anna PATH=/usr/local/bin:/usr/bin "$@"; }

use() {
    useradd --create-home anna
    trap 'as_anna castello lab stop' EXIT
    # Before Xvfb brings libraries and fonts that we might have forgotten.
    as_anna castello rehearse | tee /tmp/rehearsal
    as_anna castello --self-test
    [ "$(grep -cE '^ *(controlplane|worker)-[123] .* Ready' /tmp/rehearsal)" = 6 ]
    echo "ok: six machines are Ready, the self-test passes"
    apt-get -qq install -y xauth xdotool xvfb
    as_anna xvfb-run -a -s '-screen 0 1440x900x24 -noreset -fbdir /home/anna' bash "$0" window
    echo "ok: the window opens with the sample"
    as_anna castello lab stop
    trap - EXIT
}

case $1 in
window)
    castello &
    trap 'kill $!' EXIT
    timeout 120 xdotool search --sync --onlyvisible --name 'homelab.*Castello'
    castello rehearse # the window and the command line side by side
    kill -0 $!
    cp Xvfb_screen0 window.xwd
    ;;
deb)
    apt-get -qq install -y /tmp/castello_*.deb
    use
    apt-get -qq remove -y castello
    rm /tmp/castello_*.deb
    left=$(find / -xdev -iname '*castello*' ! -user anna)
    [ -z "$left" ] || { echo "left behind: $left"; exit 1; }
    echo "ok: removed, only the user's files are left"
    ;;
portable)
    mkdir '/opt/a folder'
    tar -xf /tmp/castello-*.tar.gz -C '/opt/a folder'
    ln -s '/opt/a folder'/castello-*/bin/castello /usr/local/bin
    use
    ;;
prefix)
    apt-get -qq install -y git
    git clone -q file:///tmp/castello.git /tmp/clone
    /tmp/clone/dev install /opt/first
    echo "ok: built and installed: $(sha256sum </tmp/clone/build/package/bin/castello)"
    rm -rf /tmp/clone /tmp/castello.git
    mv /opt/first /opt/moved
    ln -s /opt/moved/bin/castello /usr/local/bin
    use
    ;;
esac
