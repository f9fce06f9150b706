# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""`castello flux doctor` on a folder, as a person or a CI job calls it."""

import shutil
import unittest

from workbench import SOURCE, SampleCase


class DoctorCommand(SampleCase):
    def setUp(self):
        self.tree = self.bench.folder / self.id()
        shutil.copytree(SOURCE / "tests/data/generate/allcomponents/workloads", self.tree)
        (self.tree / "clusters/tazlab/flux-system/gotk-components.yaml").write_text("# Flux\n")

    def test_tells_when_applications_answer(self):
        outcome = self.ok(self.bench.run("flux", "doctor", self.tree))
        self.assertRegex(outcome.out, r"No problems found.\n(.*\n)* +\d:\d\d  app-blog, after its dependencies infra-metallb → ")

    def test_names_file_and_line(self):
        (self.tree / "apps/base/kustomization.yaml").write_text("resources:\n- gone.yaml\n")
        outcome = self.ok(self.bench.run("flux", "doctor", self.tree), 2)
        self.assertIn(f"{self.tree}/apps/base/kustomization.yaml:2:1: error: ", outcome.out)
        finding = self.ok(self.bench.run("flux", "doctor", self.tree, "--json"), 2).json()["clusters"][0]["findings"][0]
        self.assertEqual([finding[key] for key in ("rule", "subject", "file", "line")],
                         ["flux-path", "apps", "apps/base/kustomization.yaml", 2])

    def test_refuses_what_is_no_repository(self):
        self.assertIn("no Flux Kustomization", self.ok(self.bench.run("flux", "doctor", self.tree / "apps"), 1).err)
        self.assertIn("clusters/other", self.ok(self.bench.run("flux", "doctor", self.tree, "clusters/other"), 1).err)


if __name__ == "__main__":
    unittest.main()
