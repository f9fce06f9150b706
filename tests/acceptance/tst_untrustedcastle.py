# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""A castle file and its clone may come from somebody else, and disks and pipes may fail."""

import json
import re
import shutil
import subprocess
import unittest

from workbench import Workbench, on_lab


class UntrustedCastle(unittest.TestCase):
    def setUp(self):
        self.bench = Workbench()
        self.addCleanup(self.bench.stop)
        self.bench.keep_flux_release()
        self.keys = {"SOPS_AGE_KEY": subprocess.run(["age-keygen"], capture_output=True, text=True, check=True).stdout}
        self.repository = self.bench.folder / "castles"
        (self.repository / ".git").mkdir(parents=True)
        self.mine = self.new_castle("mine")
        self.castello("generate", self.mine)

    def castello(self, *arguments, code=0):
        outcome = self.bench.run(*arguments, "--keys", "environment", **self.keys)
        self.assertEqual(outcome.code, code, outcome)
        return outcome

    def set(self, castle, key, value):
        outcome = self.bench.run("set", castle, key, json.dumps(value))
        self.assertEqual(outcome.code, 0, outcome)

    def new_castle(self, name):
        castle = self.repository / name / f"{name}.castle.yaml"
        castle.parent.mkdir()
        self.assertEqual(self.bench.run("new", castle).code, 0)
        self.set(castle, "components", {})
        self.set(castle, "gitops", {})
        self.set(castle, "secrets.operators", self.castello("identity", "show").out.split())
        return castle

    def test_the_bundle_of_another_castle_is_never_encrypted_for_its_author(self):
        theirs = self.new_castle("theirs")
        author = "age1qglrhuy9luggpjvygmf3kk9fnlr87yawae94rn32mhykptu74vhsjcgw2m"
        self.set(theirs, "secrets.operators", [author])
        bundle = self.mine.parent / "talos/secrets.sops.yaml"
        for way in ("path", "link", "copy"):
            with self.subTest(way):
                own = theirs.parent / "talos/secrets.sops.yaml"
                shutil.rmtree(own.parent, ignore_errors=True)
                own.parent.mkdir()
                self.set(theirs, "secrets.bundle", "../mine/talos/secrets.sops.yaml" if way == "path" else "talos/secrets.sops.yaml")
                if way == "link":
                    own.symlink_to(bundle)
                elif way == "copy":
                    shutil.copy(bundle, own)
                for command in (("export", "tofu", theirs, "--offline"), ("generate", theirs)):
                    self.assertIn("may belong to another castle", self.castello(*command, code=1).err)
                readable = [path for path in self.repository.rglob("*.sops.yaml") if author in path.read_text()]
                self.assertEqual(readable, [])

    def test_links_do_not_lead_an_export_out_of_its_folder(self):
        outside = self.bench.folder / "outside"
        outside.mkdir()
        export = ("export", "tofu", self.mine, "--offline")
        self.castello(*export)
        tofu = self.mine.parent / "tofu"
        [checksums] = (tofu / ".castello").iterdir()

        shutil.copy(tofu / "README.md", outside / "keep.txt")
        (tofu / "l").symlink_to(outside)
        [line] = [line for line in checksums.read_text().splitlines() if line.endswith("  README.md")]
        checksums.write_text(checksums.read_text() + line.replace("README.md", "l/keep.txt") + "\n")
        self.castello(*export)
        self.assertTrue((outside / "keep.txt").exists())

        for link in (checksums, tofu / "README.md"):
            link.unlink()
            link.symlink_to(outside / "new.txt")
            self.assertIn("points outside", self.castello(*export, code=1).err)
            self.assertFalse((outside / "new.txt").exists())
            link.unlink()

    def test_two_commands_on_one_key_file_keep_both_entries(self):
        keys = ("--keys", f"file:{self.bench.folder / 'keys.age'}")
        environment = {**self.bench.environment, "CASTELLO_PASSPHRASE": "shared"}
        commands = [subprocess.Popen(self.bench.command(*words, *keys), env=environment, stdin=subprocess.PIPE,
                                     stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
                    for words in (("identity", "new"), ("secret", "set", "proxmox"))]
        for command in commands:
            command.stdin.write(b"root@pam!a=b\n")
            command.stdin.close()
        self.assertEqual([command.wait() for command in commands], [0, 0])
        for words in (("identity", "show"), ("secret", "allow", "proxmox", "https://192.0.2.1:8006")):
            outcome = self.bench.run(*words, *keys, CASTELLO_PASSPHRASE="shared")
            self.assertEqual(outcome.code, 0, outcome)

    def test_output_that_cannot_be_written_is_a_failure(self):
        with open("/dev/full", "w") as full:
            export = subprocess.run(self.bench.command("secrets", "export", self.mine, "--keys", "environment"), check=False,
                                    env={**self.bench.environment, **self.keys}, stdout=full, stderr=subprocess.PIPE, text=True)
        self.assertEqual(export.returncode, 1)
        self.assertIn("the output is incomplete", export.stderr)

    def test_following_ends_with_its_reader(self):
        self.set(self.mine, "groups.controlplane.count", 1)
        self.set(self.mine, "groups.worker.count", 0)
        self.assertEqual(self.bench.run(*on_lab("deploy", self.mine, "--yes")).code, 0)
        for command in ("health", "events", "top"):
            with self.subTest(command), self.bench.start(*on_lab(command, self.mine, "--follow")) as follower:
                follower.stdout.readline()
                follower.stdout.close()
                try:
                    self.assertEqual(follower.wait(timeout=120), 1)
                finally:
                    follower.kill()  # or leaving the block waits for ever

    def test_names_steer_no_terminal_and_add_no_command(self):
        text = self.mine.read_text()
        self.mine.write_text(text.replace("name: tazlab", r'name: "x\e[2J\e]0;title\a"', 1))
        outcome = self.bench.run("validate", self.mine)
        self.assertEqual(outcome.code, 1)
        self.assertNotRegex(outcome.out + outcome.err, "[\x1b\x07]")

        self.mine.write_text(text.replace("  home:", r'  "h\ntouch X #":').replace("home/pve", r'"h\ntouch X #/pve"'))
        outcome = self.bench.run("provider", "commands", self.mine)
        self.assertEqual(outcome.code, 1)
        self.assertNotRegex(outcome.out + outcome.err, "(?m)^touch X")

    def test_a_network_name_is_no_path(self):
        self.mine.write_text(re.sub(r"\blan:", '"../../x":', self.mine.read_text()))
        outcome = self.bench.run("validate", self.mine)
        self.assertEqual(outcome.code, 1)
        self.assertIn("cannot contain slashes", outcome.out + outcome.err)

    def test_a_copy_of_a_castle_gets_its_own_backup_folder(self):
        original, copy = self.repository / "original.castle.yaml", self.repository / "copy.castle.yaml"
        self.bench.run("new", original)
        self.set(original, "components.backups", {"target": "nfs://nas.lan:/castle"})
        self.assertIn("backups in a separate folder", self.bench.run("new", copy, "--from", original).out)
        self.assertRegex(copy.read_text(), "nfs://nas.lan:/castle/castle-[0-9a-f]{8}")


if __name__ == "__main__":
    unittest.main()
