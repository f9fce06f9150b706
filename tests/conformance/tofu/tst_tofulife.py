# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""A castle's life in the lab, by Castello and OpenTofu in turn."""

import json
import os
import sys
import time
import unittest
import zipfile

from realtofu import Project, missing
from workbench import SampleCase, on_lab

NOTHING = "No changes. Your infrastructure matches the configuration."


class TofuCase(SampleCase):
    SETTINGS = ()

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        for path, value in cls.SETTINGS:
            outcome = cls.bench.run("set", cls.castle, path, value)
            assert outcome.code == 0, outcome
        cls.project = Project(cls.bench, cls.castle)

    def castello(self, command, *arguments, code=0):
        return self.ok(self.bench.run(command, self.castle, *on_lab(*arguments)), code)

    def await_ready(self, count):
        deadline = time.monotonic() + 120
        while self.castello("status").out.count(" Ready") < count:
            self.assertLess(time.monotonic(), deadline, self.castello("status"))

    def lab_status(self):
        return self.ok(self.bench.lab("status", "--json")).json()

    def take_over(self, machines):
        self.castello("deploy", "--yes")
        self.assertEqual(self.project.export()["living"], machines)
        self.ok(self.project.run("fmt", "-check", "-diff", "-recursive"))
        self.ok(self.project.run("validate"))
        planned = self.ok(self.project.run("plan"))
        self.assertTrue(f"Plan: {machines} to import, 0 to add, 0 to change, 0 to destroy." in planned.out, planned)
        self.project.apply()
        self.assertEqual(self.project.says("plan"), NOTHING, self.project.last)


class SideBySide(TofuCase):
    def test_1_takes_over_with_an_empty_plan(self):
        self.take_over(6)
        self.castello("plan")

    def test_2_a_fourth_worker_is_castellos_own(self):
        self.project.set_workers(4)
        self.assertIn("0 changed, 0 destroyed", self.project.apply())
        self.assertEqual(json.loads(self.project.run("output", "-json", "made_on_home").out)["worker-4"], "OpenTofu")
        self.assertIn("OpenTofu created and that are not in the castle: worker-4.", self.castello("plan", code=2).out)
        self.ok(self.bench.run("set", self.castle, "groups.worker.count", "4"))
        self.await_ready(7)
        self.assertIn("No changes", self.castello("plan").out)

    def test_3_and_goes_again(self):
        self.project.set_workers(3)
        self.assertIn("0 added, 0 changed", self.project.apply())
        self.assertEqual(len(self.lab_status()["vms"]), 6)
        self.ok(self.bench.run("set", self.castle, "groups.worker.count", "3"))
        self.castello("deploy", "--yes")  # its Kubernetes node was left
        self.assertEqual(self.project.says("plan"), NOTHING, self.project.last)

    def test_4_a_fourth_worker_of_castello_is_tofus_own(self):
        self.ok(self.bench.run("set", self.castle, "groups.worker.count", "4"))
        self.castello("deploy", "--yes")
        self.project.export()
        self.assertIn("1 imported, 0 added, 0 changed, 0 destroyed", self.project.apply())

    def test_5_waits_while_castello_changes_the_castle(self):
        path = "/nodes/pve/qemu/400/config"
        before = self.bench.api(path)["description"]
        lease = '"lease":{"holder":"x","since":"x","until":"2999-01-01T00:00:00Z","who":"anna on workshop"},"machine":'
        self.bench.api(path, "PUT", description=before.replace('"machine":', lease))
        self.assertIn("anna on workshop", " ".join(self.ok(self.project.run("plan"), 1).err.split()))
        self.bench.api(path, "PUT", description=before)

    def test_6_configs_are_handed_over_unchanged(self):
        for name in ("takeover.tf", "takeover.auto.tfvars"):
            (self.project.folder / name).unlink()
        self.ok(self.project.run("import", "talos_machine_bootstrap.cluster[0]", "machine_bootstrap"))
        self.ok(self.project.run("import", "terraform_data.cluster[0]", "cluster"))
        self.project.apply()
        self.assertEqual(self.project.says("plan"), NOTHING, self.project.last)
        self.assertIn("No changes", self.castello("plan").out)
        self.assertEqual(self.lab_status()["bootstraps"], 1)

    def test_7_a_config_of_tofu_is_seen(self):
        self.project.edit(r"cluster = \{", 'cluster = {\n  sysctls = { "vm.swappiness" = "1" }')
        self.assertIn("7 changed", self.project.apply())
        self.assertIn("sysctls", self.castello("plan", code=2).out)


