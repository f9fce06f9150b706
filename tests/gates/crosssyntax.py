# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""Compiles for Windows and macOS with -fsyntax-only: the units with platform code and those that changed, or --all.

A unit is what the build compiles at once, usually a folder. ./dev check and ./dev soak run it in the top folder, after the dev build.
"""

import argparse
import json
import re
import shlex
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

import crossheaders
from tidy import changed_lines, git
from tidycache import TidyCache

FOLDER = Path("build/crosssyntax")
PLATFORM_CODE = r"Q_OS_|_DBUS|__GLIBC__|#include <(csignal|fcntl\.h|sys/|unistd\.h)"
# The tests that CMake builds only on Linux.
LINUX_ONLY = re.compile(r"tests/(acceptance/screenreader|bench|conformance)/|tst_(desktopnotifier|processsecurity)")
PORTABLE_FLAG = re.compile(r"-(D|I|isystem|std=|W)(?!.*(DBUS|OPENGL|mkspecs|subobject|invalid-pch))")


@dataclass(frozen=True)
class Unit:
    sources: list[str]
    flags: list[str]


def read_units() -> list[Unit]:
    """The units of the dev build, without generated sources."""
    written = set(git("ls-files", "--cached", "--others", "--exclude-standard", "*.cpp").splitlines())
    units = []
    for entry in json.loads(Path("build/dev/compile_commands.json").read_text()):
        file = Path(entry["file"])
        paths = re.findall(r'#include "(.*)"', file.read_text()) if file.parent.name == "Unity" else [str(file)]
        names = [path.removeprefix(f"{Path.cwd()}/") for path in paths]
        words = shlex.split(entry["command"].replace("-isystem ", "-isystem"))
        if sources := [name for name in names if name in written and not LINUX_ONLY.search(name + entry["output"])]:
            units.append(Unit(sources, [word for word in words if PORTABLE_FLAG.match(word)]))
    return units


def sources_at_risk() -> set[str]:
    """A header is compiled with the source of its name, or else with the first source that includes it."""
    sources = set()
    for name in {*changed_lines(), *git("grep", "--untracked", "-lE", PLATFORM_CODE, "*.cpp", "*.h").splitlines()}:
        source = Path(name).with_suffix(".cpp")
        if source.exists():
            sources.add(str(source))
        else:
            users = subprocess.run(["git", "grep", "-lF", f'"{name}"', "*.cpp"], stdout=subprocess.PIPE, text=True)
            sources.update(users.stdout.splitlines()[:1])
    return sources


def compile_file(command: list[str], file: Path, sources: list[str]) -> tuple[str, list[str]]:
    """Writes a file that includes the sources and compiles it. Returns the errors, and the files that the compiler read."""
    file.write_text("".join(f'#include "{name}"\n' for name in sources))
    rule = file.with_suffix(".d")
    run = subprocess.run([*command, "-MD", "-MT", "x", "-MF", rule, file], capture_output=True, text=True)
    if run.returncode != 0:
        return run.stderr or f"The compiler ended with {run.returncode} on {sources[0]}", []
    names = shlex.split(rule.read_text().replace("\\\n", " "))[1:]
    return "", [name for name in names if Path(name).absolute().parent != FOLDER.absolute()]


def check(platform: str, compiler: list[str], units: list[Unit], header_flags: list[str], options: argparse.Namespace) -> bool:
    started = time.time()
    cache = TidyCache(options.cache, {})
    due = {key: unit for unit in units if not cache.has_passed(key := " ".join([*compiler, *unit.flags, *unit.sources]))}
    header = FOLDER / f"{platform}.h"
    errors, common = "", list[str]()
    if due:
        errors, common = compile_file([*compiler, *header_flags, "-o", f"{header}.gch", "-xc++-header"], header, ["model/base/precompiled.h"])

    def check_unit(number: int, key: str) -> str:
        command = [*compiler, *due[key].flags, "-fsyntax-only", "-include", str(header)]
        found, files = compile_file(command, FOLDER / f"{platform}-{number}.cpp", due[key].sources)
        if not found:
            cache.remember_pass(key, common + files, started)
        return found

    with ThreadPoolExecutor(options.jobs) as pool:
        failures = [errors] if errors else list(filter(None, pool.map(check_unit, range(len(due)), due)))
    print(*failures, f"{platform}: errors in {len(failures)} of {len(units)} units, {len(units) - len(due)} from the cache", sep="\n", flush=True)
    return not failures


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--all", action="store_true")
    parser.add_argument("--jobs", type=int, default=2)
    parser.add_argument("--cache", type=Path, required=True, help="folder that remembers the units without errors")
    options = parser.parse_args()

    units = read_units()
    header_flags = next(unit.flags for unit in units if "backends/log/logfile.cpp" in unit.sources)  # it uses only Qt Core
    if not options.all:
        wanted = sources_at_risk()
        units = [unit for unit in units if wanted.intersection(unit.sources)]
    libraries = crossheaders.library_flags(FOLDER / "include")
    compilers = {"macOS": crossheaders.macos_compiler(), "Windows": crossheaders.windows_compiler()}
    results = [check(platform, compiler + libraries, units, header_flags, options) for platform, compiler in compilers.items()]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
