# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""A cluster that lives becomes a castle again, of its machines or of its files; folders as people have them."""

import json
import os
import pathlib
import shutil
import unittest

from workbench import CASTELLO, SampleCase, on_lab

SAMPLES = pathlib.Path(os.environ["CASTELLO_SOURCE_DIR"]) / "tests/data/import"
CASTLE_ID = "0b9de0a8-6f0a-4b5e-9a53-0f6c3b1f7a11"
# Not the usual sizes, and a machine with a name of its own.
LIVING = f"""apiVersion: castello/v1
kind: Castle
metadata: {{name: cellar, id: {CASTLE_ID}}}
versions: {{talos: v1.13.9, contract: v1.11, kubernetes: v1.35.2}}
cluster:
  endpoint: {{vip: 192.168.1.150}}
  patches: [{{machine: {{env: {{ZONE: cellar}}}}}}]
networks:
  lan: {{cidr: 192.168.1.0/24, gateway: 192.168.1.1, dns: [192.168.1.1]}}
providers:
  home:
    type: proxmox
    url: https://192.168.1.10:8006
    credentials: proxmox
    pool: cellar
    storage: {{disks: local-lvm, images: local}}
    bridges: {{lan: vmbr0}}
groups:
  controlplane:
    {{role: controlplane, count: 3, hosts: [home/pve], addresses: {{lan: 192.168.1.151-192.168.1.154}}, vmids: 400-419,
     cores: 2, memory: 4GiB, systemDisk: 32GiB}}
  worker:
    {{role: worker, count: 2, hosts: [home/pve], addresses: {{lan: 192.168.1.155-192.168.1.159}}, vmids: 420-499,
     cores: 4, memory: 8GiB, systemDisk: 40GiB, dataDisks: {{media: 20GiB}},
     machines: {{worker-1: {{hostname: oak}}, worker-2: {{hostname: elm}}}}}}
"""


