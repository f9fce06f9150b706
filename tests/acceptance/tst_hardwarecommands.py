# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""The media server example on the command line: migrating it, exporting it, and importing such hardware."""

import unittest

from workbench import SOURCE, SampleCase, on_lab

TALCONFIG = """
clusterName: shed
endpoint: https://10.5.0.51:6443
clusterPodNets: [10.244.0.0/16, "fd00:7::/56"]
controlPlane:
  schematic: {customization: {systemExtensions: {officialExtensions: [siderolabs/zfs]}}}
nodes:
  - hostname: cp-1
    ipAddress: 10.5.0.51
    controlPlane: true
    networkInterfaces:
      - {interface: eth0, addresses: [10.5.0.51/24, "fd00:5::51/64"], routes: [{gateway: 10.5.0.1}, {gateway: "fd00:5::1"}]}
      - {interface: eth1, addresses: [10.6.0.51/24], mtu: 9000}
  - hostname: gpu-1
    ipAddress: 10.5.0.61
    machineSpec: {secureboot: true}
    schematic:
      customization: {extraKernelArgs: [iommu=pt], systemExtensions: {officialExtensions: [siderolabs/zfs, siderolabs/i915-ucode]}}
"""
TERRAFORM = """
resource "proxmox_virtual_environment_vm" "gpu" {
  name = "talos-gpu-1"
  disk {
    datastore_id = "nvme"
    interface    = "scsi0"
    size         = 40
  }
  disk {
    datastore_id = "tank"
    interface    = "scsi1"
    size         = 500
  }
  hostpci { mapping = "igpu" }
  usb { host = "10c4:ea60" }
}
resource "proxmox_virtual_environment_vm" "other" { name = "sandbox" }
"""


class HardwareCommands(SampleCase):
    def setUp(self):
        self.castle.write_text((SOURCE / "resources/samples/media.castle.yaml").read_text())
        self.addCleanup(self.bench.lab, "reset")

    def host_of(self, name):
        return next(vm["host"] for vm in self.bench.lab("status", "--json").json()["vms"] if vm["name"] == name)

    def imported(self, name, files):
        folder = self.bench.folder / name
        folder.mkdir(exist_ok=True)
        for file, text in files.items():
            (folder / file).write_text(text)
        castle = folder.with_suffix(".castle.yaml")
        report = self.ok(self.bench.run("import", folder, "--out", castle)).out
        self.ok(self.bench.run("validate", castle))
        return castle.read_text(), report

    def test_migrate_changes_the_file_only_when_confirmed(self):
        self.ok(self.bench.run("set", self.castle, "groups.gpu.dataDisks.library.size", "10GiB"))
        self.ok(self.bench.run("deploy", self.castle, "--yes", *on_lab()))
        before = self.castle.read_text()
        self.assertIn("cannot be live-migrated", self.ok(self.bench.run("migrate", self.castle, "gpu-1", "pve2", *on_lab()), 1).out)
        self.assertIn("cp-1, gpu-1", self.ok(self.bench.run("migrate", self.castle, "gpu", "pve2", *on_lab()), 1).err)
        self.assertEqual(self.castle.read_text(), before)

        self.ok(self.bench.run("migrate", self.castle, "gpu-1", "pve2", "--yes", *on_lab()))
        self.assertEqual(self.host_of("gpu-1"), "pve2")
        self.assertIn("home/pve2", self.castle.read_text())
        self.ok(self.bench.run("plan", self.castle, *on_lab()))

        self.ok(self.bench.run("set", self.castle, "groups.gpu.count", "2"))
        self.assertIn("other changes", self.ok(self.bench.run("migrate", self.castle, "cp-1", "pve2", "--yes", *on_lab()), 1).err)

    def test_clones_of_a_template_install_the_extensions(self):
        self.ok(self.bench.run("set", self.castle, "providers.home.template", "talos"))
        self.ok(self.bench.run("deploy", self.castle, "--yes", *on_lab()))
        self.ok(self.bench.run("plan", self.castle, *on_lab()))

    def test_one_file_is_not_uploaded_as_two_images(self):
        (self.bench.folder / "nocloud-amd64.qcow2").write_text("image")
        refused = self.ok(self.bench.run("images", "add", self.castle, "nocloud-amd64.qcow2", *on_lab()), 1)
        self.assertIn("different Talos images", refused.err)

    def test_the_opentofu_project_imports_as_the_same_hardware(self):
        self.ok(self.bench.run("export", "tofu", self.castle, "--out", "project", "--provider", "lab", "--offline"))
        self.assertIn("patch-tailscale: ENC[", (self.bench.folder / "project/talos/patch-secrets.sops.yaml").read_text())
        text = self.imported("project", {})[0]
        for line in ("extensions: [siderolabs/tailscale]", "extensions: [siderolabs/i915]", "pciDevices: [gpu]",
                     "{size: 2TiB, storage: tank, format: none}", "$(secret:patch-tailscale)"):
            self.assertIn(line, text)

    def test_import_keeps_images_devices_and_networks(self):
        text, report = self.imported("theirs", {"talconfig.yaml": TALCONFIG, "main.tf": TERRAFORM})
        for line in ("extensions: [siderolabs/zfs]", "extensions: [siderolabs/i915]", "kernelArgs: [iommu=pt]", "secureBoot: true",
                     "pciDevices: [igpu]", "{size: 500GiB, storage: tank}", "lan2: 10.6.0.51", "mtu: 9000", "dualStack: true",
                     'ipv6: "fd00:5::/64"', 'ipv6Gateway: "fd00:5::1"'):
            self.assertIn(line, text)
        self.assertNotIn("sandbox", text)
        self.assertIn("matches no node", report)
        self.assertIn("needs a resource mapping", report)

    def test_import_guesses_a_network_in_which_the_vip_is_usable(self):
        config = "{clusterName: a, endpoint: 'https://10.0.9.0:6443', nodes: [{hostname: a, ipAddress: 10.0.9.5, controlPlane: true}]}"
        self.assertIn("cidr: 10.0.8.0/23", self.imported("zero", {"talconfig.yaml": config})[0])


if __name__ == "__main__":
    unittest.main()
