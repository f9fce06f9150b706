# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""What is packaged. All of it follows from the commit, nothing from the clock or the folder."""

import os
from dataclasses import dataclass
from pathlib import Path

from debian import output


@dataclass(frozen=True)
class Release:
    build: Path
    version: str
    epoch: int
    maintainer: str

    def install(self, prefix: Path) -> list[Path]:
        """Returns the programs."""
        output("cmake", "--install", self.build, "--prefix", prefix)
        programs = sorted((prefix / "bin").iterdir())
        output("strip", "--remove-section=.comment", *programs)
        return programs

    def normalise(self, tree: Path) -> None:
        for path in [tree, *tree.rglob("*")]:
            path.chmod(0o755 if path.stat().st_mode & 0o100 else 0o644)
            os.utime(path, (self.epoch, self.epoch))
