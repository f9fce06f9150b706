# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""Machines cloned from a template that a person made: six of them ready, and the template stays as it was."""

import signal
import time
import unittest

from workbench import SampleCase, on_lab

TEMPLATE = "talos-template"


class Template(SampleCase):
    def status(self):
        return self.bench.lab("status", "--json").json()

    def template(self):
        """Its VMID, its configuration, and the volumes that are its own."""
        vmid = next(vm["vmid"] for vm in self.status()["vms"] if vm["name"] == TEMPLATE)
        own = [volume for volume in self.status()["volumes"] if f"-{vmid}-" in volume]
        return vmid, self.bench.api(f"/nodes/pve/qemu/{vmid}/config"), own

    def machines(self):
        status = self.ok(self.bench.run("status", self.castle, "--json", *on_lab())).json()
        return {machine["name"]: machine for machine in status["machines"]}

    def test_1_the_plan_says_what_is_cloned(self):
        self.ok(self.bench.run("set", self.castle, "providers.home.template", TEMPLATE))
        self.ok(self.bench.run("validate", self.castle))
        plan = self.ok(self.bench.run("plan", self.castle, "--json", *on_lab()), 2).json()
        type(self).before = self.template()
        creates = [step for step in plan["steps"] if step["kind"] == "create-vm"]
        self.assertEqual([step["template"] for step in creates], [self.before[0]] * 6)
        self.assertNotIn("ensure-image", [step["kind"] for step in plan["steps"]])
        text = self.ok(self.bench.run("plan", self.castle, *on_lab()), 2).out
        self.assertIn(f"template = {self.before[0]} ({TEMPLATE})", text)

    def test_2_killed_after_the_clone_call_the_next_deploy_goes_on(self):
        run = self.bench.start("deploy", self.castle, "--yes", "--provider", "lab", "--speed", "10")
        try:
            deadline = time.monotonic() + 60
            while self.status()["requests"]["changes"].get("POST clone", 0) == 0:
                self.assertLess(time.monotonic(), deadline, "no clone call came")
        finally:
            run.send_signal(signal.SIGKILL)
            run.communicate()
        self.ok(self.bench.run("deploy", self.castle, "--yes", *on_lab()))
        machines = self.machines()
        self.assertEqual(sorted(machines), ["controlplane-1", "controlplane-2", "controlplane-3",
                                            "worker-1", "worker-2", "worker-3"])
        for name, machine in machines.items():
            self.assertTrue(machine["ready"], (name, machine))
        self.assertEqual(len(self.status()["vms"]), 7)  # nothing twice

    def test_3_clones_are_machines_like_others(self):
        self.assertIn("No changes", self.ok(self.bench.run("plan", self.castle, *on_lab())).out)
        worker = self.machines()["worker-1"]
        config = self.bench.api(f"/nodes/pve/qemu/{worker['vmid']}/config")
        self.assertNotIn("clone", config["description"])
        self.assertNotIn("talos", config["tags"].split(";"))
        self.assertIn("ip=192.168.1.155/24", config["ipconfig0"])
        self.assertEqual(int(config["memory"]), 8192)
        self.assertIn("100G", config["scsi1"])
        self.assertEqual(self.status()["requests"]["changes"].get("POST qemu", 0), 0)
        self.assertEqual(self.status()["requests"]["changes"].get("POST download-url", 0), 0)

    def test_4_before_its_time_is_over_it_stays(self):
        expired = ("destroy", self.castle, "--expired", "--yes", *on_lab())
        outcome = self.bench.run(*expired)
        self.assertEqual(outcome.code, 1)
        self.assertIn("metadata.lifetime", outcome.err)
        self.ok(self.bench.run("set", self.castle, "metadata.lifetime", "7d"))
        self.assertIn("so it was not destroyed", self.ok(self.bench.run(*expired)).out)
        self.assertEqual(len(self.status()["vms"]), 7)

    def test_5_destroy_leaves_the_template_byte_for_byte(self):
        self.assertEqual(self.template(), self.before)
        self.ok(self.bench.run("set", self.castle, "metadata.lifetime", "1m"))
        self.ok(self.bench.run("destroy", self.castle, "--expired", "--yes", *on_lab()))
        self.assertEqual([vm["name"] for vm in self.status()["vms"]], [TEMPLATE])
        self.assertEqual(self.template(), self.before)
        volumes = [volume for volume in self.status()["volumes"] if "vm-" in volume or "base-" in volume]
        self.assertEqual(sorted(volumes), sorted(self.before[2]))

    def test_6_what_is_wrong_with_a_template_is_said_before_anything_is_done(self):
        vmid = self.before[0]
        # By its number: Proxmox lists a new VM's name only after some seconds.
        self.ok(self.bench.run("set", self.castle, "providers.home.template", "901"))
        self.assertEqual(self.bench.control(request="addVm", vmid=901, name="no-template", pool="tazlab"), {})
        outcome = self.bench.run("deploy", self.castle, "--yes", *on_lab())
        self.assertNotEqual(outcome.code, 0, outcome)
        self.assertIn("qm template 901", outcome.out + outcome.err)
        self.ok(self.bench.run("set", self.castle, "providers.home.template", str(vmid)))
        self.bench.control(request="withhold", path=f"/vms/{vmid}", privilege="VM.Clone")
        outcome = self.bench.run("deploy", self.castle, "--yes", *on_lab())
        self.assertNotEqual(outcome.code, 0, outcome)
        self.assertIn(f"lacks VM.Clone on the path /vms/{vmid}", outcome.out + outcome.err)
        self.assertIn(f"pveum acl modify /vms/{vmid}", outcome.out + outcome.err)


if __name__ == "__main__":
    unittest.main()
