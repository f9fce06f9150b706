# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""One HTTPS server on loopback in the place of the internet: Git, a Helm repository, an OCI registry, a webhook."""

import functools
import hashlib
import http.server
import json
import os
import ssl
import subprocess
import threading

CHART_LAYER = "application/vnd.cncf.helm.chart.content.v1.tar+gzip"
MANIFEST = "application/vnd.oci.image.manifest.v1+json"


def run(*command, **options):
    """What it prints; fails with what it complains of."""
    done = subprocess.run([str(word) for word in command], capture_output=True, text=True, check=False, **options)
    assert done.returncode == 0, f"{command}: {done.stderr}"
    return done.stdout


def digest(content):
    return "sha256:" + hashlib.sha256(content).hexdigest()


class Handler(http.server.SimpleHTTPRequestHandler):
    def log_message(self, *_):
        pass

    def answer(self, content, headers):
        self.send_response(200)
        for name, value in {**headers, "Content-Length": len(content)}.items():
            self.send_header(name, value)
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(content)

    def serve_git(self, body):
        path, _, query = self.path.partition("?")
        variables = {"GIT_PROJECT_ROOT": self.directory, "GIT_HTTP_EXPORT_ALL": "1", "PATH_INFO": path, "QUERY_STRING": query,
                     "REQUEST_METHOD": self.command, "CONTENT_TYPE": self.headers.get("Content-Type", "")}
        output = subprocess.run(["git", "http-backend"], input=body, env={**os.environ, **variables},
                                capture_output=True, check=False).stdout
        head, _, content = output.partition(b"\r\n\r\n")
        self.answer(content, dict(line.split(": ", 1) for line in head.decode().splitlines()))

    def do_GET(self):
        if self.path.startswith("/git/"):
            self.serve_git(b"")
        elif self.path in self.server.registry:
            content, kind = self.server.registry[self.path]
            self.answer(content, {"Content-Type": kind, "Docker-Content-Digest": digest(content)})
        else:
            super().do_GET()

    do_HEAD = do_GET

    def do_POST(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if self.path.startswith("/git/"):
            self.serve_git(body)
        else:
            self.server.posted.append(body.decode())
            self.answer(b"", {})


class HomeServer(http.server.ThreadingHTTPServer):
    """Serves a folder; `authority` is the file of its certificate, `posted` what the webhook got."""

    def __init__(self, folder):
        self.folder, self.authority, key = folder / "served", folder / "server.crt", folder / "server.key"
        (self.folder / "charts").mkdir(parents=True)
        super().__init__(("127.0.0.1", 0), functools.partial(Handler, directory=str(self.folder)))
        run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=home", "-addext",
            "subjectAltName=IP:127.0.0.1", "-keyout", key, "-out", self.authority)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(self.authority, key)
        self.socket = tls.wrap_socket(self.socket, server_side=True)
        self.address = f"127.0.0.1:{self.server_port}"
        self.registry = {"/v2/": (b"{}", "application/json")}
        self.posted = []
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def publish_chart(self, source, name, version):
        """As https://ADDRESS/charts, and as oci://ADDRESS/charts/NAME."""
        charts = self.folder / "charts"
        run("helm", "package", source, "--version", version, "--destination", charts)
        run("helm", "repo", "index", charts, "--url", f"https://{self.address}/charts")
        base = f"/v2/charts/{name}"

        def blob(content, kind):
            self.registry[f"{base}/blobs/{digest(content)}"] = (content, kind)
            return {"mediaType": kind, "digest": digest(content), "size": len(content)}

        config = json.dumps({"apiVersion": "v2", "name": name, "version": version}).encode()
        manifest = json.dumps({"schemaVersion": 2, "mediaType": MANIFEST,
                               "config": blob(config, "application/vnd.cncf.helm.config.v1+json"),
                               "layers": [blob((charts / f"{name}-{version}.tgz").read_bytes(), CHART_LAYER)]}).encode()
        for reference in (version, digest(manifest)):
            self.registry[f"{base}/manifests/{reference}"] = (manifest, MANIFEST)

    def repository(self, name):
        """A work tree that is served as https://ADDRESS/git/NAME."""
        tree = self.folder / "git" / name
        run("git", "init", "-q", "-b", "main", tree)
        return tree


def commit(tree):
    """Everything; returns the commit."""
    run("git", "add", "--all", cwd=tree)
    run("git", "-c", "user.name=Anna", "-c", "user.email=anna@example.org", "commit", "-q", "--allow-empty", "-m", "Change",
        cwd=tree)
    return run("git", "rev-parse", "HEAD", cwd=tree).strip()
