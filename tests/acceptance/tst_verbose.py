# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""A whole life with --verbose: every backend logs its calls, and no secret is in the output, the log or the report."""

import base64
import tarfile
import unittest

from workbench import CASTELLO, SPEED, SampleCase, on_lab


def encodings(secret):
    """The secret, and the part of its base64 form that is the same at each of the three possible offsets."""
    plain = secret.encode()
    return [secret, *(base64.b64encode(plain[start:]).decode()[:-4] for start in range(3))]


class Verbose(SampleCase):
    def set(self, key, value):
        self.ok(self.bench.run("set", self.castle, key, value))

    def verbose(self, command, *arguments):
        outcome = self.ok(self.bench.run(command, self.castle, *arguments, "--verbose"))
        self.output += outcome.out + outcome.err
        return outcome

    def secrets(self):
        revealed = self.ok(self.bench.run_raw([str(CASTELLO.parent / "castello-reveal")])).out
        return {value for line in revealed.splitlines() if len(value := line.partition("\t")[2]) >= 16}

    def test_a_whole_life_leaks_nothing(self):
        self.output = ""
        for key, value in (("groups.controlplane.count", 1), ("groups.worker.count", 1), ("components.longhorn.replicas", 1),
                           ("components.backups", "{target: 's3://castles@eu-central-1/tazlab/'}"),
                           ("providers.cloud", "{type: aws, region: eu-central-1}")):
            self.set(key, value)
        self.verbose("deploy", "--yes", *on_lab())
        self.set("versions.talos", "v1.14.0")
        self.verbose("deploy", "--yes", *on_lab())
        self.verbose("backup", *on_lab())
        self.verbose("move", "--to", "cloud", "--yes", *on_lab())
        secrets = self.secrets()
        self.verbose("destroy", "--yes", "--provider", "lab/cloud", "--speed", SPEED)
        self.verbose("report", "--yes", *on_lab())

        log = "".join(path.read_text() for path in (self.bench.folder / "state").glob("castello.log*"))
        with tarfile.open(self.bench.folder / "tazlab-report.tar.gz") as archive:
            report = {name: archive.extractfile(name).read().decode() for name in archive.getnames()}
        for line in (r"proxmox: POST \S+/qemu -> 200 \(\d+ ms\)", r"talos: Bootstrap \S+ -> Ok", r"kubernetes: GET \S+/nodes -> 200",
                     r"git: push main -> ok", r"imagefactory: POST \S+/schematics", r"aws: RunInstances \S+ -> 200",
                     r"run: \S+ running waiting for the Talos API"):
            self.assertRegex(self.output, line)
            self.assertRegex(log, line)
        self.assertIn("aws: TerminateInstances", report["castello.log"])
        self.assertNotIn("github.com/tazlab", report["castello.log"])

        self.assertGreaterEqual(len(secrets), 20)
        everything = self.output + log + "".join(report.values())
        self.assertEqual([secret for secret in secrets if any(form in everything for form in encodings(secret))], [])

    def test_without_the_option_only_the_file_has_the_calls(self):
        castle = self.bench.sample("quiet.castle.yaml")
        self.ok(self.bench.run("set", castle, "metadata.name", "quiet"))
        self.assertNotIn("proxmox: GET", self.bench.run("plan", castle, *on_lab()).err)
        self.assertIn(" quiet proxmox: GET", (self.bench.folder / "state/castello.log").read_text())


if __name__ == "__main__":
    unittest.main()