class Importing(SampleCase):
    def imported(self, name, *arguments):
        castle = self.bench.folder / f"{name}.castle.yaml"
        told = self.ok(self.bench.run("import", *arguments, "--provider", "lab", "--out", castle))
        self.ok(self.bench.run("set", castle, "metadata.id", CASTLE_ID))
        return castle, told.out

    def test_1_its_files_give_an_empty_plan(self):
        self.castle.write_text(LIVING)
        self.ok(self.bench.run(*on_lab("deploy", self.castle, "--yes")))
        files = self.bench.folder / "generated"
        self.ok(self.bench.run("generate", self.castle, "--out", files, "--provider", "lab"))
        castle, told = self.imported("files", files)
        self.assertIn("oak, 192.168.1.155", told)
        self.assertIn("No changes", self.ok(self.bench.run(*on_lab("plan", castle))).out)

    def test_2_its_machines_give_an_empty_plan(self):
        for path, value in (("cores", "3"), ("memory", "18GiB"), ("systemDisk", "50GiB")):
            self.ok(self.bench.run("set", self.castle, f"groups.worker.machines.worker-2.{path}", value))
        self.ok(self.bench.run(*on_lab("deploy", self.castle, "--yes")))
        talosconfig = self.bench.folder / "talosconfig"
        talosconfig.write_text(self.ok(self.bench.run("talosconfig", self.castle, "--provider", "lab")).out)
        castle, told = self.imported("machines", "--from-cluster", talosconfig)
        self.assertRegex(told, r"worker-2 .*elm, 192.168.1.156, 3 core.*18GiB, disks 50GiB\+20GiB")
        self.assertIn("ZONE: cellar", castle.read_text())
        self.assertIn("No changes", self.ok(self.bench.run(*on_lab("plan", castle))).out)

        secrets = self.ok(self.bench.run("secrets", "export", self.castle, "--provider", "lab")).out
        self.ok(self.bench.run("set", castle, "metadata.id", CASTLE_ID.replace("0b", "1c", 1)))
        self.ok(self.bench.run("secrets", "import", castle, "--from-cluster", talosconfig, "--provider", "lab"))
        self.assertEqual(self.ok(self.bench.run("secrets", "export", castle, "--provider", "lab")).out, secrets)

    def test_3_a_reader_may_not_see_the_config(self):
        reader = self.bench.folder / "reader"
        reader.write_text(self.ok(self.bench.run("talosconfig", self.castle, "--provider", "lab", "--role", "os:reader")).out)
        refused = self.ok(self.bench.run("import", "--from-cluster", reader, "--provider", "lab"), 1)
        self.assertIn("os:admin", refused.err)

    def test_4_a_machine_with_a_hostname_leaves_like_any_other(self):
        self.ok(self.bench.run("set", self.castle, "groups.worker.machines.worker-1.absent", "true"))
        self.assertIn("oak", self.ok(self.bench.run(*on_lab("deploy", self.castle, "--yes"))).out)
        self.assertIn("No changes", self.ok(self.bench.run(*on_lab("plan", self.castle))).out)
        self.ok(self.bench.run(*on_lab("destroy", self.castle, "--yes")))

    def test_a_folder_a_star_and_one_file_give_the_same(self):
        folder = shutil.copytree(SAMPLES / "talhelper", self.bench.folder / "talos")
        (folder / "photo.png").write_bytes(bytes(range(256)))
        (folder / "loop").symlink_to(folder)
        castles = []
        for number, named in enumerate(([folder], sorted(folder.glob("[!l]*")), [folder / "talconfig.yaml"])):
            castle = self.bench.folder / f"way{number}.castle.yaml"
            told = self.ok(self.bench.run("import", *named, "--out", castle, "--json")).json()
            castles.append([line for line in castle.read_text().splitlines() if " id: " not in line])
            passed = [note["source"] for note in told["notes"] if note["kind"] == "passedBy"]
            self.assertEqual("photo.png" in passed, number < 2, passed)
            self.assertTrue(any("OWNER" in line for line in told["leftBehind"]))
        self.assertEqual(castles[0], castles[1])
        self.assertEqual(castles[0], castles[2])

    def test_the_key_of_sops_opens_several_documents_with_comments(self):
        castle = self.bench.folder / "opened.castle.yaml"
        refused = self.ok(self.bench.run("import", SAMPLES / "encrypted", "--out", castle, "--keys", "environment"), 1)
        self.assertIn("none of your age identities can decrypt", refused.err)
        told = self.ok(self.bench.run("import", SAMPLES / "encrypted", "--out", castle,
                                      SOPS_AGE_KEY_FILE=str(SAMPLES / "encrypted.key")))
        for kept in ("hostname: oak", "b.lan", "ZONE: cellar"):
            self.assertIn(kept, castle.read_text())
        self.assertNotIn("HIDDEN", castle.read_text() + told.out + told.err)

    def test_a_link_leads_to_no_file_outside(self):
        folder = self.bench.folder / "linked"
        folder.mkdir()
        (self.bench.folder / "outside.yaml").write_text("machine: {env: {FROM: outside}}")
        (folder / "patch.yaml").symlink_to(self.bench.folder / "outside.yaml")
        (folder / "talconfig.yaml").write_text("patches: ['@patch.yaml', '@../outside.yaml']\nnodes: [{hostname: a}]")
        castle = self.bench.folder / "linked.castle.yaml"
        self.ok(self.bench.run("import", folder, "--out", castle))
        self.assertNotIn("outside", castle.read_text())

    def test_a_file_past_the_limit_is_refused_by_that(self):
        large = self.bench.folder / "large.yaml"
        with large.open("wb") as file:
            file.truncate(17 << 20)
        self.assertIn("16 MiB", self.ok(self.bench.run("import", large), 1).err)

    def test_ten_times_the_largest_files_of_users_fit_a_gigabyte(self):
        """Those were 23 kB of talconfig, 16 kB of machine config, 13 kB of HCL, 313 kB of state, 1.3 MB of manifests."""
        if b"__asan_init" in CASTELLO.read_bytes() or b"__tsan_init" in CASTELLO.read_bytes():
            self.skipTest("a sanitizer reserves terabytes of addresses")
        state = json.loads((SAMPLES / "state/terraform.tfstate").read_text())
        state["resources"] += [{"mode": "managed", "type": "local_file", "name": f"f{n}", "instances": [
            {"attributes": {f"key{k}": "value" for k in range(50)}}]} for n in range(3200)]
        nodes = "".join(f"- {{hostname: m{n}, ipAddress: 10.0.{n // 200}.{n % 200 + 10}, controlPlane: {str(n < 3).lower()},\n"
                        f"   nodeLabels: {{{', '.join(f'label{k}: value' for k in range(40))}}}}}\n" for n in range(400))
        config = "".join(f"  - {{name: m{n}, contents: '{{kind: ConfigMap}}'}}\n" for n in range(4000))
        hcl = "".join(f'locals {{\n  name{n} = format("%s-%d", "machine", {n})\n}}\n' for n in range(3000))
        manifests = "".join(f"---\nkind: ConfigMap\nmetadata: {{name: c{n}}}\ndata: {{text: {'x' * 200}}}\n" for n in range(53000))
        for sample, name, size, more in (
                (None, "talconfig.yaml", 232_000, "clusterName: large\nendpoint: https://10.0.0.2:6443\nnodes:\n" + nodes),
                ("layers", "30-manifests.yaml", 162_000, "cluster:\n  inlineManifests:\n" + config),
                ("bpg", "more.tf", 130_000, hcl),
                (None, "terraform.tfstate", 3_130_000, json.dumps(state)),
                ("talhelper", "argocd.yaml", 13_000_000, manifests)):
            with self.subTest(name):
                folder = self.bench.folder / f"large-{name}"
                shutil.copytree(SAMPLES / sample, folder) if sample else folder.mkdir()
                self.assertGreaterEqual((folder / name).write_text(more), size)
                command = self.bench.command("import", folder, "--out", f"{folder}.castle.yaml")
                self.ok(self.bench.run_raw(["prlimit", "--as=1000000000", *command]))

    def test_a_processor_with_flags_is_settled_by_one_deploy(self):
        castle = shutil.copy(SAMPLES / "small/04-cputype-with-flags.castle.yaml", self.bench.folder)
        self.ok(self.bench.run(*on_lab("deploy", castle, "--yes")))
        self.assertIn("No changes", self.ok(self.bench.run(*on_lab("plan", castle))).out)


if __name__ == "__main__":
    unittest.main()
