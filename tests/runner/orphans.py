# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""Finds and ends the processes that a test left behind. Only Linux can adopt them; elsewhere none are found."""

import contextlib
import ctypes
import os
import select
import signal
import subprocess
import sys
from pathlib import Path

PR_SET_CHILD_SUBREAPER = 36  # linux/prctl.h
LAB_EXIT_SECONDS = 20  # a lab whose folder was removed notices that within ten seconds


def adopt() -> None:
    """Makes this process the parent of each descendant that loses its own parent, as a detached lab does."""
    if sys.platform == "linux" and ctypes.CDLL(None, use_errno=True).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0) != 0:
        raise OSError(ctypes.get_errno(), "PR_SET_CHILD_SUBREAPER failed")


def wait_for(process: subprocess.Popen[bytes]) -> int:
    """Returns its exit code. Reaps adopted processes meanwhile: a zombie would still seem to hold its lock files."""
    while sys.platform == "linux" and process.returncode is None:
        pid, status = os.wait()
        if pid == process.pid:
            process.returncode = os.waitstatus_to_exitcode(status)
    return process.wait()


def children() -> dict[int, str]:
    """The names of this process's children, by process ID."""
    found = {}
    for stat in Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError):
            name, _, fields = stat.read_text(errors="replace").partition("(")[2].rpartition(")")
            if int(fields.split()[1]) == os.getpid():
                found[int(stat.parent.name)] = name
    return found


def exits_in_time(pid: int) -> bool:
    with open(os.pidfd_open(pid), "rb") as handle:
        return bool(select.select([handle], [], [], LAB_EXIT_SECONDS)[0])


def end_all() -> int:
    """Kills all children, and returns how many were running labs. A lab that is shutting down gets time to finish."""
    labs = 0
    while sys.platform == "linux" and (left := children()):
        for pid, name in left.items():
            if name == "castello-lab" and not exits_in_time(pid):
                labs += 1
            os.kill(pid, signal.SIGKILL)
            os.waitpid(pid, 0)
    return labs
