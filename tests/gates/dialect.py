# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""Finds the words that CONTRIBUTING.md rejects in the Markdown files, the schema and the English texts. Run by ./dev check."""

import json
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from xml.etree import ElementTree

# Each pattern, and what to write instead.
REJECTED = {
    r"lives?|lived|living": "runs, running or deployed",
    r"rises?|risen|rising|rebirth|(re)?born": "redeploy or create",
    r"anew": "again or recreated",
    r"lies?|lying": "is stored",
    r"(has|have|had) met": "was tested against",
    r"in vain": "timed out",
    r"sky|skies|at home": "provider, or on Proxmox VE",
    r"(castle's|cloud) replicas?|replicas? of (a|the|this) castle": "cloud deployment",
    r"mishaps?|blows?": "injected fault",
    r"claims?": "PVC",
    r"definitions": "CRDs",
    r"authority|authorities": "CA",
    r"virtual address(es)?": "virtual IP (VIP)",
    r"cards?": "network interface",
    r"rights": "privileges or permissions",
    r"in clear": "in plaintext",
    r"(a|each|next|last) look": "refresh or check",
    r"parts?": "Kustomization, or name the thing",
    r"strangers?": "not managed by Castello",
    r"life's speed|than life": "real time",
}

# Legitimate uses of those words.
ALLOWED = re.compile(
    r"certificate\s+authorit(y|ies)|live[\s-]+migrat\w+|live\s+(data|state)|(?-i:\bLive\b)|parts?\s+of"
    r"|sources\.authorities|lab mishap",
    re.IGNORECASE)

# Code, and the targets of links.
NOT_PROSE = re.compile(r"```.*?```|`[^`]*`|\]\([^)]*\)", re.DOTALL)


def findings_in(text: str) -> Iterator[tuple[int, str]]:
    """The line and the advice for each rejected word."""
    for skipped in (NOT_PROSE, ALLOWED):
        text = skipped.sub(lambda match: "_" + "\n" * match[0].count("\n"), text)
    for pattern, advice in REJECTED.items():
        for match in re.finditer(rf"\b({pattern})\b".replace(" ", r"\s+"), text, re.IGNORECASE):
            yield text.count("\n", 0, match.start()) + 1, f"“{match[0]}”: write {advice}"


def english_in(schema: object) -> Iterator[str]:
    if isinstance(schema, dict):
        yield from (schema[key] for key in ("title", "description") if isinstance(schema.get(key), str))
        schema = [value for key, value in schema.items() if not key.startswith("x-")]
    if isinstance(schema, list):
        for value in schema:
            yield from english_in(value)


def all_findings() -> Iterator[str]:
    for page in subprocess.check_output(["git", "ls-files", "*.md", ":!tests/data/*/*/*"], text=True).splitlines():
        for line, finding in findings_in(Path(page).read_text(encoding="utf-8")):
            yield f"{page}:{line}: {finding}"
    texts = list(english_in(json.loads(Path("resources/castle.schema.json").read_bytes())))
    catalogue = ElementTree.parse("translations/castello_en.ts")
    texts += [element.text or "" for tag in ("source", "numerusform") for element in catalogue.iter(tag)]
    for text in texts:
        for _, finding in findings_in(text.replace("&", "")):
            yield f"{text!r}: {finding}"


if __name__ == "__main__":
    sys.exit("\n".join(all_findings()) or 0)
