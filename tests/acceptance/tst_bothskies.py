# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""One castle file lives at home and at the lab's AWS, over the real protocols."""

import unittest

from workbench import SOURCE, SPEED, SampleCase, on_lab

IN_THE_CLOUD = ("--provider", "lab/cloud", "--speed", SPEED)
SHED = "{type: proxmox, url: 'https://192.168.1.11:8006', credentials: shed, pool: shed, storage: {disks: local-lvm, images: local}, bridges: {lan: vmbr0}}"


class BothSkies(SampleCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        for key, value in (("groups.controlplane.count", "1"), ("groups.worker.count", "1"), ("components.longhorn.replicas", "1"),
                           ("components.metallb", "{pool: 192.168.1.240-192.168.1.250}"), ("components.traefik", "{address: 192.168.1.240}"),
                           ("components.backups", "{target: 's3://castles@eu-central-1/tazlab/'}"),
                           ("apps.page", "{image: 'ghcr.io/tazlab/page:1', host: page.example.org}"),
                           ("providers.cloud", "{type: aws, region: eu-central-1}")):
            outcome = cls.bench.run("set", cls.castle, key, value)
            assert outcome.code == 0, outcome

    def castello(self, command, *arguments, code=0):
        return self.ok(self.bench.run(command, self.castle, *arguments), code)

    def machines(self):
        return sorted((vm["name"].removeprefix("tazlab-cloud ").removeprefix("tazlab-"), vm["address"]) for vm in self.bench.control(request="status")["vms"])

    def in_git(self, name):
        """The files of one of the two clusters, without its name and the line that says who made them."""
        clone = self.bench.folder / f"clone-of-{name}"
        self.ok(self.bench.run_raw(["git", "clone", "--branch", "main", next(self.bench.folder.rglob("tazlab-k8s.git")), clone]))
        files = [path.relative_to(clone) for path in clone.rglob("*.yaml")]
        return {str(path).replace(name, "NAME"): (clone / path).read_text().replace("tazlab-cloud", "tazlab").splitlines()[1:]
                for path in files if name in path.parts}

    def test_1_reports_before_anything_is_made(self):
        report = self.castello("port", "--to", "cloud", "--json").json()
        fates = {row["subject"]: row["fate"] for row in report["rows"]}
        for subject in ("cluster.endpoint", "components.metallb", "components.traefik", "secrets.bundle"):
            self.assertEqual(fates[subject], "changed")
        self.assertAlmostEqual(report["dollarsPerHour"], 0.0416 + 0.1664 + 0.0225 + 3 * 0.005 + 172 * 0.08 / 730, 4)
        self.assertIn("use one of: cloud", self.castello("port", "--to", "home", code=1).err)

    def test_1_a_provider_that_is_only_part_of_the_castle_is_refused(self):
        spread = self.bench.folder / "spread.castle.yaml"
        spread.write_text((SOURCE / "resources/samples/tazlab.castle.yaml").read_text().replace("\nproviders:\n", "\nproviders:\n  shed: " + SHED + "\n"))
        self.assertIn("omit --provider", self.ok(self.bench.run("destroy", spread, "--yes", "--provider", "lab/shed"), 1).err)

    def test_1_a_mistake_in_the_cloud_is_a_warning_at_home(self):
        typo = self.bench.folder / "typo.castle.yaml"
        typo.write_text(self.castle.read_text().replace("region: eu-central-1", "region: frankfurt"))
        self.assertIn("warning: “frankfurt” is not a valid region", self.ok(self.bench.run("validate", typo)).err)

    def test_2_too_little_quota_stops_it_with_nothing_made(self):
        self.castello("plan", *IN_THE_CLOUD, code=2)
        self.ok(self.bench.lab("aws", "quota", "5"))
        refused = self.castello("deploy", "--yes", *IN_THE_CLOUD, code=1)
        self.assertIn("--desired-value 6", refused.out + refused.err)
        self.assertEqual(self.bench.control(request="status")["aws"], [])
        self.ok(self.bench.lab("aws", "quota", "32"))

    def test_3_lives_at_both_places_at_once(self):
        self.castello("deploy", "--yes", *on_lab())
        at_home = self.machines()
        self.assertIn("Adapted by Castello for the cloud", self.castello("deploy", "--yes", *IN_THE_CLOUD).out)
        self.assertEqual(self.machines(), sorted(2 * at_home))
        self.castello("plan", *IN_THE_CLOUD)
        self.castello("plan", *on_lab())
        self.assertIn("2 of 2 machines Ready", self.castello("status", *IN_THE_CLOUD).out)
        self.assertIn(f"“castello health {self.castle} --all --provider lab/cloud”",
                      self.castello("logs", "nobody", *IN_THE_CLOUD, code=1).err)
        self.assertEqual(len({path.read_text() for path in self.bench.folder.rglob("talos/secrets.sops.yaml")}), 2)

    def test_3_the_cloud_cluster_is_not_lost_from_sight(self):
        where = "account 123456789012, region eu-central-1"
        for command in ("status", "health"):
            self.assertRegex(self.bench.run(command, self.castle, *on_lab()).out, rf"“cloud” \({where}\), where it costs about \$\d+ a month")
        self.assertIn(where, self.castello("plan", *IN_THE_CLOUD).out)
        self.assertIn("no check found an error", self.ok(self.bench.run("provider", "check", self.castle, *IN_THE_CLOUD)).out)
        self.castello("set", "providers.cloud.region", "eu-west-1")
        self.assertIn(f"is deployed in {where}", self.castello("destroy", "--yes", *IN_THE_CLOUD, code=1).err)
        self.castello("set", "providers.cloud.region", "eu-central-1")
        self.ok(self.bench.lab("aws", "account", "210987654321"))
        self.assertIn(f"is deployed in {where}", self.castello("destroy", "--yes", *IN_THE_CLOUD, code=1).err)
        self.ok(self.bench.lab("aws", "account", "123456789012"))

    def test_4_git_differs_in_what_the_report_lists(self):
        home, cloud = self.in_git("tazlab"), self.in_git("tazlab-cloud")
        different = sorted(path for path in home.keys() | cloud.keys() if home.get(path) != cloud.get(path))
        self.assertGreater(len(cloud), 15)
        self.assertEqual([path for path in different if "metallb" not in path], [
            "apps/NAME/kustomization.yaml",  # leads to a person's own
            "clusters/NAME/infrastructure.yaml",  # without MetalLB
            "infrastructure/NAME/controllers/traefik/traefik.yaml"])

    def test_5_moves_there_and_leaves_nothing(self):
        destroy = f"castello destroy {self.castle}"
        self.assertIn(f"run “{destroy} --provider lab”; to destroy tazlab-cloud, run “{destroy} --provider lab/cloud”",
                      self.castello("move", "--to", "cloud", "--yes", *on_lab(), code=1).err)
        self.castello("destroy", "--yes", *IN_THE_CLOUD)
        self.assertEqual(self.bench.control(request="status")["aws"], [])
        self.castello("plan", *on_lab())
        self.ok(self.bench.lab("aws", "sold-out", "t3.xlarge"))
        stuck = self.castello("move", "--to", "cloud", "--yes", *on_lab(), code=1).err
        self.assertRegex(stuck, f"“{destroy} --without-data --provider lab/cloud”.*at-cloud.*“castello deploy {self.castle} --provider lab”")
        self.castello("set", "groups.worker.instanceType", "t3a.xlarge")
        moved = self.castello("move", "--to", "cloud", "--yes", *on_lab())
        self.assertIn("now runs under the name tazlab-cloud", moved.out)
        self.assertRegex(moved.err, r"Traefik responds at \S+\.elb\..*ready pods: page.example.org.*does not trust")
        self.assertNotIn("powered off", self.castello("move", "--to", "cloud", *on_lab()).out)
        self.assertEqual({vm["host"] for vm in self.bench.control(request="status")["vms"]}, {"eu-central-1a"})


if __name__ == "__main__":
    unittest.main()
