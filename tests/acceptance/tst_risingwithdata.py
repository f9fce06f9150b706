# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""A castle with a volume is destroyed and deployed again, over the real protocols."""

import shutil
import unittest

from workbench import SOURCE, SampleCase, on_lab


class RisingWithData(SampleCase):
    def castello(self, command, *arguments, code=0):
        return self.ok(self.bench.run(*on_lab(command, self.castle, *arguments)), code)

    def fates(self, *arguments):
        return {volume["name"]: volume["fate"] for volume in self.castello("plan", "--json", *arguments, code=2).json()["volumes"]}

    def applications_with_own_volume(self):
        """As the lab reports them to a failure drill."""
        vms = [str(vm["vmid"]) for vm in self.bench.lab("status", "--json").json()["vms"]]
        gauges = self.bench.control(request="vitals", vms=vms, namespaces=["shop"])["gauges"]
        return [gauge["name"] for gauge in gauges if gauge.get("hasOwnVolume")]

    def push_an_application(self):
        clone = self.bench.folder / "clone"
        self.ok(self.bench.run_raw(["git", "clone", "--branch", "main", next(self.bench.folder.rglob("tazlab-k8s.git")), clone]))
        shutil.copy(SOURCE / "tests/data/shop.yaml", clone / "apps/tazlab")
        (clone / "apps/tazlab/kustomization.yaml").write_text("resources: [shop.yaml]\n")
        for words in (["add", "."], ["-c", "user.name=Anna", "-c", "user.email=anna@example.org", "commit", "-m", "Shop"], ["push"]):
            self.ok(self.bench.run_raw(["git", *words], cwd=clone))

    def test_rises_with_its_data(self):
        for key, value in (("groups.controlplane.count", "1"), ("groups.worker.count", "1"), ("components.longhorn.replicas", "1"),
                           ("components.backups", "{target: 's3://castles@garage/tazlab/', endpoint: 'https://s3.lan'}")):
            self.ok(self.bench.run("set", self.castle, key, value))
        self.assertIn("all volumes start empty", self.castello("deploy", "--yes").out)
        self.push_an_application()
        self.ok(self.bench.run(*on_lab("flux", "reconcile", self.castle)))  # by itself, Flux fetches once a minute
        self.assertEqual(self.fates("--destroy"), {"shop/data": "backed-up"})
        self.assertIn("no backup", self.castello("backups").out)
        self.assertEqual(self.applications_with_own_volume(), ["shop"])

        self.ok(self.bench.lab("mishap", "backup-target-full"))
        self.assertIn("no space left", self.castello("backup", code=1).err)
        refused = self.castello("destroy", "--yes", code=1)
        self.assertRegex(refused.out + refused.err, "nothing was destroyed.*no space left")
        self.ok(self.bench.lab("mishap", "none"))
        [made] = self.castello("backup", "shop/data", "--json").json()["backups"]
        self.assertIn(made["name"], self.castello("backups").out)

        original = self.castle.read_text()
        self.ok(self.bench.run("set", self.castle, "groups.worker.id", "replaced"))
        self.assertEqual(self.fates(), {"shop/data": "left-at-backup"})
        self.assertIn("--allow-data-loss", self.castello("deploy", "--yes", code=1).err)
        self.castle.write_text(original)
        self.castello("destroy", "--yes")
        self.assertEqual(self.fates(), {"shop/data": "restored"})
        self.assertIn("is destroyed", self.castello("backups", code=1).err)
        self.castello("upkeep")

        self.castello("deploy", "--yes")
        [volume] = self.castello("backups", "--json").json()["volumes"]
        self.castello("restore", "shop/data", volume["backups"][0]["name"], "--yes")
        self.assertNotEqual(self.castello("backups", "--json").json()["volumes"][0]["volume"], volume["volume"])
        self.assertIn("the machine's Talos API still responds", self.castello("out-of-service", "worker-1", "--host-is-off", "--yes", code=1).err)

        self.ok(self.bench.lab("mishap", "backup-target-away"))
        self.assertIn("it has no PVC", self.castello("plan", "--destroy", code=2).out)
        self.assertIn("data written since then is lost", self.castello("destroy", "--without-data", "--yes").out)
        self.assertEqual(self.fates(), {"shop/data": "restored"})


if __name__ == "__main__":
    unittest.main()
