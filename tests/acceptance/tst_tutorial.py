# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""Runs the commands of the tutorial's first section, and compares their output with the page."""

import re
import shlex
import time
import unittest

from workbench import SOURCE, SampleCase

# What differs between two runs: the castle's ID, durations and ages.
VARIABLE = re.compile(r"[0-9a-f-]{36}|\(\d+:\d\d\)|first seen now|(?:at least |under )?\d+ (?:min|s|h)\b(?: \d+ (?:min|s)\b)?")


def steps_in(text):
    """Each command of a `console` block, and the lines of its output. A line of three dots stands for omitted lines."""
    blocks = "".join(re.findall(r"(?ms)^```console\n(.*?)^```", text))
    return [(command, [line for line in output.splitlines() if line.strip() not in ("", "...")])
            for command, output in re.findall(r"(?ms)^\$ ([^\n]*)\n(.*?)(?=^\$ |\Z)", blocks)]


def normalised(line):
    return " ".join(VARIABLE.sub("", line).split())


class Tutorial(SampleCase):
    def missing_lines(self, command, expected):
        outcome = self.bench.run(*shlex.split(command)[1:])
        self.assertIn(outcome.code, (0, 2), outcome)
        printed = {normalised(line) for line in (outcome.out + outcome.err).splitlines()}
        return [line for line in expected if normalised(line) not in printed], outcome

    def test_the_lab_section_works_as_written(self):
        steps = steps_in((SOURCE / "docs/tutorial.md").read_text().split("\n## Deploy to Proxmox VE")[0])
        self.assertGreater(len(steps), 12)
        for command, expected in steps:
            missing, outcome = self.missing_lines(command, expected)
            deadline = time.monotonic() + 120
            while missing and command.split()[1] in ("status", "health") and time.monotonic() < deadline:  # they wait for Flux
                missing, outcome = self.missing_lines(command, expected)
            self.assertEqual(missing, [], f"{command}\n{outcome}")


if __name__ == "__main__":
    unittest.main()
