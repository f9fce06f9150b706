# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""The launcher and the summary, with real Qt Test and unittest output where a test can produce it."""

import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

RUNNER = Path(__file__).parent
BIN = Path(os.environ["CASTELLO_BINARY_DIR"], "bin")
NEEDS_SHARED = (BIN / "tests_lab", "tst_pvereplay")
UNITTEST = """
import unittest
class Case(unittest.TestCase):
    def test_skips(self): self.skipTest("needs a tool")
    def test_passes(self): pass
    def test_fails(self): self.fail()
unittest.main(verbosity=2)
"""


class Runner(unittest.TestCase):
    def setUp(self):
        self.build = Path(self.enterContext(tempfile.TemporaryDirectory()), "dev")

    def python(self, *arguments, **variables):
        environment = {"PATH": os.environ["PATH"], "LANG": "C.UTF-8", "CASTELLO_SHARED": "/nonexistent", **variables}
        return subprocess.run([sys.executable, "-B", *arguments], env=environment, cwd=RUNNER, capture_output=True, text=True)

    def launch(self, *command, name="tst_example", **variables):
        return self.python("launcher.py", self.build, name, *command, **variables)

    def summary(self, **variables):
        return self.python("summary.py", self.build, **variables)

    def test_a_qt_test_that_checks_nothing_is_skipped(self):
        self.assertEqual(self.launch(*NEEDS_SHARED).returncode, 77)
        summary = self.summary()
        self.assertEqual(summary.returncode, 0)
        self.assertRegex(summary.stdout, r"tst_example \(all\): needs .* CASTELLO_SHARED")

    def test_a_skip_hides_neither_a_pass_nor_a_failure(self):
        for others, code, extent in ([], 77, "all"), (["Case.test_passes"], 0, "1 case"), (["Case.test_fails"], 1, "1 case"):
            self.assertEqual(self.launch(sys.executable, "-c", UNITTEST, "Case.test_skips", *others).returncode, code)
            self.assertIn(f"({extent}): needs a tool", self.summary().stdout)

    def test_77_failures_are_not_a_skip(self):
        script = "echo 'SKIP   : T::a() needs a tool'; echo 'FAIL!  : T::b() wrong'; exit 77"
        self.assertEqual(self.launch("sh", "-c", script).returncode, 1)

    def test_ci_fails_on_a_skip_that_is_not_listed(self):
        self.launch("sh", "-c", "echo skipped: ./dev conformance brings it; exit 77", name="tst_talosctl")
        self.assertEqual(self.summary(CI="true").returncode, 0)
        self.launch(*NEEDS_SHARED)
        summary = self.summary(CI="true")
        self.assertEqual(summary.returncode, 1)
        self.assertIn("UNEXPECTED tst_example", summary.stdout)
        self.assertEqual(self.summary(CI="true", CASTELLO_CI_LACKS="mount shared").returncode, 0)

    def test_a_failure_prints_the_command_that_repeats_it(self):
        script = "echo 'FAIL!  : tst_sweep::TestSweep::survives(a lost (late) answer) isEmpty() returned FALSE'; exit 1"
        self.launch("sh", "-c", script, name="tst_sweep.3", CASTELLO_SEED="7", CASTELLO_PASSPHRASE="secret")
        self.assertIn("\n  CASTELLO_SEED=7 ./dev test tst_sweep 'survives:a lost (late) answer'\n", self.summary().stdout)

    def test_a_failed_coverage_check_repeats_its_whole_shard(self):
        script = "echo 'FAIL!  : tst_sweep::TestSweep::somethingHappened() returned FALSE'; exit 1"
        self.launch("sh", "-c", script, name="tst_sweep.3")
        self.assertIn("\n  ./dev test -R '^tst_sweep.3$'\n", self.summary().stdout)

    def test_a_test_that_is_named_gets_its_arguments_and_no_shard(self):
        run = self.launch("sh", "-c", 'echo "$0|$1|$CASTELLO_SHARD"', CASTELLO_TEST_ARGUMENTS="f:a row\n-v2", CASTELLO_SHARD="1/4")
        self.assertEqual(run.stdout, "f:a row|-v2|\n")

    def test_a_lab_that_is_left_running_fails_the_test_and_is_ended(self):
        impatient = "import sys, launcher, orphans; orphans.LAB_EXIT_SECONDS = 0; sys.exit(launcher.main())"
        script = '("$0" --state "$1" --foreground &) | head -n 1'  # ends when the lab has printed its URL
        run = self.python("-c", impatient, self.build, "tst_example", "sh", "-c", script, BIN / "castello-lab", self.build)
        self.assertEqual(run.returncode, 1)
        self.assertIn("left 1 lab(s) running", run.stdout)
        self.assertFalse(Path("/proc", (self.build / "lab.lock").read_text().split()[0]).exists())


if __name__ == "__main__":
    unittest.main()
