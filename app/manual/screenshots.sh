# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154,SC2164 # ./dev sources this file, sets the variables and stops at an error
#
# `./dev screenshots`: the manual's pictures, README's animation, and variants for checking in build/pictures.

# PROGRAM ARGUMENTS..: runs a program on a virtual screen, with a home and a lab of its own. It uses the font Inter if it is installed.
on_virtual_screen() {
    local home status=0
    home=$(mktemp -d)
    mkdir -p "$home/fontconfig"
    echo '<fontconfig><alias binding="strong"><family>sans-serif</family><prefer><family>Inter</family></prefer></alias></fontconfig>' \
        >"$home/fontconfig/fonts.conf"
    local -x XDG_CONFIG_HOME=$home CASTELLO_HOME=$home XDG_RUNTIME_DIR=$home QT_QPA_PLATFORM=xcb
    xvfb-run -a -s "-screen 0 2880x1800x24 -noreset" "build/dev/bin/$1" "${@:2}" || status=$?
    build/dev/bin/castello lab stop >/dev/null
    rm -rf "$home"
    [ $status = 0 ] || fail "$1 could not take the picture $2"
}

# FOLDER LANGUAGE SCHEME SIZE: the home lab example in every mode.
take_pictures() {
    mkdir -p "$1"
    LANGUAGE=$2 CASTELLO_EXAMPLE=homelab on_virtual_screen castello-pictures "$1/setup.png" "$4" "$3" 4 "save:$1/deploying.png" deployed \
        select:apps.blog "save:$1/blog.png" do:view.commandPalette type:backup "save:$1/search.png" close \
        tab:1 set:apps.blog.replicas=3 "save:$1/design.png" \
        set:versions.talos=v1.14.0 select:groups.worker.machines.worker-2 preview "save:$1/code.png" \
        do:mode.design do:run.deploy "save:$1/review.png" close do:edit.undo do:edit.undo logs "save:$1/logs.png" \
        drill:during "save:$1/operate.png" drilled drills "save:$1/drills.png" do:castle.setup
    say "$1"
}

take_other_pictures() {
    local -x LANGUAGE=en
    CASTELLO_EXAMPLE=homelab on_virtual_screen castello-pictures "$1/backups.png" 1920x1080 light 4 deployed \
        select:apps.blog tab:1 set:apps.blog.replicas=3 "save:$1/overview.png" do:edit.undo size:1440x900 \
        select:components.backups events do:cluster.backup
    CASTELLO_EXAMPLE=media on_virtual_screen castello-pictures "$1/import.png" 1440x900 light 0 \
        select:groups.gpu "save:$1/hardware.png" drop:tests/data/import/talhelper
    CASTELLO_EXAMPLE=hybrid on_virtual_screen castello-pictures "$1/aws.png" 1440x900 light 0 select:providers.cloud
}

record_animation() {
    local frames
    frames=$(mktemp -d)
    on_virtual_screen castello-animation "$frames"
    magick -delay 70 "$frames"/frame-*.png '(' +clone -set delay 300 ')' -loop 0 +dither +remap -layers optimize "$1"
    rm -rf "$frames"
}

screenshots_here() {
    build_here dev castello castello-pictures castello-animation
    cd "$source_dir"
    LC_ALL=C.UTF-8 LANGUAGE=en build/dev/bin/castello diagram resources/samples/homelab.castle.yaml --out docs/images/homelab.svg
    take_pictures docs/images en light 1440x900
    take_other_pictures docs/images
    record_animation docs/images/drawing.gif
    take_pictures build/pictures/dark en dark 1920x1080
    take_pictures build/pictures/italian it light 1366x768
    QT_SCALE_FACTOR=2 take_pictures build/pictures/large en light 1024x700
}
