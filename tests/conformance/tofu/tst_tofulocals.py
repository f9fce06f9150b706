# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""OpenTofu evaluates the exported files that need no provider, for the media server example, which has no VMIDs."""

import shutil
import sys
import unittest

from workbench import SOURCE, SampleCase


class TofuLocals(SampleCase):
    def plan_output(self, value):
        self.ok(self.bench.run("export", "tofu", self.castle, "--out", self._testMethodName, "--provider", "lab", "--offline"))
        project = self.bench.folder / self._testMethodName
        for name in ("proxmox-home", "schematic", "talos", "versions"):
            (project / f"{name}.tf").unlink()
        (project / "secrets.tf").write_text(f'locals {{ logins = {{}} }}\noutput "tested" {{ value = {value} }}\n')
        return self.ok(self.bench.run("lab", "exec", "--", shutil.which("tofu"), f"-chdir={project}", "plan", "-no-color")).out

    def setUp(self):
        super().setUp()
        self.castle.write_text((SOURCE / "resources/samples/media.castle.yaml").read_text())

    def test_the_media_server_plans(self):
        self.assertRegex(self.plan_output('local.machines["gpu-1"]'), r'(?s)raw += true.*"tank".*pci_devices += \[\s+\+ "gpu"')

    def test_a_group_continues_in_its_second_range(self):
        self.ok(self.bench.run("set", self.castle, "groups.gpu.addresses.lan", "192.168.1.201, 192.168.1.211-192.168.1.215"))
        self.ok(self.bench.run("set", self.castle, "groups.gpu.count", "3"))
        plan = self.plan_output('join(" ", [for n in [1, 2, 3] : local.places["gpu-${n}"].addresses.lan])')
        self.assertIn("192.168.1.201 192.168.1.211 192.168.1.212", plan)


if __name__ == "__main__":
    if not shutil.which("tofu"):
        print("skipped: ./dev conformance tofu installs OpenTofu and runs this test")
        sys.exit(77)
    unittest.main()
