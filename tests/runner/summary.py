# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""Ends a test run with its skips and with the commands that repeat its failures: summary.py BUILD_FOLDER

With CI=true, it exits with 1 if a skip is not in allowed-skips.toml.
"""

import json
import os
import re
import sys
import tomllib
from collections import Counter
from pathlib import Path

ALLOWED = Path(__file__).with_name("allowed-skips.toml")


def is_allowed(test: str, reason: str) -> bool:
    missing = os.environ.get("CASTELLO_CI_LACKS", "").split()
    return any(
        test in rule.get("tests", [test]) and re.search(rule["reason"], reason)
        for rule in tomllib.loads(ALLOWED.read_text())["allow"]
        if "lacks" not in rule or rule["lacks"] in missing
    )


def main() -> int:
    results = {path.stem: json.loads(path.read_text()) for path in sorted(Path(sys.argv[1], "Testing", "results").glob("*.json"))}
    is_ci = os.environ.get("CI") == "true"
    unexpected = 0
    print("\nSkipped:" if any(result["skips"] for result in results.values()) else "\nNothing was skipped.")
    for test, result in results.items():
        for reason, count in Counter(result["skips"]).items():
            is_unexpected = is_ci and not is_allowed(test, reason)
            unexpected += is_unexpected
            extent = "all" if result["skipped"] else "1 case" if count == 1 else f"{count} cases"
            print(f"  {'UNEXPECTED ' if is_unexpected else ''}{test} ({extent}): {reason}")
    if unexpected:
        print(f"\nCI does not allow {unexpected} of these skips. Provide what is missing, or explain the skip in tests/runner/{ALLOWED.name}.")
    if repeats := [result["repeat"] for result in results.values() if result["repeat"]]:
        print("\nTo repeat the failures:", *repeats, sep="\n  ")
    return 1 if unexpected else 0


if __name__ == "__main__":
    sys.exit(main())
