# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""The cache of tidy.py never hides a finding. The real clang-tidy checks a repository of three files."""

import json
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

CONFIG = "Checks: '-*,misc-redundant-expression'\nWarningsAsErrors: '*'\nHeaderFilterRegex: '.*'\n"
GOOD = "inline bool same(int a, int b) { return a == b; }\n"
BAD = "inline bool same(int a, int) { return a == a; }\n"
SOURCE = '#include "same.h"\nbool call() { return same(1, 2); }\n'


@unittest.skipUnless(shutil.which("clang-tidy"), "needs clang-tidy")
class Tidy(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.clone = self.folder / "first"
        (self.clone / "build/clang").mkdir(parents=True)
        self.git("init")

    def git(self, *arguments):
        subprocess.run(["git", "-c", "user.name=Test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false", *arguments],
                       cwd=self.clone, check=True, capture_output=True)

    def write(self, name, text):
        (self.clone / name).write_text(text)

    def begin(self, header):
        """Commits the files, and then changes one line of the source."""
        for name, text in (".clang-tidy", CONFIG), ("same.h", header), ("same.cpp", SOURCE):
            self.write(name, text)
        self.git("add", ".")
        self.git("commit", "-m", "first")
        self.write("same.cpp", SOURCE.replace("2", "3"))

    def assert_tidy(self, findings, cached, *options, flags=""):
        source = self.clone / "same.cpp"
        entry = {"directory": str(self.clone), "file": str(source), "command": f"clang++ -I{self.clone} {flags} -c {source}"}
        self.write("build/clang/compile_commands.json", json.dumps([entry]))
        run = subprocess.run([sys.executable, "-B", Path(__file__).with_name("tidy.py"), "--cache", self.folder / "cache", *options],
                             cwd=self.clone, capture_output=True, text=True)
        self.assertIn(f"findings in {findings} of 1 files, {cached} from the cache", run.stdout, run.stderr)
        self.assertEqual(run.returncode, findings)

    def test_another_clone_uses_the_result(self):
        self.begin(GOOD)
        self.assert_tidy(0, 0)
        self.clone = self.clone.rename(self.folder / "second")
        self.assert_tidy(0, 1)

    def test_a_finding_in_a_changed_header_is_reported_every_time(self):
        self.begin(GOOD)
        self.assert_tidy(0, 0)
        self.write("same.h", BAD)
        self.assert_tidy(1, 0)
        self.assert_tidy(1, 0)

    def test_other_flags_or_checks_run_again(self):
        self.begin(GOOD)
        self.assert_tidy(0, 0)
        self.assert_tidy(1, 0, flags="-Db=a")
        self.write(".clang-tidy", CONFIG.replace("misc-redundant-expression", "modernize-use-trailing-return-type"))
        self.assert_tidy(1, 0)

    def test_a_pass_of_some_lines_does_not_count_for_others(self):
        self.begin(BAD)
        self.assert_tidy(0, 0)
        self.assert_tidy(1, 0, "--all")
        self.write("same.h", GOOD)
        self.git("commit", "--amend", "--no-edit", "same.h")
        self.write("same.h", BAD)
        self.assert_tidy(1, 0)


if __name__ == "__main__":
    unittest.main()
