# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""Builds a site with the commands of a Containerfile, serves it with nginx behind Traefik on loopback, and crawls it."""

import contextlib
import html.parser
import http.client
import json
import os
import pathlib
import re
import shutil
import socket
import ssl
import subprocess
import time
import urllib.parse

HOST = "blog.example.org"
PROGRAMS = ("hugo", "nginx", "traefik", "sass", "npm", "go", "git", "openssl")
ROOT = "/usr/share/nginx/html"
# The server of the base image, for a Containerfile that brings none.
DEFAULT_SERVER = f"server {{ listen 8080; root {ROOT}; }}"


def missing():
    return [program for program in PROGRAMS if not shutil.which(program)]


def run(command, folder, home):
    environment = {name: value for name, value in os.environ.items() if not name.startswith("XDG_")}
    return subprocess.run(["sh", "-c", command], cwd=folder, env=environment | {"HOME": str(home)}, text=True, capture_output=True)


def build(site, work):
    """Runs the RUN lines until one fails, with `work/public` for /public. Returns the last process."""
    text = (site / "Containerfile").read_text().replace("\\\n", "")
    for command in re.findall(r"(?m)^RUN (.*)", text):
        process = run(command.replace("/public", str(work / "public")), site, work)
        if process.returncode != 0:
            break
    return process


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as probe:
        return probe.getsockname()[1]


class Visitor:
    """Sends requests for https://HOST to Traefik's port."""

    def __init__(self, port, certificate):
        self.port, self.context = port, ssl.create_default_context(cafile=certificate)

    def get(self, path, **headers):
        with contextlib.closing(http.client.HTTPConnection(HOST)) as connection:
            connection.sock = self.context.wrap_socket(socket.create_connection(("127.0.0.1", self.port), 60), server_hostname=HOST)
            connection.request("GET", urllib.parse.quote(path, safe="/%?=&"), headers={name.replace("_", "-"): value for name, value in headers.items()})
            response = connection.getresponse()
            response.body = response.read()
            return response

    def await_site(self, processes):
        deadline = time.monotonic() + 60
        while time.monotonic() < deadline and all(process.poll() is None for process in processes):
            with contextlib.suppress(OSError):
                if self.get("/").getheader("Server", "").startswith("nginx"):
                    return
        raise TimeoutError("nginx did not answer through Traefik")


def nginx_command(site, work, port):
    copied = re.search(r"(?m)^COPY (\S+) /etc/nginx/conf.d/default.conf", (site / "Containerfile").read_text())
    server = (site / copied[1]).read_text() if copied else DEFAULT_SERVER
    server = server.replace("listen 8080", f"listen 127.0.0.1:{port}").replace(ROOT, str(work / "public"))
    types = pathlib.Path(shutil.which("nginx")).parent.parent / "etc/nginx/mime.types"
    folders = "".join(f"{name}_temp_path {work}/{name}; " for name in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    # Without a master process nginx keeps its user, but root must name one that exists.
    (work / "nginx.conf").write_text(
        f"daemon off; user root; master_process off; pid {work}/nginx.pid; error_log {work}/nginx.log; events {{}}\n"
        f"http {{ include {types}; default_type application/octet-stream; access_log off; {folders}\n{server}\n}}\n")
    return ["nginx", "-e", str(work / "nginx.log"), "-c", str(work / "nginx.conf")]


def traefik_command(work, port, backend):
    made = run(f"openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -subj /CN={HOST} "
               f"-addext subjectAltName=DNS:{HOST} -keyout key.pem -out certificate.pem", work, work)
    assert made.returncode == 0, made.stderr
    (work / "routes.yaml").write_text(json.dumps({
        "http": {"routers": {"blog": {"rule": f"Host(`{HOST}`)", "service": "blog", "tls": {}}},
                 "services": {"blog": {"loadBalancer": {"servers": [{"url": f"http://127.0.0.1:{backend}"}]}}}},
        "tls": {"certificates": [{"certFile": str(work / "certificate.pem"), "keyFile": str(work / "key.pem")}]}}))
    return ["traefik", "--global.checkNewVersion=false", "--global.sendAnonymousUsage=false",
            f"--entryPoints.websecure.address=127.0.0.1:{port}", f"--providers.file.filename={work}/routes.yaml"]


@contextlib.contextmanager
def serve(site, work):
    port, backend = free_port(), free_port()
    with contextlib.ExitStack() as servers:
        processes = []
        for command in (nginx_command(site, work, backend), traefik_command(work, port, backend)):
            process = servers.enter_context(subprocess.Popen(command, cwd=work, stdout=subprocess.DEVNULL))
            servers.callback(process.kill)
            processes.append(process)
        visitor = Visitor(port, work / "certificate.pem")
        visitor.await_site(processes)
        yield visitor


class Links(html.parser.HTMLParser):
    def __init__(self, page):
        super().__init__()
        self.found = []
        self.feed(page.decode(errors="replace"))

    def handle_starttag(self, _tag, attributes):
        self.found += [value for name, value in attributes if name in ("href", "src") and value]


def crawl(visitor, former_host):
    """Follows every internal link, with and without its final slash. Returns the paths that it visited, and the faults."""
    visited, faults, waiting = set(), [], ["/"]
    while waiting:
        path = waiting.pop()
        if path in visited:
            continue
        visited.add(path)
        response = visitor.get(path)
        is_redirect = response.status in (301, 302, 307, 308)
        if not is_redirect and (response.status != 200 or not response.body):
            faults.append(f"{path}: status {response.status}, {len(response.body)} bytes")
            continue
        links = [response.getheader("Location")] if is_redirect else Links(response.body).found if "html" in response.getheader("Content-Type") else []
        for link in links:
            url = urllib.parse.urlsplit(urllib.parse.urljoin(f"https://{HOST}{path}", link))
            if (url.scheme, url.netloc) == ("https", HOST):
                waiting += [url.path or "/", url.path.rstrip("/") or "/"]
            elif is_redirect or url.hostname in (HOST, former_host):
                faults.append(f"{path}: leads to {link}")
    return visited, faults
