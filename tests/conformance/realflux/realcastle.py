# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""What `castello generate` writes, in a repository, on a real cluster; Castello has no further hand in it."""

import os
import pathlib
import shutil
import unittest

import yaml
from homeserver import HomeServer, commit, run
from realcluster import DEFINITIONS, PROGRAMS, RealCluster
from workbench import SAMPLE, SOURCE, Workbench

CHARTS = pathlib.Path(os.environ.get("CASTELLO_CHARTS", "/nonexistent"))
FLUX_RELEASE = pathlib.Path(os.environ.get("CASTELLO_SHARED", SOURCE.parent / "shared")) / "gitops/flux-install/install-v2.9.4.yaml"
# By the name of its folder: its key in `versions`, and whether its makers publish it in an OCI registry.
KNOWN = {"cilium": ("cilium", True), "longhorn": ("longhorn", False), "metallb": ("metallb", False),
         "traefik": ("traefik", True), "cert-manager": ("certManager", True), "metrics-server": ("metricsServer", False),
         "kube-prometheus-stack": ("monitoring", True)}
POOL = {"pool": "192.168.1.240-192.168.1.250"}
OWN_CHART = pathlib.Path(__file__).parent / "notes"


class RealCastleCase(unittest.TestCase):
    def setUp(self):
        lacking = [program for program in PROGRAMS if not shutil.which(program)]
        if lacking or not FLUX_RELEASE.exists():
            self.skipTest(f"needs {', '.join(lacking) or FLUX_RELEASE}, which ./dev conformance brings")
        self.bench = Workbench()
        self.addCleanup(self.bench.stop)
        self.server = HomeServer(self.bench.folder)
        self.addCleanup(self.server.server_close)
        self.addCleanup(self.server.shutdown)
        (self.server.folder / "flux/v2.9.4").mkdir(parents=True)
        shutil.copy(FLUX_RELEASE, self.server.folder / "flux/v2.9.4/install.yaml")
        self.server.publish_chart(OWN_CHART, "notes", "1.0.0")
        self.tree = self.server.repository("workloads")
        self.file = self.bench.folder / "home.castle.yaml"
        home = self.server.address
        self.castle = yaml.safe_load(SAMPLE.read_text())
        self.castle["metadata"]["id"] = "4e72d141-8831-4fe2-be66-c42ed158cd8b"
        self.castle["gitops"] = {"workloads": {"remote": f"https://{home}/git/workloads"}}
        self.castle["sources"] = {"fluxReleases": f"https://{home}/flux", "charts": {},
                                  "authorities": {home: self.server.authority.read_text()}}
        self.castle["charts"] = {"notes": {"repository": f"https://{home}/charts", "version": "1.0.0", "after": ["longhorn"]}}

    def need(self, *names):
        """Serves these of CASTELLO_CHARTS to the castle, in the versions that lie there."""
        lacking = [name for name in names if not (CHARTS / name).is_dir()]
        if lacking:
            self.skipTest(f"CASTELLO_CHARTS has no {', '.join(lacking)}")
        for name in names:
            if name == "gateway-api":
                tree = self.server.repository(name)
                shutil.copytree(CHARTS / name / "config", tree / "config")
                commit(tree)
                run("git", "tag", "v1.5.1", cwd=tree)
                self.castle["sources"]["charts"][name] = f"https://{self.server.address}/git/{name}"
                continue
            key, is_oci = KNOWN[name]
            version = self.castle["versions"][key] = yaml.safe_load((CHARTS / name / "Chart.yaml").read_text())["version"]
            self.server.publish_chart(CHARTS / name, name, version)
            place = f"{self.server.address}/charts"
            self.castle["sources"]["charts"][name] = f"oci://{place}/{name}" if is_oci else f"https://{place}"

    def generate(self):
        """Into the repository; returns the commit."""
        keys = ["--keys", "file:" + str(self.bench.folder / "keys.age")]
        passphrase = {"CASTELLO_PASSPHRASE": "for this test"}
        if "operators" not in self.castle["secrets"]:
            made = self.bench.run("identity", "new", *keys, **passphrase)
            self.castle["secrets"]["operators"] = [word for word in made.out.split() if word.startswith("age1")][:1]
        self.file.write_text(yaml.safe_dump(self.castle, sort_keys=False))
        outcome = self.bench.run("generate", self.file, *keys, **passphrase)
        self.assertEqual(outcome.code, 0, outcome)
        shutil.copytree(self.bench.folder / "generated/workloads", self.tree, dirs_exist_ok=True,
                        ignore=shutil.ignore_patterns(".castello"))
        return commit(self.tree)

    def start_cluster(self):
        self.cluster = cluster = RealCluster(self.bench.folder / "cluster", self.server.authority)
        self.addCleanup(cluster.stop)
        cluster.start_control_plane()
        has_workers = any(group["role"] == "worker" for group in self.castle["groups"].values())
        for name, group in self.castle["groups"].items():
            leads = group["role"] == "controlplane"
            for i in range(group["count"]):
                cluster.add_node(f"{name}-{i + 1}", group["cores"], group["memory"].removesuffix("B"), leads, leads and has_workers)
        if self.castle["cluster"]["cni"] == "cilium":
            self.define_ciliums_kinds()

    def define_ciliums_kinds(self):
        """Its operator does, not its chart."""
        for kind, plural, version in (("CiliumLoadBalancerIPPool", "ciliumloadbalancerippools", "v2"),
                                      ("CiliumL2AnnouncementPolicy", "ciliuml2announcementpolicies", "v2alpha1")):
            anything = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
            assert self.cluster.ask("POST", DEFINITIONS, {"metadata": {"name": plural + ".cilium.io"}, "spec": {
                "group": "cilium.io", "scope": "Cluster", "names": {"kind": kind, "plural": plural},
                "versions": [{"name": version, "served": True, "storage": True, "schema": anything}]}})

    def hand_to_flux(self):
        """As docs/leaving.md describes."""
        folder = self.tree / "clusters/tazlab/flux-system"
        self.cluster.kubectl("apply", "--server-side", "--force-conflicts", "-f", folder / "gotk-components.yaml")
        self.cluster.kubectl("wait", "--for=condition=Established", "crd", "--all")
        self.cluster.kubectl("apply", "--server-side", "--force-conflicts", "-k", folder)
        if "source-controller" not in self.cluster.programs:
            self.cluster.start_flux()

    def await_commit(self, revision):
        self.cluster.reconcile()
        self.cluster.until("Flux to apply everything", lambda: self.cluster.has_applied(revision))

    def manifests(self):
        """Every object of the repository."""
        return [document for file in sorted(self.tree.rglob("*.yaml")) if file.name != "kustomization.yaml"
                for document in yaml.load_all(file.read_text(), yaml.CSafeLoader) if document]
