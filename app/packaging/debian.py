# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""What the reference system knows of its files and packages."""

import re
import subprocess
from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple


class Package(NamedTuple):
    name: str
    version: str
    architecture: str
    source: str
    source_version: str


def output(*command: str | Path, cwd: Path | None = None) -> str:
    return subprocess.run(command, cwd=cwd, check=True, stdout=subprocess.PIPE, text=True).stdout.strip()


def libraries_of(files: Iterable[Path]) -> set[Path]:
    """All that the loader would load for them."""
    listing = output("ldd", *files)
    if missing := set(re.findall(r"(\S+) => not found", listing)):
        raise SystemExit(f"package: not installed: {', '.join(sorted(missing))}")
    return {Path(path) for path in re.findall(r"=> (/\S+)", listing)}


def packages_named(names: Iterable[str]) -> list[Package]:
    fields = "${Package} ${Version} ${Architecture} ${source:Package} ${source:Version}\n"
    return sorted({Package(*line.split()) for line in output("dpkg-query", "-W", "-f", fields, *names).splitlines()})


def packages_with(files: Iterable[Path]) -> list[Package]:
    lines = output("dpkg-query", "-S", *(file.resolve() for file in files)).splitlines()
    return packages_named({line.partition(": ")[0] for line in lines if not line.startswith("diversion ")})
