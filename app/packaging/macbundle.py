# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""macbundle.py APP: removes this computer's folders from the bundle's binaries, and fails if one still needs an outside library.

Starting the bundle does not show that, because Homebrew is installed where the bundle is built.
"""

import re
import subprocess
import sys
from pathlib import Path

MACH_O = (b"\xcf\xfa\xed\xfe", b"\xca\xfe\xba\xbe")  # 64-bit, universal
SYSTEM = ("/usr/lib/", "/System/Library/")


def binaries(app: Path) -> list[Path]:
    return [file for file in sorted(app.rglob("*")) if file.is_file() and not file.is_symlink() and file.read_bytes().startswith(MACH_O)]


def references(file: Path) -> list[tuple[str, str]]:
    """The kind and the path of each load command that names a library or a search folder."""
    listing = subprocess.check_output(["otool", "-l", file], text=True)
    return sorted(set(re.findall(r"cmd (LC_\w+_DYLIB|LC_RPATH)\n.*\n *(?:name|path) (.*) \(offset", listing)))


def remove_outside_folders(file: Path) -> None:
    for kind, path in references(file):
        change = {"LC_RPATH": ["-delete_rpath", path], "LC_ID_DYLIB": ["-id", f"@rpath/{file.name}"]}.get(kind)
        if change and not path.startswith("@"):
            subprocess.run(["install_name_tool", *change, file], check=True)


def is_available(app: Path, file: Path, library: str) -> bool:
    folders = {"@executable_path": app / "Contents/MacOS", "@loader_path": file.parent, "@rpath": app / "Contents/Frameworks"}
    start, _, rest = library.partition("/")
    if start not in folders:
        return library.startswith(SYSTEM)
    target = (folders[start] / rest).resolve()
    return target.exists() and target.is_relative_to(app)


def main(app: Path) -> int:
    files = binaries(app)
    problems = [] if files else [f"{app} contains no program."]
    problems += [f"{link} is a link to {link.resolve()}." for link in app.rglob("*") if not link.resolve().is_relative_to(app)]
    for file in files:
        remove_outside_folders(file)
        problems += [f"{file.relative_to(app)} needs {path}, which is neither in the bundle nor a part of macOS."
                     for kind, path in references(file) if kind not in ("LC_ID_DYLIB", "LC_RPATH") and not is_available(app, file, path)]
    for problem in problems:
        print(problem, file=sys.stderr)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1]).resolve()))
