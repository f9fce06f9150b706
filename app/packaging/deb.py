# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""The package for the Debian release that it is built on."""

import email.utils
import hashlib
from datetime import UTC, datetime
from pathlib import Path

from debian import Package, output, packages_named
from release import Release

# Loaded at run time, so that no linker sees them.
LOADED = ["ca-certificates", "libsecret-1-0", "qml6-module-qtqml", "qml6-module-qtqml-models",
          "qml6-module-qtqml-workerscript", "qml6-module-qtquick", "qt6-qpa-plugins", "qt6-svg-plugins",
          "qt6-wayland", "qt6-xdgdesktopportal-platformtheme"]

DESCRIPTION = """draw, deploy and destroy Talos Linux clusters on Proxmox VE
 Castello turns the drawing of a Kubernetes cluster, kept in one YAML file,
 into machines with static addresses, Longhorn, Flux and secrets encrypted by
 SOPS. It has a window and a command line, shows a plan before it acts, and
 rehearses it on simulated machines."""

COPYRIGHT = """Format: https://www.debian.org/doc/packaging-manuals/copyright-format/1.0/

Files: *
Copyright: 2026 The Castello developers
License: Apache-2.0
 Its text is in /usr/share/common-licenses/Apache-2.0.
"""


def follow_policy(share: Path, release: Release) -> None:
    (share / "zsh/site-functions").rename(share / "zsh/vendor-completions")
    docs = share / "doc/castello"
    (docs / "LICENSE").unlink()
    (docs / "copyright").write_text(COPYRIGHT)
    overrides = share / "lintian/overrides/castello"
    overrides.parent.mkdir(parents=True)
    overrides.write_text("# The project has no home page yet, so its AppStream data names none.\n"
                         "castello: appstream-metadata-validation-failed *\n")
    date = email.utils.format_datetime(datetime.fromtimestamp(release.epoch, UTC))
    (docs / "changelog").write_text(f"castello ({release.version}) unstable; urgency=medium\n\n"
                                    f"  * Castello {release.version}.\n\n -- {release.maintainer}  {date}\n")
    output("gzip", "-9n", docs / "changelog", *share.glob("man/man1/*"))


def linked_by(programs: list[Path], work: Path) -> list[str]:
    (work / "debian/control").touch()  # dpkg-shlibdeps expects a source package around it
    return output("dpkg-shlibdeps", "-O", "--warnings=0", *programs, cwd=work).partition("=")[2].split(", ")


def make_deb(release: Release, work: Path, folder: Path) -> tuple[Path, list[Package]]:
    """Returns the package, and those that it depends on."""
    tree = work / "debian/castello"
    (tree / "DEBIAN").mkdir(parents=True)
    depends = sorted(linked_by(release.install(tree / "usr"), work) + LOADED)
    follow_policy(tree / "usr/share", release)
    files = sorted(path for path in tree.rglob("*") if path.is_file())
    architecture = output("dpkg", "--print-architecture")
    control = {
        "Package": "castello",
        "Version": release.version,
        "Architecture": architecture,
        "Maintainer": release.maintainer,
        "Installed-Size": sum(file.stat().st_size // 1024 + 1 for file in files),
        "Depends": ", ".join(depends),
        "Suggests": "age, gnome-keyring | kwallet6, kubectl, xdg-desktop-portal",
        "Section": "admin",
        "Priority": "optional",
        "Description": DESCRIPTION,
    }
    (tree / "DEBIAN/control").write_text("".join(f"{key}: {value}\n" for key, value in control.items()))
    (tree / "DEBIAN/md5sums").write_text(
        "".join(f"{hashlib.md5(file.read_bytes()).hexdigest()}  {file.relative_to(tree)}\n" for file in files))
    release.normalise(tree)
    deb = folder / f"castello_{release.version}_{architecture}.deb"
    output("dpkg-deb", "--root-owner-group", "-Zxz", "--build", tree, deb)
    names = [dependency.split()[0] for dependency in depends]
    return deb, packages_named(name for name in names if not name.endswith("-abi"))  # those are virtual
