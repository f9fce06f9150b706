# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""OpenTofu evaluates the exported files that need no provider, for the media server example, which has no VMIDs."""

import shutil
import sys
import unittest

from workbench import SOURCE, SampleCase


class TofuLocals(SampleCase):
    def test_the_media_server_plans(self):
        self.castle.write_text((SOURCE / "resources/samples/media.castle.yaml").read_text())
        self.ok(self.bench.run("export", "tofu", self.castle, "--out", "project", "--provider", "lab", "--offline"))
        project = self.bench.folder / "project"
        for name in ("proxmox-home", "schematic", "talos", "versions"):
            (project / f"{name}.tf").unlink()
        (project / "secrets.tf").write_text('locals { logins = {} }\noutput "gpu" { value = local.machines["gpu-1"] }\n')
        plan = self.ok(self.bench.run("lab", "exec", "--", shutil.which("tofu"), f"-chdir={project}", "plan", "-no-color"))
        self.assertRegex(plan.out, r'(?s)raw += true.*"tank".*pci_devices += \[\s+\+ "gpu"')


if __name__ == "__main__":
    if not shutil.which("tofu"):
        print("skipped: ./dev conformance tofu installs OpenTofu and runs this test")
        sys.exit(77)
    unittest.main()
