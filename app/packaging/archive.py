# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""The archive that needs nothing of its Linux but the kernel and /bin/sh: it has its own Qt, glibc and loader."""

import platform
import shutil
from pathlib import Path

from debian import Package, libraries_of, output, packages_with
from release import Release

PORTABLE = Path(__file__).parent / "portable"
SYSTEM = Path(f"/usr/lib/{platform.machine()}-linux-gnu")

# Loaded at run time. None for OpenGL: its drivers belong to the host, and may need a newer glibc than ours.
LOADED = ["libsecret-1.so.0", "libssl.so.3",
          "qt6/plugins/iconengines/libqsvgicon.so", "qt6/plugins/imageformats/libqsvg.so",
          "qt6/plugins/platforminputcontexts/libcompose*", "qt6/plugins/platforminputcontexts/libibus*",
          "qt6/plugins/platforms/libqoffscreen.so", "qt6/plugins/platforms/libqwayland-generic.so",
          "qt6/plugins/platforms/libqxcb.so", "qt6/plugins/platformthemes/libqxdgdesktopportal.so",
          "qt6/plugins/tls/libqopensslbackend.so", "qt6/plugins/wayland-decoration-client/*.so",
          "qt6/plugins/wayland-shell-integration/libxdg-shell.so",
          *(f"qt6/qml/{module}/{name}" for module in ("QtQml", "QtQml/Models", "QtQml/WorkerScript", "QtQuick")
            for name in ("qmldir", "*.so"))]
FONTS = ["DejaVuSans.ttf", "DejaVuSans-Bold.ttf", "DejaVuSansMono.ttf"]


def system_files(pattern: str) -> list[Path]:
    if found := sorted(SYSTEM.glob(pattern)):
        return found
    raise SystemExit(f"package: {SYSTEM / pattern} is not installed")


def borrowed_for(programs: list[Path]) -> dict[str, Path]:
    """The files of this system that come along, by their place in the archive."""
    loaded = [file for pattern in LOADED for file in system_files(pattern)]
    libraries = libraries_of(programs + [file for file in loaded if ".so" in file.suffixes])
    return {
        # Qt takes the loader for the program, and looks beside it for qt.conf and castello-lab.
        "bin/castello-loader": system_files("ld-linux-*")[0],
        **{f"lib/{file.name}": file for file in libraries},
        **{f"lib/{file.relative_to(SYSTEM)}": file for file in loaded},
        **{f"lib/fonts/{name}": Path("/usr/share/fonts/truetype/dejavu", name) for name in FONTS},
    }


def add_licences(folder: Path, packages: list[Package]) -> None:
    shutil.copytree("/usr/share/common-licenses", folder / "common-licenses")
    for package in packages:
        shutil.copy(Path("/usr/share/doc", package.name, "copyright"), folder / package.name)
    sources = sorted({f"apt-get source {package.source}={package.source_version}\n" for package in packages})
    (folder / "SOURCES").write_text("The libraries and fonts are Debian's, unchanged. Their sources:\n\n" + "".join(sources))


def make_archive(release: Release, work: Path, folder: Path) -> tuple[Path, list[Package]]:
    """Returns the archive, and the packages of which it holds files."""
    tree = work / f"castello-{release.version}-linux-{platform.machine()}"
    programs = release.install(tree)
    borrowed = borrowed_for(programs)
    places = {**borrowed, "bin/qt.conf": PORTABLE / "qt.conf", "lib/fonts/fonts.conf": PORTABLE / "fonts.conf"}
    for place, file in places.items():
        (tree / place).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(file, tree / place)
    (tree / "libexec").mkdir()
    for program in programs:
        program.rename(tree / "libexec" / program.name)
        shutil.copy(PORTABLE / "wrapper.sh", program)
    packages = packages_with(borrowed.values())
    add_licences(tree / "share/doc/castello/third-party", packages)
    release.normalise(tree)
    archive = folder / f"{tree.name}.tar.gz"
    output("tar", "--create", "--format=gnu", "--sort=name", "--owner=0", "--group=0", "--numeric-owner",
           "--use-compress-program=gzip -n", "--file", archive, "--directory", work, tree.name)
    return archive, packages
