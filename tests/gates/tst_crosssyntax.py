# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""The cache of crosssyntax.py is used, and never hides an error. Clang compiles one small unit for this platform."""

import argparse
import contextlib
import io
import shutil
import tempfile
import unittest
from pathlib import Path

import crosssyntax


@unittest.skipUnless(shutil.which("clang++"), "needs clang")
class CrossSyntax(unittest.TestCase):
    def setUp(self):
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))
        crosssyntax.FOLDER.mkdir(parents=True)
        Path("model/base").mkdir(parents=True)
        Path("model/base/precompiled.h").write_text("using Number = int;\n")
        Path("one.h").write_text("Number one();\n")
        Path("two.cpp").write_text('#include "one.h"\nNumber two() { return 2 * one(); }\n')

    def assert_check(self, errors, cached):
        unit = crosssyntax.Unit(["two.cpp"], [])
        options = argparse.Namespace(cache=Path("cache"), jobs=1)
        with contextlib.redirect_stdout(io.StringIO()) as output:
            has_passed = crosssyntax.check("Linux", ["clang++", f"-I{Path.cwd()}"], [unit], [], options)
        self.assertIn(f"errors in {errors} of 1 units, {cached} from the cache", output.getvalue())
        self.assertEqual(has_passed, errors == 0)

    def test_an_unchanged_unit_is_not_compiled_again(self):
        self.assert_check(0, 0)
        self.assert_check(0, 1)

    def test_an_error_from_a_changed_header_is_reported_every_time(self):
        self.assert_check(0, 0)
        Path("one.h").write_text("#ifdef Q_OS_LINUX\nNumber one();\n#endif\n")
        self.assert_check(1, 0)
        self.assert_check(1, 0)


if __name__ == "__main__":
    unittest.main()
