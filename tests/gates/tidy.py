# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""clang-tidy on the lines that the last day's history and the work tree changed; with --all on everything.

It reads each file by itself and with libc++, as macOS does. Run by ./dev check, in the top folder.
"""

import argparse
import json
import re
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from tidycache import Lines, TidyCache

MOST_FILES = 40
DAY = 24 * 60 * 60
# -H lists the included files on standard error, each after as many dots as it is deep.
TIDY = ["clang-tidy", "--quiet", "--extra-arg=-stdlib=libc++", "--extra-arg=-fexperimental-library", "--extra-arg=-H"]
INCLUDED_FILE = re.compile(r"^\.+ (.*)\n", re.MULTILINE)


def git(*arguments: str) -> str:
    return subprocess.run(["git", *arguments], check=True, stdout=subprocess.PIPE, text=True).stdout.strip()


def changed_lines() -> Lines:
    """The day ends with the last commit, so that a commit is judged alike whenever it is checked."""
    since = int(git("log", "-1", "--format=%ct")) - DAY
    base = git("rev-list", "-1", f"--min-age={since}", "HEAD") or git("rev-list", "--max-parents=0", "-1", "HEAD")
    lines: Lines = {}
    for part in git("diff", "--unified=0", "--dst-prefix=b/", "--no-color", base, "--", "*.cpp", "*.h").split("\n+++ b/")[1:]:
        hunks = re.findall(r"^@@ \S+ \+(\d+)(?:,(\d+))?", part, re.MULTILINE)
        if ranges := [(int(first), int(first) + int(count or 1) - 1) for first, count in hunks if count != "0"]:
            lines[part.partition("\n")[0]] = ranges
    return lines


def newest_first(lines: Lines) -> list[str]:
    """The sources to read for these lines: a header is read with the source of its name."""
    touched = (git("diff", "--name-only", "HEAD") + "\n" + git("log", "-500", "--name-only", "--format=")).splitlines()
    return list(dict.fromkeys(str(Path(name).with_suffix(".cpp")) for name in touched if name in lines))


def commands_by_source() -> dict[str, dict[str, str]]:
    """Those of the clang preset, with what moc and protoc made for the dev preset: so nothing is built twice."""
    text = Path("build/clang/compile_commands.json").read_text().replace("/build/clang", "/build/dev")
    return {entry["file"].removeprefix(f"{Path.cwd()}/"): entry for entry in reversed(json.loads(text))}


def findings_of(entry: dict[str, str], lines: Lines, cache: TidyCache, started: float) -> str:
    """Runs clang-tidy on these lines of one source and its headers, or on all lines if none are given."""
    wanted = [{"name": name, "lines": ranges} for name, ranges in lines.items() if name.endswith(".h") or entry["file"].endswith(name)]
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "compile_commands.json").write_text(json.dumps([entry]))
        run = subprocess.run([*TIDY, f"--line-filter={json.dumps(wanted)}", "-p", folder, entry["file"]], capture_output=True, text=True)
    if run.returncode != 0:
        return run.stdout or INCLUDED_FILE.sub("", run.stderr) or f"clang-tidy ended with {run.returncode} on {entry['file']}"
    included = [str(Path(entry["directory"], name)) for name in INCLUDED_FILE.findall(run.stderr)]
    cache.remember_pass(entry["command"], [entry["file"], ".clang-tidy", __file__, *included], started)
    return ""


def main() -> int:
    started = time.time()
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--all", action="store_true")
    parser.add_argument("--jobs", type=int, default=2)
    parser.add_argument("--cache", type=Path, required=True, help="folder that remembers the sources without findings")
    options = parser.parse_args()
    commands = commands_by_source()
    if options.all:
        lines, sources = {}, [name for name in git("ls-files", "*.cpp").splitlines() if name in commands]
    else:
        lines = changed_lines()
        sources = [name for name in newest_first(lines) if name in commands][:MOST_FILES]
    version = subprocess.run(["clang-tidy", "--version"], check=True, stdout=subprocess.PIPE, text=True).stdout
    cache = TidyCache(options.cache / "-".join([*re.findall(r"version (\S+)", version), "all" if options.all else "changed"]), lines)
    due = [commands[name] for name in sources if not cache.has_passed(commands[name]["command"])]
    with ThreadPoolExecutor(options.jobs) as pool:
        findings = [text for text in pool.map(lambda entry: findings_of(entry, lines, cache, started), due) if text]
    print(*findings, f"clang-tidy: findings in {len(findings)} of {len(sources)} files, {len(sources) - len(due)} from the cache", sep="\n")
    return 1 if findings else 0


if __name__ == "__main__":
    sys.exit(main())
