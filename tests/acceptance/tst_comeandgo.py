# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""In from other tools, and out again with plain files: import, secrets, talosconfig."""

import base64
import re
import subprocess
import unittest

from workbench import SampleCase

ARTICLE = """resource "proxmox_vm_qemu" "talos_worker" {
  count       = 3
  name        = "worker-${count.index + 1}"
  target_node = "pve"
  clone       = "talos-template"
  ipconfig0   = "ip=192.168.1.15${5 + count.index}/24,gw=192.168.1.1"
  cores       = 4
  memory      = 8192
}
"""


class ComeAndGo(SampleCase):
    def keyed(self, *arguments):
        return self.bench.run(*arguments, "--keys", f"file:{self.bench.folder / 'keys.age'}",
                              CASTELLO_PASSPHRASE="correct horse")

    def castle_with_operator(self, name):
        path = self.bench.folder / name / "my.castle.yaml"
        path.parent.mkdir()
        self.ok(self.bench.run("new", path))
        self.ok(self.bench.run("set", path, "secrets.operators", f"[{self.recipient}]"))
        return path

    def test_1_terraform_becomes_a_castle(self):
        source = self.bench.folder / "providers.tf"
        source.write_text(ARTICLE)
        castle = self.bench.folder / "article.castle.yaml"
        told = self.ok(self.bench.run("import", source, "--out", castle))
        self.assertIn("3 machines", told.out)
        findings = self.bench.run("validate", castle)
        self.assertEqual(findings.code, 1)  # workers alone are no cluster
        self.assertIn("control plane", findings.err)
        self.assertNotIn("address", re.sub(r"API has no address", "", findings.err))
        again = self.bench.run("import", source, "--out", castle)
        self.assertEqual(again.code, 1)
        self.assertIn("exists", again.err)

    def test_2_secrets_go_out_and_in(self):
        type(self).recipient = self.ok(self.keyed("identity", "new")).out.strip().splitlines()[-1]
        first = self.castle_with_operator("first")
        type(self).first = first
        self.assertIn("first deploy", self.keyed("secrets", "export", first).err)
        folder = first.parent / "generated"
        self.bench.keep_flux_release()
        written = []
        for _ in range(2):  # the second time nothing changes
            self.assertNotIn("not overwritten", self.ok(self.keyed("generate", first)).err)
            written.append({path: path.read_bytes() for path in folder.rglob("*") if path.is_file()})
        self.assertTrue(written[0])
        self.assertEqual(written[0], written[1])
        self.assertIn(folder / "workloads/clusters/tazlab/flux-system/gotk-components.yaml", written[0])
        self.ok(self.bench.run("set", first, "sources.fluxReleases", "https://127.0.0.1:1/flux"))
        told = self.ok(self.keyed("generate", first)).err
        self.assertIn("“flux bootstrap” write", told)
        self.assertNotIn("no longer generates", told)
        exported = self.ok(self.keyed("secrets", "export", first)).out
        self.assertIn("trustdinfo:", exported)
        clear = self.bench.folder / "secrets.yaml"
        clear.write_text(exported)
        second = self.castle_with_operator("second")
        self.ok(self.keyed("secrets", "import", second, clear))
        self.assertEqual(self.ok(self.keyed("secrets", "export", second)).out, exported)
        bundle = (second.parent / "talos" / "secrets.sops.yaml").read_text()
        self.assertIn("ENC[", bundle)
        for line in exported.splitlines():
            value = line.split(": ")[-1].strip()
            if len(value) > 20:
                self.assertNotIn(value, bundle)
        third = self.castle_with_operator("third")
        told = self.ok(self.keyed("secrets", "import", third, second.parent / "talos" / "secrets.sops.yaml"))
        self.assertNotIn("in plaintext", told.out)
        self.assertEqual(self.ok(self.keyed("secrets", "export", third)).out, exported)
        refused = self.keyed("secrets", "import", second, clear)
        self.assertEqual(refused.code, 1)
        self.assertIn("not overwritten", refused.err)

    def test_3_a_client_may_only_read(self):
        config = self.ok(self.keyed("talosconfig", self.first, "--role", "os:reader", "--hours", "2")).out
        certificate = base64.b64decode(re.search(r"crt: *\"?([A-Za-z0-9+/=]+)", config).group(1))
        subject = subprocess.run(["openssl", "x509", "-noout", "-subject", "-checkend", str(3 * 3600)],
                                 input=certificate, capture_output=True, check=False)
        self.assertIn(b"os:reader", subject.stdout)
        self.assertIn(b"will expire", subject.stdout)
        self.assertIn("192.168.1.151", config)
        self.assertEqual(self.keyed("talosconfig", self.first, "--role", "root").code, 1)


if __name__ == "__main__":
    unittest.main()
