# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""What etcd holds is kept beside the castle, and a cluster that lost its majority gets it back."""

import contextlib
import hashlib
import json
import pathlib
import signal
import subprocess
import time
import unittest

from workbench import SampleCase, on_lab

CLEAR = b"etcd of the lab"  # how the lab's database begins


class EtcdRescue(SampleCase):
    def vms(self):
        return {vm["name"]: vm for vm in self.ok(self.bench.lab("status", "--json")).json()["vms"]}

    def snapshot(self):
        return self.ok(self.bench.run("snapshot", self.castle, "--json", *on_lab())).json()

    def lose(self, name):
        """Its VM is gone for good."""
        place = f"/nodes/pve/qemu/{self.vms()[name]['vmid']}"
        self.bench.api(f"{place}/status/stop", "POST", skiplock=0)
        deadline = time.monotonic() + 60
        while self.vms()[name]["running"]:
            self.assertLess(time.monotonic(), deadline, f"{name} does not stop")
        self.bench.api(place, "DELETE")
        while name in self.vms():
            self.assertLess(time.monotonic(), deadline, f"{name} does not go")

    def test_1_what_etcd_holds_is_kept(self):
        self.ok(self.bench.run("deploy", self.castle, "--yes", *on_lab()))
        told = self.snapshot()
        path = pathlib.Path(told["path"])
        content = path.read_bytes()
        self.assertTrue(content.startswith(b"age-encryption.org/v1\n"))
        self.assertEqual(hashlib.sha256(content).hexdigest(), told["sha256"])
        beside = json.loads(path.with_name(path.name.replace(".age", ".json")).read_text())
        self.assertEqual((beside["size"], beside["talos"]), (len(content), told["talos"]))
        self.assertEqual(path.stat().st_mode & 0o077, 0)
        in_clear = [f for f in self.bench.folder.rglob("*") if f.is_file() and CLEAR in f.read_bytes()]
        self.assertEqual(in_clear, [])

    def test_2_two_of_one_day_both_stay(self):
        first = self.snapshot()
        second = self.snapshot()
        self.assertEqual(second["deleted"], [])
        self.assertTrue(pathlib.Path(first["path"]).exists())

    def test_3_git_does_not_see_them(self):
        folder = pathlib.Path(self.snapshot()["path"]).parents[2]
        told = subprocess.run(["git", "-C", folder, "status", "--porcelain", "--untracked-files=all"],
                              capture_output=True, text=True, check=True, env=self.bench.environment)
        self.assertNotIn("backups", told.stdout)
        kept = subprocess.run(["git", "-C", folder, "ls-files"],
                              capture_output=True, text=True, check=True, env=self.bench.environment)
        self.assertNotIn("backups", kept.stdout)

    def test_4_what_lives_is_not_recovered(self):
        refused = self.ok(self.bench.run("recover", self.castle, "--yes", *on_lab()), 1)
        self.assertIn("castello deploy", refused.err)

    def test_5_a_cluster_without_majority_comes_back_whenever_it_was_killed(self):
        self.lose("controlplane-2")
        self.lose("controlplane-3")
        refused = self.ok(self.bench.run("recover", self.castle, *on_lab()), 1)
        self.assertIn("--yes", refused.err)
        self.assertIn("controlplane-1 will be wiped", refused.out)
        with self.recovering_until("downloading the etcd data"):
            pass
        with self.recovering_until("without its etcd data", speed=5):
            second = self.ok(self.bench.run("recover", self.castle, "--yes", "--provider", "lab"), 1)
            self.assertIn("another run of this castle is in progress", second.err)
        for moment in ("uploading the snapshot", "etcd to start"):
            with self.recovering_until(moment):
                pass
        if any(self.bench.folder.rglob("recovery.json")):  # else a kill came too late, and that run ended it
            self.ok(self.bench.run("recover", self.castle, "--yes", *on_lab()))
        again = self.ok(self.bench.run("recover", self.castle, "--yes", *on_lab()), 1)
        self.assertIn("needs no recovery", again.err)
        self.ok(self.bench.run("deploy", self.castle, "--yes", *on_lab()))
        for machine in self.ok(self.bench.run("status", self.castle, "--json", *on_lab())).json()["machines"]:
            self.assertTrue(machine["ready"], machine)

    def test_6_machines_are_not_called_joining_while_the_api_is_down(self):
        text = pathlib.Path(self.castle).read_text()
        patch = {"cluster": {"apiServer": {"extraArgs": {"insecure-port": "0"}}}}
        self.ok(self.bench.run("set", self.castle, "groups.controlplane.count", "1"))
        self.ok(self.bench.run("deploy", self.castle, "--yes", *on_lab()))
        self.snapshot()
        self.ok(self.bench.run("set", self.castle, "cluster.patches", json.dumps([patch])))
        self.assertIn("unknown flag", str(self.ok(self.bench.run("deploy", self.castle, "--yes", *on_lab()), 1)))
        machines = self.ok(self.bench.run("status", self.castle, "--json", *on_lab())).json()["machines"]
        self.assertEqual({machine["state"] for machine in machines}, {"running"})
        previous = self.ok(self.bench.run("logs", self.castle, "controlplane-1/kube-apiserver", "--previous", *on_lab()))
        self.assertIn("unknown flag", previous.out)
        pathlib.Path(self.castle).write_text(text)

    def test_7_a_recovery_from_a_snapshot_names_the_workers_to_restart(self):
        self.lose("controlplane-1")
        self.ok(self.bench.run("set", self.castle, "groups.controlplane.count", "1"))
        self.assertIn("castello recover", str(self.ok(self.bench.run("deploy", self.castle, "--yes", *on_lab()), 1)))
        recovered = self.ok(self.bench.run("recover", self.castle, "--yes", *on_lab()))
        self.assertRegex(recovered.out, r"castello restart .* worker-1")

    @contextlib.contextmanager
    def recovering_until(self, moment, speed=20):
        """A recovery that is killed after it said so; one that goes on from further may say it never."""
        run = self.bench.start("recover", self.castle, "--yes", "--provider", "lab", "--speed", speed)
        try:
            for line in run.stdout:
                if moment in line:
                    break
            yield
        finally:
            run.send_signal(signal.SIGKILL)
            run.communicate()


if __name__ == "__main__":
    unittest.main(failfast=True)
