# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""The exported project with OpenTofu and the real Proxmox provider in the lab. Stand-ins replace the Talos resources, and keep
their lifecycle blocks."""

import os
import re
import sys
import time
import unittest

from realtofu import Project, missing
from workbench import SampleCase, on_lab

NOTHING = "No changes. Your infrastructure matches the configuration."
CONFIG = 'terraform_data.config_home["{}"]'
BOOTSTRAP = "terraform_data.bootstrap_cluster[0]"


class ProxmoxOnlyProject(Project):
    providers = ("bpg/proxmox",)

    def export(self):
        outcome = self.bench.run("export", "tofu", self.castle, "--out", self.folder, "--provider", "lab")
        assert outcome.code == 0, outcome
        self.do_without_the_factory_resource()
        (self.folder / "versions.tf").write_text('terraform {\n  required_providers {\n    proxmox = { source = "bpg/proxmox" }\n  }\n}\n')
        (self.folder / "secrets.tf").write_text("locals { logins = {} }\n")
        for name in ("talos.tf", "proxmox-home.tf"):
            text = re.sub(r"(?ms)^ephemeral .*?^}\n", "", (self.folder / name).read_text())
            text = re.sub(r"(?m)^  (node|\w+_wo) +=.*\n", "", text)
            for resource, stand_in in (("talos_machine_configuration_apply", "config_"), ("talos_machine_bootstrap", "bootstrap_")):
                text = text.replace(f'"{resource}" "', f'"terraform_data" "{stand_in}').replace(f"{resource}.", f"terraform_data.{stand_in}")
            (self.folder / name).write_text(text)

    def created(self):
        """Applies, and returns the addresses of the resources that were created."""
        self.apply()
        return set(re.findall(r"(?m)^(\S+): Creation complete", self.last.out))


class VmCase(SampleCase):
    SETTINGS = ()

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        for path, value in (("groups.worker.count", "1"), ("components.longhorn.replicas", "1"), *cls.SETTINGS):
            outcome = cls.bench.run("set", cls.castle, path, value)
            assert outcome.code == 0, outcome
        cls.project = ProxmoxOnlyProject(cls.bench, cls.castle)

    def vms(self):
        return {vm["name"]: vm["vmid"] for vm in self.bench.control(request="status")["vms"]}

    def task(self, path, method):
        """Runs a task of Proxmox VE, and returns its exit status."""
        upid = self.bench.api(f"/nodes/pve/qemu/{path}", method)
        deadline = time.monotonic() + 60
        while (status := self.bench.api(f"/nodes/pve/tasks/{upid}/status"))["status"] == "running":
            self.assertLess(time.monotonic(), deadline)
        return status["exitstatus"]

    def delete(self, name):
        vmid = self.vms()[name]
        self.assertEqual([self.task(f"{vmid}/status/stop", "POST"), self.task(vmid, "DELETE")], ["OK", "OK"])


class DeletedVms(VmCase):
    def test_come_back_configured_and_only_a_new_cluster_is_bootstrapped(self):
        self.project.export()
        self.assertIn(BOOTSTRAP, self.project.created())
        self.assertEqual(self.project.says("plan"), NOTHING, self.project.last)
        self.delete("controlplane-1")
        created = self.project.created()
        self.assertEqual({name for name in created if "config_" in name or "bootstrap_" in name}, {CONFIG.format("controlplane-1")})
        for number in (1, 2, 3):
            self.delete(f"controlplane-{number}")
        self.assertLessEqual({BOOTSTRAP, CONFIG.format("controlplane-3")}, self.project.created())
        self.assertEqual(self.project.says("plan"), NOTHING, self.project.last)


class NewTalosVersion(VmCase):
    SETTINGS = (("groups.controlplane.count", "1"), ("providers.home.image", "iso"))

    def test_keeps_the_isos_that_vms_use(self):
        self.project.export()
        self.project.apply()
        self.project.edit(r'(talos += )"v[0-9.]+"', r'\1"v1.13.10"')
        self.project.set_workers(2)
        self.assertIn("0 changed, 0 destroyed", self.project.apply())
        volumes = " ".join(self.bench.control(request="status")["volumes"])
        for name, vmid in self.vms().items():
            iso = self.bench.api(f"/nodes/pve/qemu/{vmid}/config")["ide0"].split(",")[0]
            self.assertIn(iso.split("/")[-1], volumes)
            self.assertEqual("v1.13.10" in iso, name == "worker-2")


class SilentGuestAgent(VmCase):
    SETTINGS = (("groups.controlplane.count", "1"),)

    def test_does_not_hold_up_a_plan(self):
        self.ok(self.bench.run("deploy", self.castle, *on_lab("--yes")))
        self.project.export()
        self.ok(self.bench.lab("mishap", "silent-agent"))
        self.assertEqual(self.project.says("plan", timeout=120), "Plan: 2 to import, 0 to add, 0 to change, 0 to destroy.")
        self.project.apply(timeout=120)
        self.assertEqual(self.project.says("plan", timeout=120), NOTHING, self.project.last)


if __name__ == "__main__":
    if missing(ProxmoxOnlyProject.providers) or "CASTELLO_CONFORMANCE" not in os.environ:
        print("skipped: ./dev conformance tofu installs OpenTofu and its Proxmox provider, and runs this test")
        sys.exit(77)
    unittest.main()
