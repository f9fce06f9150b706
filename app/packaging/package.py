# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""package.py BUILD FOLDER: the packages of a build, each with its SBOM, and their checksums. Run by ./dev package."""

import hashlib
import json
import os
import platform
import shutil
import sys
import tempfile
from datetime import UTC, datetime
from pathlib import Path
from urllib.parse import quote

from archive import make_archive
from deb import make_deb
from debian import Package, output, packages_named
from release import Release

# Mostly templates: compiled into our programs, whether or not its library is linked.
COMPILED_IN = ["qcoro-qt6-dev"]


def sha256(file: Path) -> str:
    return hashlib.sha256(file.read_bytes()).hexdigest()


def purl(package: Package) -> str:
    vendor = platform.freedesktop_os_release()["ID"]
    upstream = quote(f"{package.source}@{package.source_version}")
    return f"pkg:deb/{vendor}/{quote(package.name)}@{quote(package.version)}?arch={package.architecture}&upstream={upstream}"


def sbom(release: Release, file: Path, packages: list[Package]) -> dict[str, object]:
    return {
        "bomFormat": "CycloneDX",
        "specVersion": "1.5",
        "version": 1,
        "metadata": {
            "timestamp": datetime.fromtimestamp(release.epoch, UTC).isoformat(),
            "component": {"type": "application", "bom-ref": file.name, "name": "castello", "version": release.version,
                          "hashes": [{"alg": "SHA-256", "content": sha256(file)}],
                          "licenses": [{"license": {"id": "Apache-2.0"}}]},
        },
        "components": [{"type": "library", "bom-ref": purl(package), "name": package.name, "version": package.version,
                        "purl": purl(package)} for package in packages],
        "dependencies": [{"ref": file.name, "dependsOn": [purl(package) for package in packages]}],
    }


def main(build: Path, folder: Path) -> None:
    release = Release(build, output(build / "bin/castello", "--version"), int(os.environ["SOURCE_DATE_EPOCH"]),
                      os.environ["CASTELLO_MAINTAINER"])
    with tempfile.TemporaryDirectory(prefix="castello-package-") as work:
        made = Path(work, "made")
        made.mkdir()
        for make in (make_deb, make_archive):
            file, packages = make(release, Path(work), made)
            bill = sbom(release, file, packages + packages_named(COMPILED_IN))
            Path(f"{file}.cdx.json").write_text(json.dumps(bill, indent=2) + "\n")
        sums = "".join(f"{sha256(file)}  {file.name}\n" for file in sorted(made.iterdir()))
        (made / "SHA256SUMS").write_text(sums)
        shutil.copytree(made, folder)
    print(sums, end="")


if __name__ == "__main__":
    main(Path(sys.argv[1]).absolute(), Path(sys.argv[2]))