class FromNothing(TofuCase):
    def test_1_makes_a_cluster(self):
        self.castello("status")
        self.assertEqual(self.project.export()["living"], 0)
        self.ok(self.project.run("plan", "-out", "saved"))
        self.assertIn("0 changed, 0 destroyed", self.project.says("apply", "saved"))
        self.await_ready(6)
        self.assertEqual(self.project.says("plan"), NOTHING, self.project.last)
        self.assertEqual(self.lab_status()["bootstraps"], 1)

    def test_2_no_secret_is_in_code_plan_or_state(self):
        bundle = self.castello_secrets()
        files = [path.read_bytes() for path in self.project.folder.rglob("*") if path.is_file()]
        with zipfile.ZipFile(self.project.folder / "saved") as plan:
            files += [plan.read(name) for name in plan.namelist()]
        self.assertGreater(len(bundle), 8)
        self.assertFalse(any(secret.encode() in content for secret in bundle for content in files))

    def castello_secrets(self):
        lines = self.ok(self.bench.run("secrets", "export", self.castle, "--provider", "lab")).out.splitlines()
        return [line.split()[-1].strip("\"'") for line in lines if len(line.split()) == 2]

    def test_3_castello_adds_only_what_runs_on_it(self):
        self.assertIn("No machine is created, changed or destroyed", self.castello("plan", code=2).out)
        self.castello("deploy", "--yes")
        self.assertEqual(self.project.says("plan"), NOTHING, self.project.last)

    def test_4_a_project_for_the_lab_runs_nowhere_else(self):
        outcome = self.bench.run_raw(["tofu", "plan", "-no-color"], cwd=self.project.folder, TF_CLI_CONFIG_FILE=str(self.project.settings))
        self.assertIn("castello lab exec", " ".join(self.ok(outcome, 1).err.split()))

    def test_5_destroy_leaves_nothing(self):
        self.assertIn("destroyed", self.project.says("destroy", "-auto-approve"))
        status = self.lab_status()
        self.assertEqual((status["vms"], status["volumes"], status["poolMembers"]), ([], [], []))


class OtherMachines(TofuCase):
    """Each is taken over as it is, and gets one more of its kind."""

    SETTINGS = (("groups.controlplane.count", "1"), ("groups.worker.count", "1"), ("components.longhorn.replicas", "1"),
                ("networks.lan.vlan", "20"), ("networks.fast", "{cidr: 10.9.0.0/24, dns: [10.9.0.1]}"),
                ("providers.home.bridges.fast", "vmbr1"), ("groups.worker.addresses.fast", "10.9.0.10-10.9.0.19"),
                ("groups.worker.dataDisks.cache", "1536MiB"), ("groups.worker.cpuType", "'host,flags=+aes'"))

    def test_are_taken_over_and_added_to(self):
        self.take_over(2)
        self.project.set_workers(2)
        self.project.apply()
        self.assertEqual(self.project.says("plan"), NOTHING, self.project.last)
        self.ok(self.bench.run("set", self.castle, "groups.worker.count", "2"))
        self.await_ready(3)
        self.assertNotIn("worker-2", self.bench.run("plan", self.castle, *on_lab()).out)


class FromAnIso(OtherMachines):
    SETTINGS = (*OtherMachines.SETTINGS[:3], ("providers.home.image", "iso"))


class FromATemplate(OtherMachines):
    SETTINGS = (*OtherMachines.SETTINGS[:3], ("providers.home.template", "talos"))


if __name__ == "__main__":
    if missing() or "CASTELLO_CONFORMANCE" not in os.environ:
        print(f"skipped: ./dev conformance tofu runs it; not on the PATH: {missing()}")
        sys.exit(77)
    unittest.main()
