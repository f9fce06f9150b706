# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""replay.py ARCHIVE: what `castello report` wrote, as a run on a lab of its own.

Exit code 0: it fails there in the same way, and the lab's requests that were printed are the seed of a test. 1: it does not.
"""

import json
import os
import pathlib
import re
import sys
import tarfile
from dataclasses import dataclass
from typing import Any

from workbench import Workbench

Json = dict[str, Any]

LARGEST_FILE = 64 << 20
LAB = ("--provider", "lab", "--speed", os.environ.get("CASTELLO_REPLAY_SPEED", "60"))
RELEASES = ((8, 0), (8, 3), (8, 4), (9, 2))
# By the kind of a step, the call that it is there for.
REQUESTS = {
    "ensure-image": ["POST /nodes/*/storage/**"],
    "create-vm": ["POST /nodes/*/qemu", "POST /nodes/*/qemu/*/clone"],
    "configure-vm": ["PUT /nodes/*/qemu/*/config", "POST /nodes/*/qemu/*/config"],
    "resize-disk": ["PUT /nodes/*/qemu/*/resize"],
    "start-vm": ["POST /nodes/*/qemu/*/status/start"],
    "shut-down-vm": ["POST /nodes/*/qemu/*/status/shutdown"],
    "stop-vm": ["POST /nodes/*/qemu/*/status/stop"],
    "destroy-vm": ["DELETE /nodes/*/qemu/*"],
}
# What does not come up where a wait ended and nobody said why.
SILENT = {"await-maintenance": "boot", "await-talos": "apid"}


@dataclass(frozen=True)
class Failure:
    """The first step of the last run that failed."""

    kind: str
    subject: str
    detail: str
    task: str
    """The type of its last task at Proxmox VE; may be empty."""

    def troubles(self) -> list[tuple[str, str, str]]:
        """Part, state and words, as model/plan/trouble.h writes them; not what only waits for another."""
        found = re.findall(r"^(\S+) \[(\w+)\](?:: (.*))?$", self.detail, re.MULTILINE)
        if re.search(r"\[Talos: ([^\]]*, )?time\b", self.detail):
            return [("time", "", "")]
        return [it for it in found if it[1] == "Failed" or (it[2] and not it[2].startswith("Waiting for"))]

    def sentence(self) -> str:
        return self.detail.rpartition("TASK ERROR: ")[2]

    def gist(self) -> tuple[str, object]:
        """What is the same in every language, whichever machine meets it first."""
        return self.kind, self.sentence() if self.kind in REQUESTS else self.troubles()

    def requests(self, machines: list[str]) -> list[Json]:
        if self.kind in REQUESTS:
            says = {"fault": "says", "times": 0, "words": self.sentence() or "failed"}
            if self.task and "TASK ERROR: " in self.detail:
                faults = [{"task": self.task, **says}]
            else:
                status = 403 if "Permission check failed" in self.detail else 500
                faults = [{"request": call, "status": status, **says} for call in REQUESTS[self.kind]]
            return [{"request": "scenario", "scenario": {"faults": faults}}]
        troubles = self.troubles() or ([(SILENT[self.kind], "", "")] if self.kind in SILENT else [])
        machine = self.subject if self.subject in machines else ""
        return [{"request": "trouble", "machine": machine, "part": part, "state": state, "words": words}
                for part, state, words in troubles]


class Report:
    """Read in memory: nothing of a stranger's archive is unpacked."""

    def __init__(self, path: pathlib.Path) -> None:
        with tarfile.open(path) as archive:
            def text(name: str) -> str:
                file = archive.extractfile(name)
                return file.read(LARGEST_FILE).decode() if file else ""

            self.castle = text("castle.yaml")
            self.versions = json.loads(text("versions.json"))
            self.plan = json.loads(text("plan.json"))
            events = [json.loads(line) for line in text("journal.jsonl").splitlines()]
        begins = [place for place, event in enumerate(events) if event["event"] == "run-begins"]
        self.run = events[begins[-1]:] if begins else []

    def release(self) -> str:
        """The lab's that is nearest below."""
        told = next(iter(self.versions["providers"].values()), "")
        number = tuple(map(int, told.split("."))) if told else RELEASES[-1]
        return "{}.{}".format(*max((it for it in RELEASES if it <= number), default=RELEASES[0]))

    def failure(self) -> Failure | None:
        tasks = {}
        for event in self.run:
            if event.get("value", "").startswith("UPID:"):
                tasks[event["step"]] = event["value"].split(":")[5]
            if event.get("state") == "failed":
                kind, _, subject = event["step"].partition("/")
                return Failure(kind, subject, event.get("detail", ""), tasks.get(event["step"], ""))
        return None

    def missing_rights(self) -> list[tuple[str, str]]:
        return [(path, privilege)
                for obstacle in self.plan.get("obstacles", []) if obstacle["rule"] == "preflight-rights"
                for path in re.findall(r" (/\S*)", obstacle["summary"])
                for privilege in re.findall(r"\b[A-Z]\w+(?:\.[A-Z]\w+)+", obstacle["summary"])]

    def gist(self) -> object:
        """None when nothing failed."""
        if failure := self.failure():
            return failure.gist()
        rules = sorted({obstacle["rule"] for obstacle in self.plan.get("obstacles", [])})
        return (rules, self.missing_rights()) if rules else self.plan.get("error")


def replay(report: Report, bench: Workbench) -> Report:
    """Gives the lab's own report of it."""
    castle = bench.folder / "reported.castle.yaml"
    castle.write_text(report.castle)
    bench.run("status", castle, *LAB)  # starts the lab
    bench.lab("reset", report.release())
    status = bench.run("status", castle, "--json", *LAB)
    if status.code != 0:
        sys.exit(f"replay: the lab does not take the castle:\n{status.err}")
    failure = report.failure()
    purpose = "destroy" if failure and report.run[0]["purpose"] == "destroy" else "deploy"
    if purpose == "destroy":
        bench.run("deploy", castle, "--yes", *LAB, timeout=3600)
    if failure:
        requests = failure.requests([machine["name"] for machine in status.json()["machines"]])
    else:  # the lab gives these two further up
        requests = [{"request": "withhold", "path": re.sub(r"^(/nodes|/sdn/zones/localnetwork)/.*", r"\1", path),
                     "privilege": privilege} for path, privilege in report.missing_rights()]
    for request in requests:
        print(json.dumps(request), flush=True)
        bench.control(**request)
    print(bench.run(purpose, castle, "--yes", *LAB, timeout=3600).err)
    bench.run("report", castle, "--yes", "--out", "replayed.tar.gz", *LAB)
    return Report(bench.folder / "replayed.tar.gz")


def main(path: pathlib.Path) -> int:
    try:
        report = Report(path)
    except (OSError, EOFError, KeyError, ValueError, tarfile.TarError) as error:
        sys.exit(f"replay: {path} is no archive of `castello report`: {error}")
    if report.gist() is None:
        sys.exit("replay: nothing failed in this report")
    bench = Workbench()
    try:
        replayed = replay(report, bench).gist()
    finally:
        bench.stop()
    print(f"reported:   {report.gist()!r}\nin the lab: {replayed!r}")
    print("It fails in the same way." if replayed == report.gist() else "The lab does not play this yet.")
    return int(replayed != report.gist())


if __name__ == "__main__":
    sys.exit(main(pathlib.Path(sys.argv[1])) if len(sys.argv) == 2 else __doc__)
