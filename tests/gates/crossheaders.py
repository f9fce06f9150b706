# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""The compilers and headers with which crosssyntax.py reads the sources as Windows and macOS do."""

import importlib.util
import re
import shutil
from pathlib import Path

# Debian's headers of these libraries are the same for all platforms, apart from Qt's list of features.
LIBRARIES = ("absl", "git2*", "google", "grpc*", "jsoncons*", "openssl", "qt6keychain", "rapidcheck*", "yaml*", "zconf.h", "zlib.h")
LINUX_FEATURES = "egl|glib|opengl|reduce_relocations|vulkan|wayland|xcb"
# Zig passes these settings of libc++ on the command line. A normal installation has them in __config_site.
LIBCPP = (
    "ABI_NAMESPACE=__1", "ABI_VERSION=1", "HARDENING_MODE=_LIBCPP_HARDENING_MODE_NONE", "PSTL_BACKEND_SERIAL", "HAS_FILESYSTEM",
    "HAS_LOCALIZATION", "HAS_MONOTONIC_CLOCK", "HAS_RANDOM_DEVICE", "HAS_TERMINAL", "HAS_THREADS", "HAS_UNICODE", "HAS_WIDE_CHARACTERS",
)
# Debian's Qt lacks this header. Qt's other headers need it only for the names of these Windows types.
WINDOWS_HANDLES = ("HBITMAP", "HDC", "HICON", "HMONITOR", "HRGN", "HWND")


def library_flags(folder: Path) -> list[str]:
    """Fills the folder with links to the libraries' headers, so that those of glibc stay out of reach."""
    shutil.rmtree(folder, ignore_errors=True)
    flags = []
    system = Path("/usr/include")
    qt = next(system.glob("*/qt6"))
    for source, links in ((system, folder / "common"), (qt.parent, folder / "architecture")):
        links.mkdir(parents=True)
        flags += ["-isystem", str(links)]
        for pattern in LIBRARIES:
            for path in source.glob(pattern):
                (links / path.name).symlink_to(path)
    for name in ("QtCore/qconfig.h", "QtCore/qtcore-config.h", "QtGui/qtgui-config.h"):
        copy = folder / "common" / name
        copy.parent.mkdir(exist_ok=True)
        text = re.sub(rf"(QT_FEATURE_({LINUX_FEATURES})) 1", r"\1 -1", (qt / name).read_text())
        copy.write_text(re.sub(r"#define QT_(VISIBILITY_AVAILABLE|REDUCE_RELOCATIONS).*", "", text) + "\n#define QT_NO_OPENGL\n")
    handles = "".join(f"using {name} = struct {name}__ *;\n" for name in WINDOWS_HANDLES)
    (folder / "common/QtGui/qwindowdefs_win.h").write_text(handles)
    return flags


def windows_compiler() -> list[str]:
    return ["x86_64-w64-mingw32ucrt-g++", "-DUNICODE", "-D_UNICODE", "-DNOMINMAX", "-DWIN32_LEAN_AND_MEAN", "-DNOGDI",
            "-Wno-subobject-linkage", "--param=ggc-min-heapsize=786432"]


def macos_compiler() -> list[str]:
    package = importlib.util.find_spec("ziglang")
    if package is None or package.origin is None:
        raise SystemExit("The Python package ziglang is missing. Run ./dev check, which installs it.")
    zig = Path(package.origin).parent
    folders = ("libcxx/include", "libcxxabi/include", "include", "libc/include/any-darwin-any")
    return [str(zig / "zig"), "clang", "-target", "arm64-apple-macos14", "-nostdinc", "-fpch-instantiate-templates",
            *(f"-D_LIBCPP_{setting}" for setting in LIBCPP), *(f"-isystem{zig}/lib/{folder}" for folder in folders)]
