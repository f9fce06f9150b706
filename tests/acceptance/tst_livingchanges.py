# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""A cluster that lives is changed: by its castle, by hand, and by a run that is killed in the middle."""

import signal
import time
import unittest

from workbench import SampleCase, on_lab


class LivingChanges(SampleCase):
    def status(self):
        return self.ok(self.bench.lab("status", "--json")).json()

    def vms(self):
        return {vm["name"]: vm for vm in self.status()["vms"]}

    def config(self, name):
        return self.bench.api(f"/nodes/pve/qemu/{self.vms()[name]['vmid']}/config")

    def set(self, *edits):
        for path, value in zip(edits[::2], edits[1::2], strict=True):
            self.ok(self.bench.run("set", self.castle, path, value))

    def plan(self, code=2):
        return self.ok(self.bench.run("plan", self.castle, *on_lab()), code).out

    def deploy(self):
        """After every deploy: all ready, nothing cordoned, nothing left to do, one cluster."""
        self.ok(self.bench.run("deploy", self.castle, "--yes", *on_lab()))
        machines = self.ok(self.bench.run("status", self.castle, "--json", *on_lab())).json()["machines"]
        for machine in machines:
            self.assertTrue(machine["ready"], machine)
        self.assertIn("No changes", self.plan(0))
        self.assertEqual(self.status()["bootstraps"], 1)

    def test_1_what_runs_takes_a_setting_and_what_must_restarts(self):
        self.deploy()
        before = self.vms()
        self.set("networks.lan.dns", "[192.168.1.2]", "groups.worker.memory", "10GiB")
        plan = self.plan()
        self.assertIn("0 to create, 6 to change, 0 to destroy", plan)
        self.assertIn("memory: 8GiB → 10GiB", plan)
        self.assertIn("machine config: changed values in address", plan)
        self.deploy()
        after = self.vms()
        restarted = {name for name, vm in after.items() if vm["since"] != before[name]["since"]}
        self.assertEqual(restarted, {"worker-1", "worker-2", "worker-3"})
        self.assertEqual(int(self.config("worker-2")["memory"]), 10240)

    def test_2_a_change_by_hand_is_named_and_mended(self):
        vmid = self.vms()["worker-3"]["vmid"]
        self.bench.api(f"/nodes/pve/qemu/{vmid}/config", "PUT", cores=1)
        plan = self.plan()
        self.assertIn("0 to create, 1 to change, 0 to destroy", plan)
        self.assertIn("cores: 1 → 4", plan)
        self.deploy()
        self.assertEqual(int(self.config("worker-3")["cores"]), 4)

    def test_3_killed_while_a_machine_is_away(self):
        self.set("groups.worker.systemDisk", "50GiB", "groups.worker.dataDisks.backup", "20GiB")
        run = self.bench.start("deploy", self.castle, "--yes", "--provider", "lab", "--speed", "10")
        try:
            deadline = time.monotonic() + 120
            while all(vm["running"] for vm in self.vms().values()):
                self.assertLess(time.monotonic(), deadline, "no machine was shut down")
        finally:
            run.send_signal(signal.SIGKILL)
            run.communicate()
        self.deploy()
        for name in ("worker-1", "worker-2", "worker-3"):
            config = self.config(name)
            self.assertIn("size=50G", config["scsi0"])
            self.assertIn("size=20G", config["scsi2"])

    def test_4_control_planes_move_one_by_one(self):
        before = self.vms()
        self.set("groups.controlplane.addresses.lan", "192.168.1.180-192.168.1.183")
        plan = self.plan()
        self.assertIn("3 to create, 0 to change, 3 to destroy", plan)
        self.assertIn("-/+ controlplane-1", plan)
        self.assertRegex(plan, r"(?s)\nReboots: 3 nodes are recreated.*\nData loss: .*\nExposure: .*\nCost: No cloud cost")
        self.deploy()
        after = self.vms()
        self.assertEqual(after["controlplane-2"]["address"], "192.168.1.181")
        self.assertEqual(after["worker-1"]["since"], before["worker-1"]["since"])

    def test_4a_the_cluster_moves_to_another_endpoint(self):
        self.set("cluster.endpoint.vip", "192.168.1.240")
        self.deploy()
        kubeconfig = self.ok(self.bench.run("kubeconfig", self.castle, "--provider", "lab"))
        self.assertIn("client-certificate-data", kubeconfig.out)

    def test_4b_a_worker_moves_with_its_disks(self):
        disks = self.config("worker-1")["scsi1"]
        self.set("groups.worker.addresses.lan", "192.168.1.200-192.168.1.219")
        self.assertIn("address: 192.168.1.155 → 192.168.1.200", self.plan())
        self.deploy()
        self.assertEqual(self.vms()["worker-1"]["address"], "192.168.1.200")
        self.assertEqual(self.config("worker-1")["scsi1"], disks)

    def test_5_each_takes_over_the_address_of_the_next(self):
        self.set("groups.worker.addresses.lan", "192.168.1.201-192.168.1.219")
        self.deploy()
        self.assertEqual(self.vms()["worker-1"]["address"], "192.168.1.201")

    def test_5a_a_plan_is_kept_and_done_later_or_not_at_all(self):
        self.set("groups.worker.cores", "5")
        kept = self.bench.folder / "plan.json"
        self.ok(self.bench.run("plan", self.castle, "--out", kept, *on_lab()), 2)
        self.set("groups.worker.cores", "6")
        refused = self.ok(self.bench.run("deploy", self.castle, "--plan", kept, *on_lab()), 1)
        self.assertIn("Create the plan again", refused.err)
        self.set("groups.worker.cores", "5")
        self.ok(self.bench.run("deploy", self.castle, "--plan", kept, *on_lab()))
        self.assertEqual(int(self.config("worker-1")["cores"]), 5)
        kept.write_text("{}")
        damaged = self.ok(self.bench.run("deploy", self.castle, "--plan", kept, *on_lab()), 1)
        self.assertIn("plan.json", damaged.err)

    def test_6_another_group_takes_over_the_addresses(self):
        text = self.castle.read_text()
        self.assertEqual(text.count("\n  worker:\n"), 1)
        self.castle.write_text(text.replace("\n  worker:\n", "\n  agent:\n"))
        self.assertIn("3 to create, 0 to change, 3 to destroy", self.plan())
        self.deploy()
        self.assertEqual(self.vms()["agent-1"]["address"], "192.168.1.201")

    def test_7_what_is_protected_stays(self):
        self.set("metadata.protected", "true", "groups.controlplane.addresses.lan", "192.168.1.190-192.168.1.193")
        refused = self.ok(self.bench.run("deploy", self.castle, "--yes", *on_lab()), 1)
        self.assertIn("protected", refused.err)


if __name__ == "__main__":
    unittest.main(failfast=True)
