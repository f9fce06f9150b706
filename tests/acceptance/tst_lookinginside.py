# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""health, events, logs, top, operations, shell and forward on the sample, over sockets; kubectl sees the same."""

import json
import os
import pty
import shutil
import signal
import socket
import subprocess
import termios
import time
import unittest

from workbench import SampleCase, on_lab


class LookingInside(SampleCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        with open(cls.castle, "a") as castle:
            castle.write("apps: {blog: {image: ghcr.io/tazlab/blog:1.4}}\n")
        deployed = cls.bench.run("deploy", cls.castle, "--yes", *on_lab())
        assert deployed.code == 0, deployed

    def castello(self, command, *arguments, code=0):
        return self.ok(self.bench.run(command, self.castle, *on_lab(*arguments)), code)

    def lines(self, command, *arguments):
        return [json.loads(line) for line in self.castello(command, *arguments, "--json").out.splitlines()]

    def health_until(self, code):
        deadline = time.monotonic() + 90
        while (outcome := self.bench.run("health", self.castle, *on_lab())).code != code:
            self.assertLess(time.monotonic(), deadline, outcome)
        return outcome.out

    def follow(self, command, *arguments):
        process = self.bench.start(command, self.castle, *on_lab(*arguments, "--follow"))
        self.addCleanup(process.stdout.close)
        self.addCleanup(process.kill)
        return process

    def shell(self, *command, **streams):
        return subprocess.run(self.bench.command("shell", self.castle, "source-controller", "--provider", "lab", "--", *command),
                              env=self.bench.environment, timeout=120, check=False,
                              **{"input": b"", "stdout": subprocess.PIPE, "stderr": subprocess.PIPE, **streams})

    def end(self, process):
        process.send_signal(signal.SIGINT)
        process.stdout.read()
        self.assertEqual(process.wait(), 0)

    def test_1_all_is_well(self):
        self.health_until(0)
        report = self.lines("health")[0]
        self.assertTrue(report["healthy"])
        self.assertLessEqual({"host/home/pve", "service/worker-1/kubelet", "disk/worker-1/longhorn", "etcd/tazlab",
                              "helmrelease/longhorn-system/longhorn"}, {item["id"] for item in report["items"]})
        self.assertIn("machine/worker-3", self.castello("top").out)
        self.assertGreater(self.lines("top", "worker-1")[0]["usage"][-1]["receivedPerSecond"], 0)

    def test_2_trouble_is_told_as_it_comes(self):
        health = self.follow("health")
        self.assertIn("healthy", health.stdout.readline())
        self.ok(self.bench.lab("mishap", "crashing-image", "helm-controller"))
        self.assertIn("helm-controller (CrashLoopBackOff)", next(line for line in health.stdout if "helm-controller (" in line))
        self.end(health)
        self.assertIn("Remedy:", self.health_until(2))
        self.assertIn("told to crash", self.castello("logs", "helm-controller", "--previous").out)
        self.assertIn("BackOff", [event["reason"] for event in self.lines("events", "helm-controller")])
        self.ok(self.bench.lab("mishap", "none"))
        self.health_until(0)

    def test_3_logs_go_on(self):
        for name in ("worker-1/kubelet", "source-controller"):
            with self.subTest(name):
                log = self.follow("logs", name, "--tail", "1")
                numbers = (int(line.split()[-1]) for line in log.stdout if "rehearsal line" in line)
                first = next(numbers)
                self.assertEqual([next(numbers), next(numbers)], [first + 1, first + 2])
                self.end(log)
        self.assertEqual(self.castello("logs", "worker-1/kubelet", "--tail", "0").out, "")
        self.assertIn("[talos]", self.castello("logs", "worker-1").out)

    @unittest.skipUnless(shutil.which("kubectl"), "needs kubectl")
    def test_4_kubectl_sees_the_same(self):
        config = self.ok(self.bench.run("kubeconfig", self.castle, "--provider", "lab")).out
        (self.bench.folder / "kubeconfig").write_text(config)
        port = self.bench.control(request="resolve", host="192.168.1.150", port=6443)["port"]

        def kubectl(line):
            return self.ok(self.bench.run_raw(["kubectl", "--kubeconfig", "kubeconfig", "-s", f"https://127.0.0.1:{port}", *line.split()])).out

        ours = self.lines("logs", "source-controller", "--tail", "-1")
        space, pod, _ = ours[0]["source"].split("/")
        self.assertEqual(kubectl(f"logs -n {space} {pod}").splitlines()[:len(ours)], [line["line"].split(" ", 1)[1] for line in ours])
        self.assertEqual(set(kubectl("get nodes -o jsonpath={.items[*].metadata.name}").split()),
                         {item["name"] for item in self.lines("health")[0]["items"] if item["kind"] == "machine"})
        self.assertEqual(kubectl(f"exec -n {space} {pod} -- hostname"), self.shell("hostname").stdout.decode())
        self.castello("restart", "source-controller", "--yes")  # so that some are not an hour old
        kept = {event["id"] for event in self.lines("events", "--tail", "-1")}
        theirs = {event["metadata"]["uid"] for event in json.loads(kubectl("get events -A -o json"))["items"]}
        kept |= {event["id"] for event in self.lines("events", "--tail", "-1")}
        self.assertTrue(theirs)
        self.assertLessEqual(theirs, kept)

    def test_4_shell_passes_bytes_and_exit_code(self):
        self.health_until(0)
        data = os.urandom(3 << 20)
        self.assertEqual(self.shell("cat", input=data).stdout, data)
        with open("/dev/full", "wb") as full:
            self.assertIn(b"is incomplete", self.shell("cat", input=b"dump", stdout=full).stderr)
        ran = self.shell(input=b"echo a\nls\nexit 3\n")
        self.assertEqual((ran.stdout, ran.returncode), (b"a\n", 3))
        self.assertIn(b"ls: not found", ran.stderr)
        self.assertEqual(self.shell("echo", "--help", "--version").stdout, b"--help --version\n")
        self.assertIn(b"minimal images often have no shell", self.shell("bash").stderr)

    def test_4_shell_gives_the_terminal_back(self):
        ours, theirs = pty.openpty()
        before = termios.tcgetattr(theirs)
        with subprocess.Popen(self.bench.command("shell", self.castle, "helm-controller", "--provider", "lab"),
                              env=self.bench.environment, stdin=theirs, stdout=theirs, stderr=theirs) as process:
            seen = b""
            while b"$ " not in seen:
                seen += os.read(ours, 1000)
            self.assertFalse(termios.tcgetattr(theirs)[3] & termios.ISIG)
            os.write(ours, b"exit 4\r")
        self.assertEqual((process.returncode, termios.tcgetattr(theirs)), (4, before))

    def test_4_traffic_is_forwarded_also_to_a_new_pod(self):
        forward = self.bench.start("forward", self.castle, "blog", *on_lab("--json"))
        self.addCleanup(forward.stdout.close)
        self.addCleanup(forward.kill)
        port = json.loads(next(line for line in forward.stdout if line.startswith("{")))["localPort"]

        def page():
            with socket.create_connection(("127.0.0.1", port)) as connection:
                connection.sendall(b"GET / HTTP/1.1\r\n\r\n")
                return connection.makefile().read()

        first = page()
        self.assertIn("blog-", first)
        self.castello("restart", "blog", "--yes")
        deadline = time.monotonic() + 90
        while page() in (first, ""):
            self.assertLess(time.monotonic(), deadline)
        self.assertIn("choose another port", self.castello("forward", "blog", f"{port}:80", code=1).err)
        self.assertIn("is not a valid port", self.castello("forward", "blog", "http", code=1).err)
        self.end(forward)

    def test_5_operations_ask_first(self):
        self.assertIn("Drain worker-1", self.castello("restart", "worker-1", code=1).out)
        self.assertNotIn("Operation", [event["reason"] for event in self.lines("events", "worker-1")])
        self.castello("drain", "worker-1", "--yes")
        self.assertIn("SchedulingDisabled", self.health_until(2))
        self.castello("uncordon", "worker-1", "--yes")
        self.castello("restart", "worker-1", "--yes")
        self.health_until(0)
        self.assertIn("number of replicas", self.castello("scale", "helm-controller", "many", code=1).err)

    def test_6_says_what_it_cannot(self):
        self.assertIn("kubelet", self.castello("logs", "worker-1/kublet", code=1).err)
        self.assertIn("count of its group", self.castello("scale", "worker-1", "4", code=1).err)
        self.assertIn("pod/flux-system/helm-controller-", self.castello("top", "helm-controller").out)
        self.castello("scale", "source-controller", "0", "--yes")
        self.assertIn("ScaledToZero", self.health_until(2))
        self.ok(self.bench.lab("outage", "home/pve", "0"))
        self.assertIn("No kubelet", self.castello("top", code=1).err)
        self.assertIn("is offline", self.castello("restart", "worker-1", code=1).err)


if __name__ == "__main__":
    unittest.main()
