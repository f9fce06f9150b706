# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""Castello's deploy against `tofu apply`: the sample's six machines in the lab at real speed, until all are Ready."""

import json
import statistics
import sys
import time

from realtofu import Project, missing
from workbench import Workbench

ROUNDS = 3
GOAL = 0.5
LAB = ("--provider", "lab", "--speed", "1")


def seconds_until_ready(with_tofu: bool) -> float:
    bench = Workbench()
    try:
        castle = bench.sample()
        text = castle.read_text()
        castle.write_text(text[:text.index("gitops:")])  # OpenTofu leaves Flux alone
        assert bench.run("status", castle, *LAB).code == 0
        project = Project(bench, castle)
        project.export()  # for both: the secrets are there before the clock starts
        begin = time.monotonic()
        if with_tofu:
            project.apply(timeout=1800)
        else:
            deployed = bench.run("deploy", castle, "--yes", *LAB, timeout=1800)
            assert deployed.code == 0, deployed
        while bench.run("status", castle, *LAB).out.count(" Ready") < 6:
            assert time.monotonic() - begin < 1800
            time.sleep(1)
        return time.monotonic() - begin
    finally:
        bench.stop()


def tell(name: str, value: float, unit: str, bar: float | None = None) -> None:
    print(json.dumps({"name": name, "value": round(value, 2), "unit": unit, "bar": bar, "holds": bar is None or value <= bar}), flush=True)


def main() -> None:
    if missing():
        sys.exit(f"not on the PATH: {', '.join(missing())}; CONTRIBUTING.md says where they come from")
    rounds = [(seconds_until_ready(False), seconds_until_ready(True)) for _ in range(ROUNDS)]
    ours, theirs = (statistics.median(times) for times in zip(*rounds, strict=True))
    tell("deploy", ours, "s")
    tell("tofu-apply", theirs, "s")
    tell("deploy-to-tofu-apply", ours / theirs, "ratio", GOAL)


if __name__ == "__main__":
    main()
