# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""A castle of its own, whose Proxmox VE and Image Factory happen to be the lab's: real sockets, real trust."""

import json
import subprocess
import unittest

from workbench import SampleCase, on_lab


class OwnSources(SampleCase):
    def castello(self, *arguments, code=0):
        return self.ok(self.bench.run(*arguments, "--keys", "environment", **self.keys), code)

    def set(self, key, value):
        self.ok(self.bench.run("set", self.own, key, json.dumps(value)))

    def test_factory_image_and_login(self):
        self.bench.run("plan", self.castle, *on_lab())
        lab = self.bench.control(request="credentials")
        identity = subprocess.run(["age-keygen"], capture_output=True, text=True, check=True).stdout
        self.keys = {"CASTELLO_SECRET_PROXMOX": lab["token"], "SOPS_AGE_KEY": identity}
        self.own = self.bench.folder / "own.castle.yaml"
        self.ok(self.bench.run("new", self.own))
        self.set("components", {})
        self.set("gitops", {})
        self.set("providers.home", {"type": "proxmox", "url": lab["url"], "fingerprint": lab["fingerprint"],
                                    "credentials": "proxmox", "pool": "tazlab", "bridges": {"lan": "vmbr0"},
                                    "storage": {"disks": "local-lvm", "images": "local"}})
        self.set("secrets.operators", self.castello("identity", "show").out.split())
        self.set("sources.imageFactory", lab["factoryUrl"])
        self.own.write_text(self.own.read_text().replace("192.168.1.", "127.77.1."))  # a plan knocks at them
        self.assertIn("Image Factory could not be queried", self.plan())

        server = lab["factoryUrl"].removeprefix("https://")
        self.set("sources.authorities", {server: lab["authority"]})
        self.assertNotIn("Image Factory", self.plan())

        without_template = self.own.read_text()
        self.set("providers.home.template", "absent")
        refused = self.castello("provider", "check", self.own, code=1).err
        self.assertRegex(refused, r"own\.castle\.yaml: error: \S+ has no template absent")
        self.set("providers.home.template", "talos")
        self.bench.run("plan", self.own, *on_lab())  # the lab gets the template that a castle names
        self.assertNotIn("has no template", self.bench.run("provider", "check", self.own, "--keys", "environment", **self.keys).err)
        self.own.write_text(without_template)

        self.set("sources.authorities", {})
        self.assertIn(lab["factoryUrl"] + "/image/", self.castello("images", "add", self.own).out)
        self.assertIn("is not the image file", self.castello("images", "add", self.own, self.own, code=1).err)
        image = self.bench.folder / "nocloud-amd64.qcow2"
        image.write_bytes(b"QFI\xfb" + bytes(1000))
        self.castello("images", "add", self.own, image)
        self.assertNotIn("Image Factory", self.plan())  # the server is still storing the file
        self.assertEqual([it["needed"] for it in self.castello("images", "list", self.own, "--json").json()["images"]], [True])

        self.set("versions.talos", "v1.13.7")
        self.assertIn("pvesm free local:import/talos-v1.13.9", self.castello("images", "prune", self.own, "--yes", code=1).err)

        self.set("sources.credentials", {server: "registry"})
        self.assertIn("has no credentials entry “registry”", self.plan())
        self.keys["CASTELLO_SECRET_REGISTRY"] = "robot:CANARY\nfor harbor.lan:443"
        self.assertIn("harbor.lan:443", self.plan())
        self.keys["CASTELLO_SECRET_REGISTRY"] = "robot:CANARY"
        self.castello("generate", self.own, "--out", "out")
        files = [path.read_text() for path in (self.bench.folder / "out").rglob("*.yaml")]
        self.assertTrue(any("data: ENC[" in text for text in files))
        self.assertFalse(any("CANARY" in text for text in files))

    def plan(self):
        """What stands in its way; the lab's clock always does."""
        return self.bench.run("plan", self.own, "--keys", "environment", **self.keys).err


if __name__ == "__main__":
    unittest.main()
