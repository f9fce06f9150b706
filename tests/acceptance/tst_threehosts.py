# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""A castle on three hosts that share one storage for machines and images, and whose API is reached by a name."""

import unittest

from workbench import SampleCase, on_lab

HOSTS = ["pve", "pve2", "pve3"]


class ThreeHosts(SampleCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.bench.run("plan", cls.castle, *on_lab())  # the lab begins
        cls.bench.lab("reset")
        cls.bench.control(request="furnish", hosts=[{"name": host} for host in HOSTS],
                          storages=[{"name": "nas", "content": ["images", "import"], "shared": True}])
        for path, value in (("groups.controlplane.hosts", f"[{', '.join('home/' + host for host in HOSTS)}]"),
                            ("groups.worker.hosts", f"[{', '.join('home/' + host for host in HOSTS)}]"),
                            ("providers.home.storage.disks", "nas"), ("providers.home.storage.images", "nas"),
                            ("cluster.endpoint", "{dns: k8s.example.org}")):
            done = cls.bench.run("set", cls.castle, path, value)
            assert done.code == 0, done

    def status(self):
        return self.bench.lab("status", "--json").json()

    def test_1_deploy_fetches_the_image_once(self):
        outcome = self.bench.run("deploy", self.castle, "--yes", *on_lab())
        self.assertEqual(outcome.code, 0, outcome)
        status = self.status()
        self.assertEqual(status["requests"]["changes"]["POST download-url"], 1)
        self.assertEqual(sorted(vm["host"] for vm in status["vms"]), sorted(HOSTS * 2))
        self.assertTrue(all(vm["running"] for vm in status["vms"]))
        for host in HOSTS:  # the same storage, whomever one asks
            self.assertEqual({volume.removeprefix(host + "/") for volume in status["volumes"]
                              if volume.startswith(host + "/nas:")},
                             {volume.removeprefix("pve/") for volume in status["volumes"]
                              if volume.startswith("pve/nas:")})

    def test_2_plan_is_empty(self):
        outcome = self.bench.run("plan", self.castle, *on_lab())
        self.assertEqual(outcome.code, 0, outcome)

    def test_3_destroy_leaves_nothing(self):
        outcome = self.bench.run("destroy", self.castle, "--yes", *on_lab())
        self.assertEqual(outcome.code, 0, outcome)
        status = self.status()
        self.assertEqual(status["vms"], [])
        self.assertEqual(status["poolMembers"], [])
        self.assertEqual([volume for volume in status["volumes"] if "vm-" in volume], [])

    def test_4_a_machine_on_a_dead_host_still_exists(self):
        self.assertEqual(self.bench.run("deploy", self.castle, "--yes", *on_lab()).code, 0)
        self.bench.lab("outage", HOSTS[1], "0")
        machines = self.bench.run("status", self.castle, "--json", *on_lab()).json()["machines"]
        self.assertEqual([(it["exists"], it["state"]) for it in machines if it["name"].endswith("-2")], [(True, "silent")] * 2)


if __name__ == "__main__":
    unittest.main()
