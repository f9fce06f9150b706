# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""Remembers the sources in which clang-tidy found nothing, as ccache's direct mode remembers object files.

An entry is named after the command. It lists every file that clang-tidy read, with a digest of the file's content and of the
lines that were checked in it. Paths in the clone are relative, so that all clones share the entries.
"""

import hashlib
import json
import tempfile
from collections.abc import Iterable
from pathlib import Path

Lines = dict[str, list[tuple[int, int]]]


class TidyCache:
    def __init__(self, folder: Path, checked_lines: Lines) -> None:
        self.folder = folder
        self.checked_lines = checked_lines
        self.digests: dict[str, str] = {}

    def has_passed(self, command: str) -> bool:
        try:
            files = json.loads(self.entry(command).read_text())
            return all(self.digest(name) == digest for name, digest in files.items())
        except (OSError, ValueError):
            return False

    def remember_pass(self, command: str, files: Iterable[str], started: float) -> None:
        """Does nothing if a file has changed since `started`, because clang-tidy may have read its old content."""
        names = {relative_to_clone(name) for name in files}
        if any(Path(name).stat().st_mtime >= started for name in names):
            return
        self.folder.mkdir(parents=True, exist_ok=True)
        with tempfile.NamedTemporaryFile("w", dir=self.folder, delete=False) as file:
            json.dump({name: self.digest(name) for name in names}, file)
        Path(file.name).replace(self.entry(command))

    def entry(self, command: str) -> Path:
        return self.folder / hashlib.sha256(relative_to_clone(command).encode()).hexdigest()

    def digest(self, name: str) -> str:
        if name not in self.digests:
            self.digests[name] = hashlib.sha256(Path(name).read_bytes() + repr(self.checked_lines.get(name)).encode()).hexdigest()
        return self.digests[name]


def relative_to_clone(text: str) -> str:
    return text.replace(str(Path.cwd()), ".").removeprefix("./")
