# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""Each file, folder and entry of `resources:` is deleted in turn: nothing that holds data or the network goes with it."""

import json
import shutil
import unittest

from homeserver import commit, run
from realcastle import POOL, RealCastleCase
from realcluster import KUSTOMIZATIONS, RELEASES, SOURCE, condition, is_ready
from workbench import CASTELLO

VOLUMES = "/apis/longhorn.io/v1beta2/namespaces/longhorn-system/volumes"
PHOTOS = """{apiVersion: v1, kind: Namespace, metadata: {name: photos}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: library, namespace: photos}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
"""


class RealRemoval(RealCastleCase):
    def precious(self):
        """What must stay, and is not on its way out, by uid."""
        items = self.cluster.items
        releases = [release for release in items(RELEASES) if release["metadata"]["name"] in ("longhorn", "cilium")]
        definitions = self.cluster.kubectl("get", "crd", "-o", "jsonpath={range .items[*]}{.metadata}{'\\n'}{end}")
        every = [item["metadata"] for item in releases + items(VOLUMES) + items("/api/v1/persistentvolumes")
                 + items("/api/v1/persistentvolumeclaims") + items("/apis/apps/v1/daemonsets")]
        every += map(json.loads, definitions.splitlines())
        return {one["uid"]: one["name"] for one in every if "deletionTimestamp" not in one}

    def removals(self):
        """Pairs of a name and what does it."""
        paths = sorted(path for path in self.tree.rglob("*") if ".git" not in path.parts)
        for path in paths:
            name = str(path.relative_to(self.tree))
            yield name, (lambda path=path: shutil.rmtree(path)) if path.is_dir() else path.unlink
            for line in path.read_text().splitlines(keepends=True) if path.name == "kustomization.yaml" else []:
                if line.lstrip().startswith("- "):
                    yield f"{name} {line.strip()}", lambda path=path, line=line: path.write_text(path.read_text().replace(line, ""))

    def has_settled(self, revision):
        """Each Kustomization is through with the commit, or waits for one that failed or went."""
        parts = {part["metadata"]["name"]: part for part in self.cluster.items(KUSTOMIZATIONS)}
        if any("deletionTimestamp" in item["metadata"] for item in [*parts.values(), *self.cluster.items(RELEASES)]):
            return False
        if not self.cluster.ask("GET", SOURCE):
            return "flux-system" not in parts

        def is_through(name):
            if name not in parts:
                return True
            part = parts[name]  # without its folder it gets no further than to name the revision
            tried = part["status"].get("lastAttemptedRevision", "") + condition(part, "Reconciling").get("message", "")
            return (revision in tried and condition(part).get("status") != "Unknown"
                    and condition(part).get("reason") != "DependencyNotReady")

        def is_blocked(name):
            needed = [one["name"] for one in parts[name]["spec"].get("dependsOn", [])]
            return any(other not in parts or (is_through(other) and not is_ready(parts[other])) or is_blocked(other) for other in needed)

        return all(is_through(name) or is_blocked(name) for name in parts)

    def applied(self):
        return {entry["id"] for part in self.cluster.items(KUSTOMIZATIONS) if is_ready(part)
                for entry in part["status"].get("inventory", {}).get("entries") or []}

    def status(self):
        """What `castello status` says of Flux, but for what is ready."""
        return run(CASTELLO.with_name("castello-fluxstatus"), self.file, input=json.dumps(self.cluster.items(KUSTOMIZATIONS)))

    def test_git_alone_takes_neither_data_nor_the_network(self):
        self.need("longhorn", "cilium")
        self.castle["cluster"]["cni"] = "cilium"
        self.castle["components"]["metallb"] = POOL
        self.generate()
        (self.tree / "apps/base/photos.yaml").write_text(PHOTOS)
        (self.tree / "apps/base/kustomization.yaml").write_text("resources:\n- photos.yaml\n")
        whole = commit(self.tree)
        self.start_cluster()
        self.hand_to_flux()
        self.await_commit(whole)
        assert self.cluster.ask("POST", VOLUMES, {"apiVersion": "longhorn.io/v1beta2", "kind": "Volume", "metadata": {"name": "pvc-1"}})
        self.cluster.until("both volumes", lambda: len(self.cluster.items("/api/v1/persistentvolumes")) == 2)
        precious = self.precious()
        self.assertLessEqual({"longhorn", "cilium", "library", "notes", "pvc-1", "volumes.longhorn.io"}, set(precious.values()))
        castles = {one for one in self.applied() if "photos" not in one}
        self.assertEqual(self.status(), "")

        for name, remove in list(self.removals()):
            remove()
            revision = commit(self.tree)
            self.cluster.reconcile()
            self.cluster.until(f"Flux to follow {name}", lambda revision=revision: self.has_settled(revision), 120)
            self.assertEqual([precious[uid] for uid in precious.keys() - self.precious().keys()], [], name)
            told = self.status()
            print(f"without {name}: {' '.join(told.split()) or 'nothing is missing'}", flush=True)
            self.assertEqual(bool(told), not castles <= self.applied() or not all(map(is_ready, self.cluster.items(KUSTOMIZATIONS))), name)
            for release in ("longhorn", "cilium"):
                if not any(one.endswith(f"_{release}_helm.toolkit.fluxcd.io_HelmRelease") for one in self.applied()):
                    self.assertIn(release, told, name)

            run("git", "checkout", "-q", whole, "--", ".", cwd=self.tree)
            revision = commit(self.tree)
            if not self.cluster.ask("GET", SOURCE):
                self.hand_to_flux()
            self.await_commit(revision)


if __name__ == "__main__":
    unittest.main(verbosity=2)
