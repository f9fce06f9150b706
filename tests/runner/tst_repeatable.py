# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""Two processes, each with its own hash seed and fresh keys, make the same calls at the same virtual times."""

import os
import subprocess
import tempfile
import unittest
from pathlib import Path

BIN = Path(os.environ["CASTELLO_BINARY_DIR"], "bin")


class Repeatable(unittest.TestCase):
    def trace(self, arguments, variables):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        run = subprocess.run(arguments, capture_output=True, text=True, env={**os.environ, "CASTELLO_TRACE": folder, **variables})
        self.assertEqual(run.returncode, 0, run.stdout)
        return next(Path(folder).iterdir()).read_text().splitlines()

    def assert_repeatable(self, *arguments, **variables):
        first, second = self.trace(arguments, variables), self.trace(arguments, variables)
        self.assertGreater(len(first), 500)
        for number, (one, other) in enumerate(zip(first, second, strict=True)):
            self.assertEqual(one, other, f"call {number}")

    def test_a_deploy_that_is_killed_and_resumed(self):
        self.assert_repeatable(BIN / "tests_engine", "tst_killpoints", "survives:death after a call", CASTELLO_MOMENT="start-vm")

    def test_retries_and_leases(self):
        self.assert_repeatable(BIN / "tests_proxmox", "tst_interleavings", CASTELLO_INTERLEAVINGS="40")

    def test_the_health_monitor(self):
        self.assert_repeatable(BIN / "tests_engine", "tst_healthwatch", "bearsWithABusyProviderAndDoesNotInsistOnARefusingOne")


if __name__ == "__main__":
    unittest.main()
