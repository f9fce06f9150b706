# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""Installs the Windows package under Wine, uses it as a person does, and removes it. Run by ./dev windows."""

import json
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest
import zipfile

SOURCE = pathlib.Path(__file__).absolute().parents[2]
BUILD = SOURCE / "build/windows"
DRIVE = pathlib.Path(os.environ["WINEPREFIX"]) / "drive_c"
PROFILE = DRIVE / "users" / os.environ["USER"]
INSTALLED = PROFILE / "AppData/Local/Programs/Castello"
SHORTCUT = PROFILE / "AppData/Roaming/Microsoft/Windows/Start Menu/Programs/Castello.lnk"
WINDOWS = ["wine", INSTALLED / "bin/castello.exe"]
LINUX = [SOURCE / "build/dev/bin/castello"]
OWN_PATH = r"%USERPROFILE%\tools;C:\other"


def windows_path(path):
    return str(pathlib.PureWindowsPath("C:/", path.relative_to(DRIVE)))


def files_in(folder):
    return {str(path.relative_to(folder)): path.read_bytes() for path in folder.rglob("*") if path.is_file()}


class Installer(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="città 東京 ", dir=PROFILE)))
        cls.setup = max(BUILD.glob("packages/*-setup.exe"), key=os.path.getmtime)
        for folder in (INSTALLED, PROFILE / "AppData/Local/castello", PROFILE / "AppData/Local/State"):
            shutil.rmtree(folder, ignore_errors=True)

    def call(self, *command, code=0, text="", cwd=None, **environment):
        # Files, not pipes: under Wine, a lab that keeps running inherits the Linux descriptors.
        with tempfile.TemporaryFile() as out, tempfile.TemporaryFile() as err:
            process = subprocess.run(command, cwd=cwd or self.folder, env=os.environ | environment, input=text.encode(),
                                     stdout=out, stderr=err, timeout=900)
            out.seek(0)
            err.seek(0)
            output = out.read().decode(errors="replace")
            self.assertEqual(process.returncode, code, f"{command}\n{output}{err.read().decode(errors='replace')}")
            return output

    def registry(self, key):
        self.call("wine", "reg", "export", rf"HKCU\{key}", "export.reg", "/y")
        return (self.folder / "export.reg").read_text("utf-16").replace("\\\n  ", "").replace("\\\\", "\\")

    def user_path(self):
        value = re.findall(r'"Path"=hex\(2\):(.*)', self.registry("Environment"))[0]
        return bytes.fromhex(value.replace(",", "")).decode("utf-16-le").rstrip("\0")

    def set_user_path(self, value):
        self.call("wine", "reg", "add", r"HKCU\Environment", "/v", "Path", "/t", "REG_EXPAND_SZ", "/d", value, "/f")

    def uninstall(self, code=0):
        """The uninstaller normally continues in a copy of itself. With _?= it can be waited for."""
        shutil.copy(INSTALLED / "uninstall.exe", self.folder)
        self.call("wine", "uninstall.exe", "/S", *f"_?={windows_path(INSTALLED)}".split(" "), code=code)

    def test_1_a_long_path_is_not_cut(self):
        long_path = ";".join([OWN_PATH] * 400)
        self.set_user_path(long_path)
        self.call("wine", self.setup, "/S", "/PATH")
        self.assertEqual(self.user_path(), long_path)

    def test_2_an_update_keeps_the_choices(self):
        self.set_user_path(OWN_PATH)
        for _ in range(2):
            self.call("wine", self.setup, "/S")
            self.assertEqual(self.user_path(), f"{OWN_PATH};{windows_path(INSTALLED / 'bin')}")
        self.assertTrue(SHORTCUT.exists())
        self.assertIn(windows_path(INSTALLED / "bin/castello-window.exe"), self.registry(r"Software\Classes\Castello.Castle\shell"))
        with zipfile.ZipFile(str(self.setup).replace("-setup.exe", ".zip")) as archive:
            names = {name.partition("/")[2] for name in archive.namelist() if not name.endswith("/")}
        self.assertEqual(names | {"uninstall.exe"}, set(files_in(INSTALLED)))

    def test_3_self_test_and_rehearsal(self):
        self.assertIn("Ed25519", self.call(*WINDOWS, "--self-test"))
        self.addCleanup(self.call, *WINDOWS, "lab", "stop")
        self.assertNotIn("\r", self.call(*WINDOWS, "rehearse"))
        self.assertEqual(len(json.loads(self.call(*WINDOWS, "lab", "status", "--json"))["vms"]), 6)

    def exchange(self, writer, reader, name):
        folder = self.folder / name
        release = folder / "home/cache/flux/v2.9.4.yaml"  # so that nothing is downloaded
        release.parent.mkdir(parents=True)
        release.write_text("# Flux Version: v2.9.4\n")

        def castello(program, *arguments, **options):
            keys = [] if arguments[0] in ("new", "set") else ["--keys", "file:keys.age"]
            return self.call(*program, *arguments, *keys, cwd=folder, CASTELLO_HOME="home", CASTELLO_PASSPHRASE="città 東京", **options)

        shutil.copy(SOURCE / "resources/samples/homelab.castle.yaml", folder)
        castle = "my.castle.yaml"
        castello(writer, "new", castle, "--from", "homelab.castle.yaml")
        castello(writer, "identity", "new")
        castello(writer, "set", castle, "secrets.operators", json.dumps(castello(reader, "identity", "show").split()))
        castello(writer, "generate", castle, "--out", "first")
        secrets = castello(writer, "secrets", "export", castle)
        self.assertIn("bootstraptoken", secrets)
        self.assertEqual(castello(reader, "secrets", "export", castle), secrets)

        # Encryption is random, but Castello keeps the ciphertext of an unchanged file. So only those files are copied.
        first = files_in(folder / "first")
        self.assertGreater(len(first), 40)
        shutil.copytree(folder / "first", folder / "second")
        for path, content in first.items():
            if b"ENC[" not in content:
                (folder / "second" / path).unlink()
        castello(reader, "generate", castle, "--out", "second")
        self.assertEqual({path for path, _ in first.items() ^ files_in(folder / "second").items()}, set())

    def test_4_files_of_linux_open_on_windows(self):
        self.exchange(LINUX, WINDOWS, "from Linux")

    def test_5_files_of_windows_open_on_linux(self):
        self.exchange(WINDOWS, LINUX, "from Windows")

    def test_6_the_uninstaller_leaves_castles_and_keys(self):
        self.call(*WINDOWS, "secret", "remove", "age-operator")
        self.call(*WINDOWS, "identity", "new")
        recipient = self.call(*WINDOWS, "identity", "show")
        self.call(*WINDOWS, "new", windows_path(INSTALLED / "bin/mine.castle.yaml"))
        shutil.copy(SOURCE / "resources/samples/tazlab.castle.yaml", self.folder)
        self.call(*WINDOWS, "plan", "tazlab.castle.yaml", "--provider", "lab", code=2)  # leaves the lab running
        folders = (self.folder / "from Windows", PROFILE / "AppData/Local/castello")
        before = [files_in(folder) for folder in folders]
        self.uninstall()
        self.assertEqual(list(files_in(INSTALLED)), ["bin/mine.castle.yaml"])
        self.assertEqual([files_in(folder) for folder in folders], before)
        self.assertFalse(SHORTCUT.exists())
        self.assertEqual(self.user_path(), OWN_PATH)
        self.assertNotIn("Castello", self.registry(r"Software\Classes"))

        self.call("wine", self.setup, "/S")
        self.assertEqual(self.user_path(), OWN_PATH)
        self.assertEqual(self.call(*WINDOWS, "identity", "show"), recipient)


if __name__ == "__main__":
    unittest.main()
