# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""The check of the macOS bundle, on real Mach-O files, with LLVM's versions of Apple's tools."""

import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

SOURCE = pathlib.Path(__file__).absolute().parents[2]


class MacBundle(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.library = self.folder / "Castello.app/Contents/Frameworks/libsvg.dylib"
        self.plugin = self.library.with_name("plugin.dylib")
        self.library.parent.mkdir(parents=True)
        for name, tool in (("otool", "llvm-otool"), ("install_name_tool", "llvm-install-name-tool")):
            (self.folder / name).symlink_to(subprocess.check_output(["clang", f"-print-prog-name={tool}"], text=True).strip())

    def link(self, library_name):
        clang = ["clang", "-w", "-target", "arm64-apple-macos14", "-fuse-ld=lld", "-nostdlib", "-shared", "-xc", os.devnull, "-xnone", "-o"]
        subprocess.run([*clang, self.library, "-install_name", library_name], check=True)
        subprocess.run([*clang, self.plugin, self.library, "-rpath", "/opt/homebrew/lib"], check=True)

    def check(self):
        return subprocess.run([sys.executable, "-B", SOURCE / "app/packaging/macbundle.py", self.folder / "Castello.app"],
                              env={"PATH": str(self.folder)}, capture_output=True, text=True)

    def assert_refused(self, words):
        result = self.check()
        self.assertEqual(result.returncode, 1)
        self.assertIn(words, result.stderr)

    def test_a_complete_bundle_passes_and_loses_its_search_folder(self):
        self.link("@rpath/libsvg.dylib")
        result = self.check()
        self.assertEqual((result.returncode, result.stderr), (0, ""))
        self.assertNotIn(b"homebrew", self.plugin.read_bytes())

    def test_a_library_of_homebrew_is_refused(self):
        for prefix in ("/opt/homebrew", "/usr/local"):
            self.link(f"{prefix}/lib/libsvg.dylib")
            self.assert_refused(f"plugin.dylib needs {prefix}/lib/libsvg.dylib")

    def test_a_library_that_was_not_copied_is_refused(self):
        self.link("@rpath/libsvg.dylib")
        self.library.unlink()
        self.assert_refused("needs @rpath/libsvg.dylib")

    def test_a_link_to_homebrew_is_refused(self):
        self.library.symlink_to("/opt/homebrew/lib/libsvg.dylib")
        self.assert_refused("is a link to /opt/homebrew")


if __name__ == "__main__":
    unittest.main()
