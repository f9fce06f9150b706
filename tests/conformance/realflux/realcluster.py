# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""Kubernetes' own control plane and Flux's own controllers, with Pod Security as Talos sets it.

Nothing runs on the nodes: until() reports what kubelets and the charts' controllers would. Webhooks are not asked.
"""

import http.client
import json
import os
import secrets
import socket
import ssl
import subprocess
import time

from homeserver import run

FLUX = [f"{name}-controller" for name in ("source", "kustomize", "helm", "notification", "image-reflector", "image-automation")]
PROGRAMS = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubectl", "helm", *FLUX]
KUSTOMIZATIONS = "/apis/kustomize.toolkit.fluxcd.io/v1/namespaces/flux-system/kustomizations"
SOURCE = "/apis/source.toolkit.fluxcd.io/v1/namespaces/flux-system/gitrepositories/flux-system"
RELEASES = "/apis/helm.toolkit.fluxcd.io/v2/helmreleases"
DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
READY = {"type": "Ready", "status": "True"}
# Source: Talos, the default of cluster.apiServer.admissionControl.
POD_SECURITY = {"apiVersion": "pod-security.admission.config.k8s.io/v1", "kind": "PodSecurityConfiguration",
                "defaults": {"enforce": "baseline"}, "exemptions": {"namespaces": ["kube-system"]}}


def free_address():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return f"127.0.0.1:{probe.getsockname()[1]}"


def condition(item, kind="Ready"):
    return next((one for one in item.get("status", {}).get("conditions", []) if one["type"] == kind), {})


def is_ready(item):
    return condition(item).get("status") == "True" and item["status"].get("observedGeneration") == item["metadata"]["generation"]


def path_of(item, plural, base="/api/v1"):
    return f"{base}/namespaces/{item['metadata']['namespace']}/{plural}/{item['metadata']['name']}"


class RealCluster:
    def __init__(self, folder, authority):
        """`authority`: the only one that Flux trusts."""
        self.folder, self.token, self.address, self.programs = folder, secrets.token_hex(16), free_address(), {}
        self.has_addresses = True  # whether the pool has one left
        (folder / "artifacts").mkdir(parents=True)
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(folder), "KUBECONFIG": str(folder / "kubeconfig"),
                            "RUNTIME_NAMESPACE": "flux-system", "SSL_CERT_FILE": str(authority), "SSL_CERT_DIR": str(folder)}
        self.authority = authority
        self.trust = ssl.create_default_context(cafile=authority)

    def start(self, program, *arguments):
        with (self.folder / f"{program}.log").open("a") as log:
            self.programs[program] = subprocess.Popen([program, *arguments], env=self.environment, stdout=log, stderr=log)

    def stop(self):
        for program in self.programs.values():
            program.kill()
            program.wait()

    def start_control_plane(self):
        folder, store, peer = self.folder, "http://" + free_address(), "http://" + free_address()
        key = self.authority.with_suffix(".key")
        (folder / "tokens").write_text(f"{self.token},admin,admin,system:masters\n")
        (folder / "admission").write_text(json.dumps({"apiVersion": "apiserver.config.k8s.io/v1", "kind": "AdmissionConfiguration",
                                                      "plugins": [{"name": "PodSecurity", "configuration": POD_SECURITY}]}))
        (folder / "kubeconfig").write_text(json.dumps({
            "apiVersion": "v1", "kind": "Config", "current-context": "a",
            "contexts": [{"name": "a", "context": {"cluster": "a", "user": "a"}}],
            "clusters": [{"name": "a", "cluster": {"server": "https://" + self.address, "certificate-authority": str(self.authority)}}],
            "users": [{"name": "a", "user": {"token": self.token}}]}))
        self.start("etcd", f"--data-dir={folder}/etcd", f"--listen-client-urls={store}", f"--advertise-client-urls={store}",
                   f"--listen-peer-urls={peer}", f"--initial-advertise-peer-urls={peer}", f"--initial-cluster=default={peer}")
        self.start("kube-apiserver", f"--etcd-servers={store}", "--bind-address=127.0.0.1", "--advertise-address=127.0.0.1",
                   "--secure-port=" + self.address.split(":")[1], f"--tls-cert-file={self.authority}", f"--tls-private-key-file={key}",
                   f"--token-auth-file={folder}/tokens", "--authorization-mode=RBAC", "--allow-privileged",
                   "--service-account-issuer=https://kubernetes", f"--service-account-key-file={key}",
                   f"--service-account-signing-key-file={key}", "--service-cluster-ip-range=10.96.0.0/16",
                   "--endpoint-reconciler-type=none", f"--admission-control-config-file={folder}/admission",
                   "--disable-admission-plugins=TaintNodesByCondition,MutatingAdmissionWebhook,ValidatingAdmissionWebhook")
        self.until("the API", lambda: self.ask("GET", "/api/v1/namespaces/kube-system"))
        common = [f"--kubeconfig={folder}/kubeconfig", "--leader-elect=false", "--secure-port=0"]
        # Without endpoints the API server dials no Service.
        self.start("kube-controller-manager", *common,
                   "--controllers=*,-node-lifecycle-controller,-endpoints-controller,-endpointslice-controller")
        self.start("kube-scheduler", *common)

    def start_flux(self):
        """Precondition: its definitions are there."""
        files, events = free_address(), free_address()
        own = {"source": [f"--storage-path={self.folder}/artifacts", f"--storage-addr={files}", f"--storage-adv-addr={files}"],
               "kustomize": ["--requeue-dependency=1s"],
               "notification": [f"--events-addr={events}", "--receiverAddr=" + free_address()],
               "image-reflector": [f"--storage-path={self.folder}/images"]}
        for program in FLUX:
            self.start(program, "--metrics-addr=0", "--health-addr=" + free_address(), f"--events-addr=http://{events}/",
                       *own.get(program.removesuffix("-controller"), []))

    def add_node(self, name, cores, memory, is_control_plane, is_tainted):
        role = "node-role.kubernetes.io/control-plane"
        labels = {"kubernetes.io/os": "linux", "kubernetes.io/hostname": name, **({role: ""} if is_control_plane else {})}
        assert self.ask("POST", "/api/v1/nodes", {
            "metadata": {"name": name, "labels": labels}, "spec": {"taints": [{"key": role, "effect": "NoSchedule"}] * is_tainted},
            "status": {"allocatable": {"cpu": cores, "memory": memory, "pods": 110}, "conditions": [READY]}})

    def ask(self, method, path, body=None):
        """The answer; None for a refusal, and while the API is not there."""
        kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
        connection = http.client.HTTPSConnection(self.address, context=self.trust, timeout=60)
        try:
            connection.request(method, path, body and json.dumps(body), {"Authorization": "Bearer " + self.token, "Content-Type": kind})
            answer = connection.getresponse()
            return json.load(answer) if answer.status < 300 else None
        except ConnectionError:
            return None
        finally:
            connection.close()

    def items(self, path):
        return (self.ask("GET", path) or {}).get("items", [])

    def kubectl(self, *arguments, **options):
        return run("kubectl", *arguments, env=self.environment, **options)

    def reconcile(self, path=SOURCE):
        self.ask("PATCH", path, {"metadata": {"annotations": {"reconcile.fluxcd.io/requestedAt": str(time.time())}}})

    def play_kubelets(self):
        for pod in self.items("/api/v1/pods?fieldSelector=spec.nodeName!="):
            if "deletionTimestamp" in pod["metadata"]:
                self.ask("DELETE", path_of(pod, "pods"), {"gracePeriodSeconds": 0})
            elif pod["status"]["phase"] == "Pending":
                ends = pod["spec"]["restartPolicy"] != "Always"
                self.ask("PATCH", path_of(pod, "pods") + "/status",
                         {"status": {"phase": "Succeeded"} if ends else {"phase": "Running", "conditions": [READY]}})

    def play_controllers(self):
        for claim in self.items("/api/v1/persistentvolumeclaims"):
            if claim["status"]["phase"] == "Pending":
                uid, spec = claim["metadata"]["uid"], claim["spec"]
                self.ask("POST", "/api/v1/persistentvolumes", {"metadata": {"name": "pvc-" + uid}, "spec": {
                    "capacity": spec["resources"]["requests"], "accessModes": spec["accessModes"],
                    "storageClassName": spec.get("storageClassName"), "csi": {"driver": "driver.longhorn.io", "volumeHandle": uid},
                    "claimRef": {key: claim["metadata"][key] for key in ("namespace", "name", "uid")}}})
        for service in self.items("/api/v1/services?fieldSelector=spec.type=LoadBalancer"):
            if self.has_addresses and not service["status"]["loadBalancer"]:
                self.ask("PATCH", path_of(service, "services") + "/status",
                         {"status": {"loadBalancer": {"ingress": [{"ip": "192.0.2.1"}]}}})
        issuers = "/apis/cert-manager.io/v1/clusterissuers"
        for issuer in self.items(issuers):
            if not condition(issuer):
                self.ask("PATCH", f"{issuers}/{issuer['metadata']['name']}/status", {"status": {"conditions": [READY]}})

    def until(self, what, holds, seconds=400):
        """Plays the nodes until `holds` returns something, and returns that."""
        end = time.monotonic() + seconds
        while not (result := holds()):
            ended = [name for name, program in self.programs.items() if program.poll() is not None]
            assert not ended, "".join((self.folder / f"{name}.log").read_text()[-2000:] for name in ended)
            assert time.monotonic() < end, f"waited in vain for {what}\n{self.troubles()}"
            self.play_kubelets()
            self.play_controllers()
            time.sleep(0.4)  # between two looks
        return result

    def troubles(self):
        lines = [f"{item['kind']} {item['metadata']['name']}: {condition(item).get('message')}"
                 for item in self.items(KUSTOMIZATIONS) + self.items(RELEASES) if not is_ready(item)]
        return "\n".join(lines + [event["message"] for event in self.items("/api/v1/events?fieldSelector=type=Warning")][-15:])

    def has_applied(self, revision):
        parts = [part for part in self.items(KUSTOMIZATIONS) if part["spec"]["sourceRef"]["name"] == "flux-system"]
        return parts and all(is_ready(part) and part["status"]["lastAppliedRevision"].endswith(revision) for part in parts)
