# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""The export without OpenTofu, and what the lab owes its providers."""

import sys
import shutil
import unittest
import urllib.error

from workbench import SampleCase, on_lab

THROUGH_THE_PROXY = """
import http.client, os, sys, urllib.parse
proxy = urllib.parse.urlsplit(os.environ["HTTPS_PROXY"])
connection = http.client.HTTPConnection(proxy.hostname, proxy.port)
connection.set_tunnel(sys.argv[1], 50000)
connection.connect()
"""


class ExportTofu(SampleCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        for path, value in (("components.longhorn.replicas", "1"), ("groups.controlplane.count", "1"), ("groups.worker.count", "1")):
            assert cls.bench.run("set", cls.castle, path, value).code == 0
        deployed = cls.bench.run("deploy", cls.castle, "--yes", *on_lab())
        assert deployed.code == 0, deployed

    def export(self):
        return self.ok(self.bench.run("export", "tofu", self.castle, "--out", "tofu", "--provider", "lab", "--json"))

    def test_1_writes_a_project_that_reads_back(self):
        self.assertEqual(self.export().json()["living"], 2)
        self.assertIn("ENC[", (self.bench.folder / "tofu/talos/secrets.sops.yaml").read_text())
        self.bench.run("import", "tofu", "--out", "back.castle.yaml")
        self.assertIn("vmids: 420-499", (self.bench.folder / "back.castle.yaml").read_text())

    def test_1_writes_a_project_that_reads_back_without_its_comments(self):
        copy = shutil.copytree(self.bench.folder / "tofu", self.bench.folder / "bare")
        variables = copy / "castle.auto.tfvars"
        variables.write_text("".join(line for line in variables.read_text().splitlines(True) if not line.startswith("#")))
        self.bench.run("import", "bare", "--out", "bare.castle.yaml")
        self.assertIn("vmids: 420-499", (self.bench.folder / "bare.castle.yaml").read_text())

    def test_2_leaves_what_somebody_changed(self):
        variables = self.bench.folder / "tofu/castle.auto.tfvars"
        variables.write_text(variables.read_text().replace("4GiB", "6GiB"))
        outcome = self.export()
        self.assertEqual(outcome.json()["leftAlone"], ["castle.auto.tfvars"])
        self.assertIn("groups.controlplane.memory is 6GiB in the OpenTofu file and 4GiB in the castle", outcome.err)

    def test_3_names_the_rights_of_a_token(self):
        commands = self.ok(self.bench.run("provider", "commands", self.castle, "--for", "tofu")).out
        self.assertIn("pveum acl modify /vms --users castello-tofu@pve", commands)
        self.assertNotIn("/vms", self.ok(self.bench.run("provider", "commands", self.castle)).out)

    def test_4_the_proxy_leads_into_the_lab_only(self):
        self.ok(self.bench.lab("exec", "--", sys.executable, "-c", THROUGH_THE_PROXY, "192.168.1.151"))
        self.assertIn("502", self.ok(self.bench.lab("exec", "--", sys.executable, "-c", THROUGH_THE_PROXY, "127.0.0.1"), 1).err)
        self.assertIn("is it installed", self.ok(self.bench.lab("exec", "--", "no-such-program"), 1).err)

    def test_5_the_token_may_not_ask_the_guest_agent(self):
        """The Proxmox provider would wait 15 minutes for an agent that does not answer."""
        self.assertNotIn("GuestAgent", self.ok(self.bench.run("provider", "commands", self.castle, "--for", "tofu")).out)
        with self.assertRaises(urllib.error.HTTPError) as refused:
            self.bench.api("/nodes/pve/qemu/400/agent/network-get-interfaces")
        self.assertEqual(refused.exception.code, 403)

    def test_6_paths_are_read_as_proxmox_reads_them(self):
        self.assertEqual(self.bench.api("/nodes/pve//qemu/400/config/")["name"], "controlplane-1")
        image = self.bench.api("/nodes/pve/storage/local/content")[0]["volid"]
        self.assertEqual(self.bench.api("/nodes/pve/storage/local/content/" + image.split(":")[1])["format"], "qcow2")
        with self.assertRaises(urllib.error.HTTPError) as refused:
            self.bench.api("/nodes/pve/storage/local-lvm/content/" + image)
        self.assertEqual(refused.exception.code, 400)


if __name__ == "__main__":
    unittest.main()
