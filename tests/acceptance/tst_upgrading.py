# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""An upgrade over the real protocols: both of Talos's ways to install, and Kubernetes."""

import shutil
import unittest

from workbench import SampleCase, on_lab


class Upgrading(SampleCase):
    def set(self, **values):
        for key, value in values.items():
            self.ok(self.bench.run("set", self.castle, key.replace("_", "."), value))

    def test_takes_what_status_offers(self):
        self.set(groups_controlplane_count="1", groups_worker_count="1", components="{}", gitops="{}",
                 versions="{talos: v1.12.11, contract: v1.12, kubernetes: v1.35.4}")
        self.ok(self.bench.run(*on_lab("deploy", self.castle, "--yes")))
        offered = self.bench.run(*on_lab("status", self.castle, "--json")).json()["available"]
        self.assertEqual(offered, {"talos": "v1.14.0", "kubernetes": "v1.37.0"})
        self.set(versions_talos=offered["talos"], versions_kubernetes=offered["kubernetes"])

        plan = self.bench.run(*on_lab("plan", self.castle, "--out", "plan.json")).out
        self.assertRegex(plan, r"talos.*v1.12.11.*v1.14.0")
        self.assertIn("Talos v1.13.9 → Talos v1.14.0 → Kubernetes v1.36.3 → Kubernetes v1.37.0", plan)
        self.ok(self.bench.lab("mishap", "missing-image", ":v1.14.0"))
        stopped = self.ok(self.bench.run(*on_lab("deploy", self.castle, "--plan", "plan.json", "--yes")), 1)
        self.assertIn("cannot pull", stopped.out + stopped.err)
        self.ok(self.bench.lab("mishap", "none"))
        self.ok(self.bench.run(*on_lab("deploy", self.castle, "--yes")))

        status = self.ok(self.bench.run(*on_lab("status", self.castle, "--json"))).json()
        self.assertEqual([machine["talos"] for machine in status["machines"]], ["v1.14.0"] * 2)
        self.assertEqual(status["available"], {})
        self.assertIn("No changes", self.ok(self.bench.run(*on_lab("plan", self.castle))).out)

        for command in ("versions", "status"):
            self.assertEqual(self.ok(self.bench.run(*on_lab(command, self.castle, "--json"))).json()["available"], {"talos": "v1.14.19"})

        self.set(cluster_etcdSnapshotInterval="1d")
        shutil.rmtree(next(self.bench.folder.rglob("backups/etcd")))  # the upgrade has just taken one
        self.assertIn("etcd snapshot saved", self.ok(self.bench.run(*on_lab("upkeep", self.castle))).out)
        self.assertIn("No scheduled maintenance is due", self.ok(self.bench.run(*on_lab("upkeep", self.castle))).out)
        export = ("talosconfig", self.castle, "--provider", "lab", "--out", "my.talosconfig")
        self.ok(self.bench.run(*export))
        self.assertIn("already exists", self.ok(self.bench.run(*export), 1).err)
        self.assertRegex(self.bench.run(*on_lab("health", self.castle, "--all")).out, r"my.talosconfig.*364 days left")


if __name__ == "__main__":
    unittest.main()
