# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""Runs one test for CTest: launcher.py BUILD_FOLDER NAME COMMAND...

Qt Test and unittest exit with 0 when they skip. The launcher exits with 77 if a test skipped and checked nothing, fails a test
that leaves a lab running, and writes BUILD_FOLDER/Testing/results/NAME.json for summary.py.
"""

import json
import os
import re
import shlex
import subprocess
import sys
import threading
from pathlib import Path
from typing import IO

import orphans

SKIPPED = 77
SKIP_LINES = (
    r"^SKIP   : .*?\) (.*)$",  # Qt Test
    r"(?:^|\.\.\. )skipped ['\"](.*)['\"]$",  # unittest --verbose
    r"^skipped: (.*)$",  # scripts, which then exit with 77
)
PASS_LINE = r"^PASS   : [\w:]+::(?!initTestCase|cleanupTestCase)\w+\(|(?:^|\.\.\. )ok$"
FAIL_LINE = r"^FAIL!  : [\w:]+::(?!initTestCase|cleanupTestCase)(\w+)\(((?:[^()\n]|\([^()\n]*\))*)\)"
# The variables that choose the cases of a randomised test. Other variables are never printed: they may hold secrets.
CASE_VARIABLES = r"RC_PARAMS|CASTELLO_(ALL_FAULTS|ALL_MOMENTS|FAULT|FIRST_SEED|HISTORIES|INTERLEAVINGS?|MOMENT|SEED|TEST_SPEED)"
# This test function checks what the other functions of its shard have done, so it cannot run alone.
COVERAGE_CHECK = "somethingHappened"


def repeat_command(preset: str, name: str, output: str) -> str:
    """The command that runs the first failed function and row again, with the same seeds."""
    words = ["./dev", *{"dev": ["test"], "windows": ["windows", "test"]}.get(preset, ["test", preset])]
    failure = re.search(FAIL_LINE, output, re.MULTILINE)
    if failure and failure[1] != COVERAGE_CHECK:
        words += [name.partition(".")[0], ":".join(filter(None, failure.groups()))]
    else:
        words += ["-R", f"^{name}$"] if failure else [name.partition(".")[0]]
    variables = [f"{key}={shlex.quote(value)}" for key, value in sorted(os.environ.items()) if re.fullmatch(CASE_VARIABLES, key)]
    return " ".join([*variables, shlex.join(words)])


def relay(stream: IO[bytes], lines: list[str]) -> None:
    for line in stream:
        lines.append(line.decode(errors="replace").rstrip("\r\n"))
        sys.stdout.buffer.write(line)
        sys.stdout.buffer.flush()


def run(command: list[str]) -> tuple[int, str]:
    """Returns the exit code and the output. No process of the test is left afterwards."""
    orphans.adopt()
    process = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    lines: list[str] = []
    reader = threading.Thread(target=relay, args=(process.stdout, lines), daemon=True)
    reader.start()
    try:
        code = orphans.wait_for(process)
    finally:
        labs = orphans.end_all()
    reader.join()
    if code < 0:
        print(f"ERROR: The test was ended by signal {-code}.")
    if labs:
        print(f"ERROR: The test left {labs} lab(s) running. Stop each lab before the test ends.")
    return 1 if labs or code < 0 else code, "\n".join(lines)


def main() -> int:
    build, name, *command = sys.argv[1:]
    # `./dev test NAME ARGUMENTS` sets this, one argument per line. A test that is asked for by name runs all of its shards.
    if (arguments := os.environ.pop("CASTELLO_TEST_ARGUMENTS", None)) is not None:
        command += arguments.splitlines()
        os.environ.pop("CASTELLO_SHARD", None)
    code, output = run(command)
    skips = [reason for pattern in SKIP_LINES for reason in re.findall(pattern, output, re.MULTILINE)]
    if code == 0 and skips and not re.search(PASS_LINE, output, re.MULTILINE):
        code = SKIPPED
    elif code == SKIPPED and (not skips or "\nFAIL!" in output):
        code = 1  # Qt Test exits with the number of failures
    repeat = "" if code in (0, SKIPPED) else repeat_command(Path(build).name, name, output)
    if repeat:
        print(f"To repeat this failure: {repeat}")
    times = os.times()
    result = {"skipped": code == SKIPPED, "skips": skips, "repeat": repeat, "cpuSeconds": times.children_user + times.children_system}
    folder = Path(build, "Testing", "results")
    folder.mkdir(parents=True, exist_ok=True)
    (folder / f"{name}.json").write_text(json.dumps(result))
    return code


if __name__ == "__main__":
    sys.exit(main())
