# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""A failure becomes a report without secrets, and the report the same failure on another lab."""

import pathlib
import sys
import tarfile
import unittest

from workbench import CASTELLO, SOURCE, SampleCase, on_lab


class Reports(SampleCase):
    def setUp(self):
        self.bench.stop()
        self.setUpClass()
        for key, value in (("components", "{}"), ("groups.worker.count", 0), ("groups.controlplane.count", 1)):
            self.ok(self.bench.run("set", self.castle, key, value))
        self.ok(self.bench.run("plan", self.castle, *on_lab()), 2)
        self.archive = self.bench.folder / "tazlab-report.tar.gz"

    def fails_and_is_replayed(self, words, code=0):
        failed = self.ok(self.bench.run("deploy", self.castle, "--yes", *on_lab()), 1)
        self.assertIn(words, failed.err)
        self.ok(self.bench.run("report", self.castle, "--yes", *on_lab()))
        replayed = self.bench.run_raw([sys.executable, "-B", pathlib.Path(__file__).with_name("replay.py"), self.archive],
                                      CASTELLO_SOURCE_DIR=str(SOURCE), CASTELLO_BINARY_DIR=str(CASTELLO.parents[1]))
        self.assertIn(words, self.ok(replayed, code).out)

    def test_a_task_that_fails(self):
        self.ok(self.bench.lab("reset", "8.4"))
        self.bench.control(request="scenario", scenario={"faults": [
            {"task": "qmcreate", "fault": "full-storage", "seconds": 9000}]})
        self.fails_and_is_replayed("The storage is full")

    def test_a_right_that_is_missing(self):
        self.bench.control(request="withhold", path="/nodes", privilege="Sys.Audit")
        self.fails_and_is_replayed("lacks Sys.Audit")

    def test_an_installation_that_fails(self):
        self.ok(self.bench.run("set", self.castle, "providers.home.image", "iso"))
        self.bench.control(request="trouble", part="installer")
        self.fails_and_is_replayed("its installation failed")

    def test_it_is_shown_first_and_holds_no_secret(self):
        patch = "[{machine: {files: [{path: /var/a, op: create, content: CANARY}], sysctls: {kept: '1'}}},"
        patch += " {machine: {env: {X_SECRET_KEY: CANARY}, a: [{name: AWS_SECRET_ACCESS_KEY, value: CANARY}]}}]"
        self.ok(self.bench.run("set", self.castle, "cluster.patches", patch))
        self.castle.write_text(self.castle.read_text().replace("github.com/tazlab", "github.com/CANARY") + "# CANARY\n")
        self.ok(self.bench.run("deploy", self.castle, "--yes", *on_lab()))
        self.bench.control(request="trouble", part="kube-scheduler", state="CrashLoopBackOff", words="back-off",
                           log="exec format error, token=CANARY")
        self.bench.control(request="trouble", part="kubelet", state="Waiting", words="Error running", log="invalid kernel flag")
        self.assertIn("==> castle.yaml", self.ok(self.bench.run("report", self.castle, *on_lab()), 1).out)
        self.assertFalse(self.archive.exists())

        shown = self.ok(self.bench.run("report", self.castle, "--yes", *on_lab())).out
        with tarfile.open(self.archive) as archive:
            self.assertEqual(archive.getnames(),
                             ["castello.log", "castle.yaml", "journal.jsonl", "peers.json", "plan.json", "versions.json"])
            for name in archive.getnames():
                self.assertIn((archive.extractfile(name) or self.fail(name)).read().decode(), shown)
        for said in ("kept", "run-ends", "back-off | exec format error", "Error running | invalid kernel flag", '"9.2"'):
            self.assertIn(said, shown)
        for hidden in ("CANARY", str(self.bench.folder), self.bench.control(request="credentials")["token"].split("=")[1]):
            self.assertFalse(hidden in shown)
        self.assertIn("already exists", self.ok(self.bench.run("report", self.castle, "--yes", *on_lab()), 1).err)


if __name__ == "__main__":
    unittest.main()
