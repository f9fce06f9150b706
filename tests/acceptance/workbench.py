# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""Runs the real castello executable against a lab of its own, in a temporary home."""

import hashlib
import json
import os
import pathlib
import select
import shutil
import socket
import ssl
import subprocess
import sys
import tempfile
import unittest
import urllib.parse
import urllib.request

SOURCE = pathlib.Path(os.environ["CASTELLO_SOURCE_DIR"]).absolute()
CASTELLO = pathlib.Path(os.environ["CASTELLO_BINARY_DIR"]).absolute() / "bin" / "castello"
SAMPLE = SOURCE / "resources" / "samples" / "tazlab.castle.yaml"
SPEED = os.environ.get("CASTELLO_TEST_SPEED", "60")
IS_WINDOWS = sys.platform == "win32"


class Outcome:
    """What one command came to."""

    def __init__(self, process):
        self.code = process.returncode
        self.out = process.stdout
        self.err = process.stderr

    def json(self):
        """The last line of standard output, which is the result; lines before it are events."""
        return json.loads(self.out.strip().splitlines()[-1])

    def __repr__(self):
        return f"exit {self.code}\n--- out\n{self.out}\n--- err\n{self.err}"


class Workbench:
    """A temporary home with a lab; stop() ends the lab and removes everything."""

    def __init__(self):
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="castello-acceptance-"))
        self.environment = {
            "HOME": str(self.folder),
            "PATH": os.environ["PATH"],
            "LANG": "C.UTF-8",
            "CASTELLO_HOME": str(self.folder),
            "XDG_RUNTIME_DIR": str(self.folder),
            # No connection to Talos may depend on the system's CA certificates.
            "GRPC_DEFAULT_SSL_ROOTS_FILE_PATH": str(SOURCE / "LICENSE"),
        }
        if IS_WINDOWS:
            self.environment |= dict.fromkeys(("APPDATA", "TEMP", "USERPROFILE"), str(self.folder))
            self.environment["SYSTEMROOT"] = os.environ["SYSTEMROOT"]
        # Programs built with a sanitizer write what they find there: nobody sees how the lab ends.
        for name in ("ASAN_OPTIONS", "TSAN_OPTIONS", "UBSAN_OPTIONS"):
            own = f"log_path={self.folder / 'finding'}"
            self.environment[name] = ":".join(filter(None, [os.environ.get(name), own]))

    def command(self, *arguments):
        return [str(CASTELLO), *[str(a) for a in arguments]]

    def run(self, *arguments, timeout=240, **environment):
        return self.run_raw(self.command(*arguments), timeout=timeout, **environment)

    def run_raw(self, command, timeout=240, cwd=None, **environment):
        """Runs a command to its end. Nobody watches it, so the lab skips the time in which it only waits."""
        environment = {"CASTELLO_LAB_SKIP_IDLE": "1", **environment}
        process = subprocess.run(command, env={**self.environment, **environment}, cwd=cwd or self.folder,
                                 stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=timeout, check=False)
        return Outcome(process)

    def start(self, *arguments):
        """Starts a command in the background."""
        return subprocess.Popen(self.command(*arguments), env=self.environment, cwd=self.folder,
                                stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)

    def lab(self, *arguments):
        return self.run("lab", *arguments)

    def open_control_socket(self):
        """The name of the pipe on Windows follows backends/lab/client/labpaths.cpp."""
        if IS_WINDOWS:
            digest = hashlib.sha256((self.folder / "state/lab").as_posix().encode()).hexdigest()
            return open(rf"\\.\pipe\castello-lab-{digest[:16]}.sock", "r+b", buffering=0)
        with socket.socket(socket.AF_UNIX) as control:
            control.connect(str(next(self.folder.rglob("*.sock"))))
            return control.makefile("rwb", buffering=0)

    def control(self, **request):
        """Asks the running lab something that no command offers: backends/lab/shell/labshell.cpp."""
        with self.open_control_socket() as control:
            control.write(json.dumps(request).encode() + b"\n")
            answer = json.loads(control.readline())
        assert "error" not in answer, answer
        return answer

    def api(self, path, method="GET", **fields):
        """What the lab's Proxmox answers to its own administrator's token."""
        access = self.control(request="credentials")
        body = urllib.parse.urlencode(fields).encode() if fields else None
        request = urllib.request.Request(access["url"] + "/api2/json" + path, data=body, method=method,
                                         headers={"Authorization": "PVEAPIToken=" + access["token"]})
        trust = ssl.create_default_context(cadata=access["authority"])
        trust.check_hostname = False
        with urllib.request.urlopen(request, context=trust) as answer:
            return json.loads(answer.read())["data"]

    def sample(self, name="tazlab.castle.yaml"):
        """A copy of the sample that may be changed."""
        copy = self.folder / name
        shutil.copyfile(SAMPLE, copy)
        return copy

    def keep_flux_release(self):
        """So that `generate` outside of the lab does not ask the internet for it."""
        kept = self.folder / "cache/flux/v2.9.4.yaml"
        kept.parent.mkdir(parents=True, exist_ok=True)
        kept.write_text("# Flux Version: v2.9.4\n")

    def stop(self):
        lab = self.lab_process()
        self.lab("stop")
        if lab is not None:
            select.select([lab], [], [], 60)
            os.close(lab)
        findings = [path.read_text(errors="replace") for path in self.folder.glob("finding.*")]
        shutil.rmtree(self.folder, ignore_errors=True)
        assert not findings, "\n".join(findings)

    def lab_process(self):
        """Becomes readable when the running lab has ended; None when none runs, or outside Linux."""
        try:
            lock = (self.folder / "state" / "lab" / "lab.lock").read_text()
            return os.pidfd_open(int(lock.split()[0])) if sys.platform == "linux" else None
        except (FileNotFoundError, ProcessLookupError):
            return None


class SampleCase(unittest.TestCase):
    """Tests with a lab of their own, and a copy of the sample that may be changed."""

    @classmethod
    def setUpClass(cls):
        cls.bench = Workbench()
        cls.castle = cls.bench.sample()

    @classmethod
    def tearDownClass(cls):
        cls.bench.stop()

    def ok(self, outcome, code=0):
        self.assertEqual(outcome.code, code, outcome)
        return outcome


def on_lab(*arguments):
    """The options that every command against the lab takes here."""
    return [*arguments, "--provider", "lab", "--speed", SPEED]
