# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""Flux's own types read what Castello generates; main.go says how.

Usage: readmanifests.py FOLDER. Exit 77: skipped.
"""
import os
import pathlib
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent))
import stranger  # noqa: E402

if "CASTELLO_CONFORMANCE" not in os.environ:
    stranger.skip("Flux's libraries take minutes to build; ./dev conformance does")
with tempfile.TemporaryDirectory() as folder:
    program = stranger.build_go(HERE, folder, toolchain="auto")
    sys.exit(subprocess.run([program, sys.argv[1]], check=False, timeout=120).returncode)
