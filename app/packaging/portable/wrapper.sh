#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
#
# Starts the program of this name with the archive's own loader and libraries. Not by LD_LIBRARY_PATH: a browser that
# Castello opens would inherit it.
self=$(readlink -f "$0")
top=${self%/*/*}
case $top in *[:\;]*)
    echo "castello: the loader cannot take a folder with : or ; in its path; move $top" >&2
    exit 1
    ;;
esac
# The host's plugins and graphics drivers were made for other libraries than ours.
unset QT_PLUGIN_PATH QT_QPA_PLATFORM_PLUGIN_PATH QML_IMPORT_PATH QML2_IMPORT_PATH QT_STYLE_OVERRIDE
export QT_QUICK_BACKEND=software QT_XCB_GL_INTEGRATION=none
[ -z "${XDG_CURRENT_DESKTOP:-}" ] || export QT_QPA_PLATFORMTHEME=xdgdesktopportal
[ -e "${FONTCONFIG_FILE:-/etc/fonts/fonts.conf}" ] || export FONTCONFIG_FILE="$top/lib/fonts/fonts.conf"
exec "$top/bin/castello-loader" --library-path "$top/lib" --argv0 "$self" "$top/libexec/${self##*/}" "$@"
