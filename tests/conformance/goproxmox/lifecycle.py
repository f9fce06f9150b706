# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""go-proxmox (Go module proxy) meets the lab over verified TLS; main.go is what it does.

Usage: lifecycle.py CASTELLO_LAB [PROGRAM]. PROGRAM is main.go, built elsewhere. Exit 77: skipped.
"""
import os
import pathlib
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent))
import stranger  # noqa: E402


def main():
    with tempfile.TemporaryDirectory() as folder:
        program = sys.argv[2] if len(sys.argv) > 2 else stranger.build_go(HERE, folder)
        with stranger.lab(sys.argv[1]) as (url, token, authority):
            subprocess.run(
                [program, url, authority], env={**os.environ, "TOKEN": token}, check=True, timeout=120)


main()
