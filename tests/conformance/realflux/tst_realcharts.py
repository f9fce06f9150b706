# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""The real charts, installed by helm-controller from the generated folder alone, on one, three and six machines."""

import collections
import copy
import json
import unittest

import yaml
from homeserver import commit, run
from realcastle import CHARTS, KNOWN, OWN_CHART, POOL, RealCastleCase
from realcluster import KUSTOMIZATIONS, RELEASES, condition, is_ready

TRAEFIK = "/apis/helm.toolkit.fluxcd.io/v2/namespaces/traefik/helmreleases/traefik"


def leaves(value, path=()):
    if not isinstance(value, (dict, list)):
        return [path]
    members = value.items() if isinstance(value, dict) else enumerate(value)
    return [leaf for key, member in members for leaf in leaves(member, (*path, key))]


def altered(values, path):
    values = around = copy.deepcopy(values)
    for key in path[:-1]:
        around = around[key]
    old = around[path[-1]]
    around[path[-1]] = not old if isinstance(old, bool) else old + 1 if isinstance(old, int) else old + "1"
    return values


class RealCharts(RealCastleCase):
    def with_everything(self, cni):
        self.need(*(name for name in KNOWN if name != ("metallb" if cni == "cilium" else "cilium")), "gateway-api")
        self.castle["cluster"]["cni"] = cni
        self.castle["apps"] = {"blog": {"image": "ghcr.io/you/blog:1.4", "host": "blog.example.org"}}
        self.castle["components"].update(
            metallb=POOL, traefik={"address": "192.168.1.240"}, metricsServer={}, alerts={"provider": "generic"},
            certManager={"email": "anna@example.org", "issuer": "production", "challenge": "cloudflare", "dnsCredentials": "dns"},
            monitoring={"host": "grafana.example.org"}, gatewayApi={"hosts": ["*.example.org"]})

    def without_workers(self, count):
        del self.castle["groups"]["worker"]
        self.castle["groups"]["controlplane"].update(count=count, cores=4, memory="8GiB", dataDisks={"longhorn": "100GiB"})

    def assert_everything_runs(self):
        cluster = self.cluster
        wanted = {item["metadata"]["name"] for item in self.manifests() if item["kind"] == "HelmRelease"}
        self.assertEqual({release["metadata"]["name"] for release in cluster.items(RELEASES) if is_ready(release)}, wanted)
        pods = cluster.items("/api/v1/pods")
        self.assertGreater(len(pods), 15)
        self.assertEqual([pod["metadata"]["name"] for pod in pods if not pod["spec"].get("nodeName")], [])
        refusals = [event["message"] for event in cluster.items("/api/v1/events?fieldSelector=reason=FailedCreate")]
        self.assertEqual([words for words in refusals if "PodSecurity" in words], [])
        # What stands in the files stands on the cluster: applying it by hand would change no spec.
        files = json.dumps({"apiVersion": "v1", "kind": "List", "items": self.manifests()})
        there = json.loads(cluster.kubectl("get", "-o", "json", "-f", "-", input=files))["items"]
        after = json.loads(cluster.kubectl("apply", "--server-side", "--force-conflicts", "--dry-run=server",
                                           "-o", "json", "-f", "-", input=files))["items"]
        self.assertEqual([item.get("spec") for item in after], [item.get("spec") for item in there])

    def test_one_machine_with_cilium_whose_agents_flux_does_not_restart(self):
        self.with_everything("cilium")
        self.without_workers(1)
        revision = self.generate()
        self.start_cluster()
        values = next(item for item in self.manifests() if item["kind"] == "HelmRelease" and item["metadata"]["name"] == "cilium")
        run("helm", "install", "cilium", CHARTS / "cilium", "--namespace", "kube-system", "--server-side=false", "--values", "-",
            input=json.dumps(values["spec"]["values"]), env=self.cluster.environment)  # as the installer's Helm 3 does
        agents = "/apis/apps/v1/namespaces/kube-system/daemonsets/cilium"
        before = self.cluster.ask("GET", agents)["spec"]["template"]
        self.hand_to_flux()
        self.await_commit(revision)
        self.assertEqual(self.cluster.ask("GET", agents)["spec"]["template"], before)
        self.assert_everything_runs()

    def test_three_machines_whose_ingress_is_not_ready_without_an_address(self):
        self.with_everything("flannel")
        self.without_workers(3)
        revision = self.generate()
        self.start_cluster()
        self.cluster.has_addresses = False
        self.hand_to_flux()

        def only_traefik_is_left():
            pods = self.cluster.items("/api/v1/namespaces/traefik/pods")
            return pods and condition(pods[0]) and is_ready(self.cluster.ask("GET", KUSTOMIZATIONS + "/infra-monitoring"))

        self.cluster.until("Traefik's pod and the monitoring", only_traefik_is_left)
        self.assertFalse(is_ready(self.cluster.ask("GET", TRAEFIK)))
        self.cluster.has_addresses = True
        self.await_commit(revision)
        self.assert_everything_runs()

    def test_six_machines_that_take_a_new_version_and_tell_of_a_failure(self):
        self.with_everything("flannel")
        revision = self.generate()
        self.start_cluster()
        self.hand_to_flux()
        self.await_commit(revision)
        self.assert_everything_runs()

        self.cluster.kubectl("create", "secret", "generic", "castello-alerts", "-n", "flux-system",
                             f"--from-literal=address=https://{self.server.address}/hook")
        self.castle["charts"]["notes"]["version"] = "1.1.0"
        self.server.publish_chart(OWN_CHART, "notes", "1.1.0")
        revision = self.generate()
        self.cluster.reconcile()
        chart = "/apis/source.toolkit.fluxcd.io/v1/namespaces/notes/helmcharts/notes-notes"
        self.cluster.until("the old index to lack it", lambda: condition(self.cluster.ask("GET", chart), "Stalled"))
        self.cluster.reconcile("/apis/source.toolkit.fluxcd.io/v1/namespaces/notes/helmrepositories/notes")  # as a deploy does
        self.await_commit(revision)

        (self.tree / "apps/base/kustomization.yaml").write_text("resources: [forgotten.yaml]\n")
        commit(self.tree)
        self.cluster.reconcile()
        self.cluster.until("the alert", lambda: any("forgotten.yaml" in alert for alert in self.server.posted))

    def test_no_value_is_ignored(self):
        """Another value gives other manifests, or is refused."""
        self.with_everything("flannel")
        self.generate()
        releases = self.manifests()
        self.need("cilium")
        self.castle["cluster"]["cni"] = "cilium"
        self.generate()
        releases = {item["metadata"]["name"]: item["spec"].get("values", {}) for item in self.manifests() + releases
                    if item["kind"] == "HelmRelease"}

        def render(name, values):
            return collections.Counter(run("helm", "template", name, CHARTS / name, "--kube-version", "1.36.2", "--values", "-",
                                           input=yaml.safe_dump(values)).splitlines())

        ignored = []
        for name in KNOWN:
            usual = render(name, releases[name])
            stable = usual & render(name, releases[name])  # charts make keys and passwords
            for path in leaves(releases[name]):
                try:
                    other = render(name, altered(releases[name], path))
                except AssertionError:
                    continue
                if other.total() == usual.total() and stable <= other:
                    ignored.append((name, *path))
        self.assertEqual(ignored, [])


if __name__ == "__main__":
    unittest.main(verbosity=2)
