# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""The blog sample in the lab: an image is pushed, and status and health report it."""

import time
import unittest

from workbench import SOURCE, SampleCase, on_lab

IMAGE = "ghcr.io/you/blog:main-1a2b3c4-1800000000"


class BlogCommands(SampleCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.castle.write_text((SOURCE / "resources/samples/blog.castle.yaml").read_text())
        for path in ("components.longhorn.replicas", "groups.cp.count", "groups.worker.count"):
            assert cls.bench.run("set", cls.castle, path, "1").code == 0
        deployed = cls.bench.run("deploy", cls.castle, "--yes", *on_lab())
        assert deployed.code == 0, deployed

    def castello(self, command, *arguments):
        return self.bench.run(command, self.castle, *on_lab(*arguments))

    def output_with(self, command, text):
        deadline = time.monotonic() + 120
        while text not in (outcome := self.castello(command)).out:
            self.assertLess(time.monotonic(), deadline, outcome)
        return outcome.out

    def test_1_the_placeholder_runs(self):
        self.output_with("status", "Empty until you publish your Hugo site")
        self.output_with("health", "Empty until you publish your Hugo site")

    def test_2_a_read_only_key_has_a_remedy(self):
        self.ok(self.bench.lab("mishap", "read-only-key"))
        self.ok(self.bench.lab("push", IMAGE))
        for command in ("status", "health"):
            report = self.output_with(command, "the deploy key is read-only")
            self.assertIn("Placeholder runs, newest is 1a2b3c4", report)
            self.assertIn("with write access", report)
        self.ok(self.bench.lab("mishap", "none"))

    def test_3_the_image_runs_and_the_plan_is_empty(self):
        self.output_with("health", "Runs 1a2b3c4, the newest")
        publishing = self.castello("status", "--json").json()["publishing"][0]
        self.assertEqual((publishing["running"], publishing["newest"], publishing["placeholder"]), (IMAGE, IMAGE, False))
        self.assertIn("No changes", self.ok(self.castello("plan")).out)

    def test_4_a_certificate_is_renewed_by_name(self):
        self.assertIn("blog/blog-tls", self.ok(self.castello("renew", "other"), 1).err)
        self.assertIn("blog/blog-tls", self.ok(self.castello("renew", "blog/blog-tls")).out)


if __name__ == "__main__":
    unittest.main()
