# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""Each folder of findings/cases in CASTELLO_SHARED: a file that a user wrote, and what Castello must make of it."""

import json
import os
import pathlib
import re
import shutil
import sys
import unittest

from workbench import SOURCE, SampleCase, on_lab

SHARED = pathlib.Path(os.environ.get("CASTELLO_SHARED", SOURCE.parent / "shared"))
CASES = SHARED / "findings/cases"
# The exit code of validate, and what it says.
VALIDATED = {
    "01": (0, "needs the extension siderolabs/tailscale"),
    "02": (1, r"access token(?s:.*)\$\(secret:patch-NAME\)"),
    "06": (1, "use ssh://git@git.home.arpa/me/fleet.git"),
    "07": (0, "valid"),
    "08": (0, "valid"),
    "09": (1, r"(?s)(typographic quotes.*){3}"),
    "10": (1, r"(?s)\[a, b\].*\{disk: ssd\}.*\{disk: ssd\}"),
    "11": (1, "Put a space after the colon"),
    "12": (0, "valid"),
    "13": (0, "valid"),
    "14": (0, "valid"),
    "15": (0, "fetches shop without its login"),
    "16": (0, "valid"),
    "18": (0, "but not to Flux; set cluster.proxy"),
    "20": (1, "aliases expand to more than"),
}
# The cases only propose these keys.
RENAMED = {"raw: true": "format: none", r"hostpci:\s+- \{mapping: gpu\}": "pciDevices: [gpu]", r"usb: .*": "usbDevices: [zigbee]"}


class FieldCases(SampleCase):
    def case(self, number):
        folder = self.bench.folder / number
        shutil.copytree(next(CASES.glob(number + "-*")), folder, copy_function=shutil.copyfile, dirs_exist_ok=True)
        for file in folder.glob("c.castle.yaml"):
            for old, new in RENAMED.items():
                file.write_text(re.sub(old, new, file.read_text()))
        return folder

    def imported(self, number):
        castle = self.bench.folder / f"{number}.castle.yaml"
        return self.ok(self.bench.run("import", self.case(number), "--out", castle)), castle

    def test_every_folder_has_a_test(self):
        tested = {*VALIDATED, *(name[5:7] for name in dir(self) if re.match(r"test_\d\d", name))}
        self.assertEqual({folder.name[:2] for folder in CASES.iterdir()}, tested)

    def test_validate(self):
        for number, (code, words) in VALIDATED.items():
            with self.subTest(number):
                outcome = self.ok(self.bench.run("validate", self.case(number) / "c.castle.yaml"), code)
                self.assertRegex(outcome.out + outcome.err, words)
                self.assertNotIn("madeUp", outcome.out + outcome.err)

    def test_03_vms_and_nodes_are_the_same_machines(self):
        text = self.imported("03")[1].read_text()
        self.assertEqual(re.findall(r"count: (\d+)", text), ["1", "1"])
        self.assertEqual(text.count("systemDisk: 60GiB"), 2)
        self.assertIn("address: 10.7.0.40", text)

    def test_04_a_missing_gateway_is_reported(self):
        outcome, castle = self.imported("04")
        self.assertIn("no gateway was found", outcome.out)
        self.assertIn("have no gateway", repr(self.ok(self.bench.run("validate", castle))))

    def test_05_a_makefile_is_skipped(self):
        self.assertEqual(self.imported("05")[1].read_text().count("count: 1"), 2)

    def test_16_parameters_fit_the_recorded_api_schema(self):
        castle = self.case("16") / "c.castle.yaml"
        self.ok(self.bench.run("set", castle, "groups.worker.secureBoot", "true"))
        self.ok(self.bench.run("deploy", castle, "--yes", *on_lab()))
        self.addCleanup(self.bench.lab, "reset")
        vmid = next(vm["vmid"] for vm in self.bench.api("/cluster/resources?type=vm") if vm["name"] == "worker-1")
        config = self.bench.api(f"/nodes/pve/qemu/{vmid}/config")
        node = {"children": json.loads((SHARED / "pve/api-schema-live.json").read_text())}
        for name in ("nodes", "{node}", "qemu"):
            node = next(child for child in node["children"] if child["text"] == name)
        schema = node["info"]["POST"]["parameters"]["properties"]
        for key in ("hostpci0", "usb0", "tpmstate0"):
            described = schema.get(key) or schema[key[:-1] + "[n]"]
            for option in re.findall(r"([\w-]+)=", config[key]):
                self.assertIn(f",{option}=<", described["typetext"])

    def test_17_a_helmfile_installs_before_flux(self):
        folder = self.case("17")
        self.assertIn("No problems found", self.ok(self.bench.run("flux", "doctor", "17")).out)  # by a relative path
        shutil.rmtree(folder / "bootstrap")
        self.assertIn("flux-definition-order", self.ok(self.bench.run("flux", "doctor", folder), 2).out)

    def test_19_an_existing_repository_serves_two_clusters(self):
        folder = self.case("19")
        remote = self.bench.folder / "state/lab/git/git.home.arpa/me/old.git"
        for arguments in (["init", "--bare", "-b", "main", remote], ["init", "-b", "main"], ["add", "."],
                          ["-c", "user.name=a", "-c", "user.email=a@a.test", "commit", "-m", "first"], ["push", remote, "main"]):
            self.ok(self.bench.run_raw(["git", *arguments], cwd=folder / "repository"))
        first, second = folder / "c.castle.yaml", self.bench.folder / "staging.castle.yaml"
        second.write_text(first.read_text().replace("production", "staging").replace("192.168.1.", "192.168.2."))
        for castle in (first, second):
            self.ok(self.bench.run("deploy", castle, "--yes", *on_lab()))
        self.assertIn("helmrelease/longhorn-system/longhorn", self.bench.run("health", first, "--json", *on_lab()).out)
        self.ok(self.bench.run("plan", first, *on_lab()))


if __name__ == "__main__":
    if not CASES.is_dir():
        print("skipped: needs findings/cases in CASTELLO_SHARED")
        sys.exit(77)
    unittest.main()
