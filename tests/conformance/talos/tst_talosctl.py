# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""talosctl as a client of the lab's machines, for each call that the engine makes."""

import base64
import json
import re
import shutil
import sys
import time
import unittest

from workbench import SampleCase, on_lab


class Talosctl(SampleCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        deployed = cls.bench.run("deploy", cls.castle, "--yes", *on_lab())
        assert deployed.code == 0, deployed
        cls.bench.run("generate", cls.castle, "--out", "out", "--provider", "lab")
        identity = base64.b64decode(cls.bench.control(request="secretRead", name="age-operator")["value"]).decode()
        opened = cls.bench.run_raw(["sops", "decrypt", "--output", "talosconfig", "out/infrastructure/talos/talosconfig.sops.yaml"],
                                   SOPS_AGE_KEY=identity)
        assert opened.code == 0, opened

    def talosctl(self, line, machine=151, code=0, before=()):
        port = self.bench.control(request="resolve", host=f"192.168.1.{machine}", port=50000)["port"]
        place = ["--talosconfig", "talosconfig", "-e", f"127.0.0.1:{port}", "-n", "127.0.0.1"]
        outcome = self.ok(self.bench.run_raw([*before, "talosctl", *line.split(), *place]), code)
        return outcome.out + outcome.err

    def test_1_questions(self):
        for line, words in (("version", "v1.13.9"), ("service", "kubelet"), ("etcd members", "controlplane-3"),
                            ("etcd status", "RAFT"), ("list /var/lib/etcd", "member"),
                            ("read /proc/sys/kernel/random/boot_id", "-"), ("kubeconfig -", "192.168.1.150:6443")):
            with self.subTest(line):
                self.assertTrue(words in self.talosctl(line))  # one of them is a secret

    def test_2_resources(self):
        status = json.JSONDecoder().raw_decode(self.talosctl("get machinestatuses machine -o json"))[0]
        self.assertEqual(status["spec"]["stage"], "running")
        for kind, words in (("systeminformations", "uuid"), ("disks", "sdb"), ("systemdisks", "sda"), ("linkstatuses", "hardwareAddr"),
                            ("timestatuses", "synced: true"), ("services", "cri"), ("volumestatuses", "u-longhorn"),
                            ("extensionstatuses", "iscsi-tools")):
            with self.subTest(kind):
                self.assertIn(words, self.talosctl(f"get {kind} -o yaml", 155))

    def test_2_sees_what_castello_sees(self):
        def ours(command, *arguments):
            outcome = self.bench.run(command, self.castle, *on_lab(*arguments, "--json"))
            return [json.loads(line) for line in outcome.out.splitlines()]

        for name, line in (("controlplane-1/etcd", "logs etcd"), ("controlplane-1", "dmesg")):
            words = [told["line"].split(" ", 1)[1] for told in ours("logs", name, "--tail", "-1")]
            theirs = self.talosctl(line).splitlines()
            self.assertTrue(words and all(theirs[at].endswith(text) for at, text in enumerate(words)), name)
        self.assertEqual(self.talosctl("logs etcd --tail 0"), "")
        members = {line.split()[3] for line in self.talosctl("get members").splitlines()[1:]}
        self.assertEqual(members, {item["name"] for item in ours("health")[0]["items"] if item["kind"] == "machine"})
        streamed = self.talosctl("events --tail -1", code=124, before=["timeout", "3"])  # it never ends
        events = ours("events", "controlplane-1/etcd")
        self.assertTrue(events)
        for event in events:
            self.assertIn(event["message"], self.talosctl("service etcd"))
            self.assertRegex(streamed, rf"etcd +{event['reason'].upper()}: {event['message']}")

    def test_3_troubles(self):
        self.bench.control(request="trouble", part="kube-scheduler", state="Error", log="last words")
        deadline = time.monotonic() + 60
        while "reason: Error" not in self.talosctl("get staticpodstatuses -o yaml"):
            self.assertLess(time.monotonic(), deadline)
        self.assertIn("last words", self.talosctl("logs -k --tail 1 kube-system/kube-scheduler-controlplane-1:kube-scheduler"))

    def test_4_a_config_of_its_own(self):
        self.ok(self.bench.run_raw(["talosctl", "gen", "config", "a", "https://a.test:6443", "-t", "worker", "-o", "w.yaml"]))
        self.assertTrue("Dry run summary" in self.talosctl("apply-config --dry-run --mode try -f w.yaml", 155))
        self.assertIn("Staged", self.talosctl("apply-config --mode staged -f w.yaml", 155))

    def test_4_an_upgrade(self):
        self.talosctl("image pull --namespace system ghcr.io/siderolabs/kubelet:v1.37.0", 156)
        self.assertIn("kind: DaemonSet", self.talosctl("get manifests 10-kube-proxy -o yaml"))
        installer = re.search(r"image: (\S+-installer/\w+):", self.talosctl("get machineconfigs v1alpha1 -o yaml", 156))[1]
        self.ok(self.bench.lab("mishap", "missing-image", ":v1.14.9"))
        self.assertIn("NotFound", self.talosctl(f"upgrade --wait=false --image {installer}:v1.14.9", 156, code=1))
        self.talosctl(f"upgrade --wait=false --image {installer}:v1.14.0", 156)
        self.talosctl("reboot --wait=false", 157)
        deadline = time.monotonic() + 60
        while "v1.14.0" not in [it["talos"] for it in self.bench.run(*on_lab("status", self.castle, "--json")).json()["machines"]]:
            self.assertLess(time.monotonic(), deadline)

    def test_5_etcd(self):
        self.assertIn("AlreadyExists", self.talosctl("bootstrap", code=1))
        self.talosctl("copy /var/lib/etcd/member/snap/db copied")
        # It takes the stream, and then finds that the lab's database is no bbolt file.
        self.assertIn("etcd snapshot saved", self.talosctl("etcd snapshot saved.db", code=1))
        self.talosctl("etcd forfeit-leadership")
        self.talosctl("etcd leave", 153)
        second = next(line for line in self.talosctl("etcd members").splitlines() if "controlplane-2" in line)
        self.talosctl(f"etcd remove-member {second.partition('controlplane')[0].split()[-1]}")
        self.assertEqual(self.talosctl("etcd members").count("controlplane-"), 1)
        self.talosctl("reset --graceful=false --reboot --wait=false --system-labels-to-wipe EPHEMERAL", 152)


if __name__ == "__main__":
    if not shutil.which("talosctl") or not shutil.which("sops"):
        print("skipped: needs talosctl and sops, which ./dev conformance brings")
        sys.exit(77)
    unittest.main()
