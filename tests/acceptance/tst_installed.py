# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""What `cmake --install` lays down, moved elsewhere, in the hands of the programs that read it."""

import os
import pty
import re
import select
import subprocess
import sys
import unittest

from workbench import CASTELLO, SOURCE, SampleCase

BUILD = CASTELLO.parents[1]

# What is typed, and what one Tab makes of it.
COMPLETED = {
    "rehe": "rehearse",
    "flux rec": "flux reconcile",
    "deploy taz": "deploy tazlab.castle.yaml",
    "taz": "tazlab.castle.yaml",
    "destroy tazlab.castle.yaml --ex": "destroy tazlab.castle.yaml --expired",
    "plan tazlab.castle.yaml --ex": "plan tazlab.castle.yaml --ex",
    "plan --provider l": "plan --provider lab",
    "plan --provider lab --de": "plan --provider lab --destroy",
    "talosconfig --role os:r": "talosconfig --role os:reader",
    "deploy --plan taz": "deploy --plan tazlab.castle.yaml",
    "deploy --speed taz": "deploy --speed taz",
    "lab stop taz": "lab stop taz",
}


def read_until(terminal, pattern):
    seen = b""
    while not (found := re.search(pattern, seen.decode(errors="replace"))):
        assert select.select([terminal], [], [], 120)[0], seen
        seen += os.read(terminal, 4096)
    return found


class Installed(SampleCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        first = cls.bench.folder / "first"
        subprocess.run(["cmake", "--install", BUILD, "--prefix", first], check=True, stdout=subprocess.DEVNULL)
        cls.prefix = first.rename(cls.bench.folder / "moved here")
        cls.share = cls.prefix / "share"

    def tool(self, *command, **environment):
        return self.ok(self.bench.run_raw(command, **environment))

    def start_in_terminal(self, *command, **environment):
        ours, theirs = pty.openpty()
        process = subprocess.Popen(["setsid", "--ctty", *command], stdin=theirs, stdout=theirs, stderr=theirs,
                                   cwd=self.bench.folder, env=self.bench.environment | {"TERM": "dumb"} | environment)
        for cleanup in (lambda: os.close(ours), lambda: os.close(theirs), process.wait, process.kill):
            self.addCleanup(cleanup)
        return ours

    def test_finds_its_lab(self):
        self.ok(self.bench.run_raw([self.prefix / "bin/castello", "plan", self.castle, "--provider", "lab"]), 2)

    def test_does_not_show_a_typed_secret(self):
        terminal = self.start_in_terminal(self.prefix / "bin/castello", "secret", "set", "dns", "--keys", "file:keys",
                                          CASTELLO_PASSPHRASE="a passphrase")
        read_until(terminal, "not shown")
        os.write(terminal, b"canary\n")
        self.assertNotIn("canary", read_until(terminal, "Stored the secret in").string)
        os.write(terminal, b"shown again\n")
        read_until(terminal, "shown again")

    def test_takes_no_comment_for_an_identity(self):
        terminal = self.start_in_terminal(self.prefix / "bin/castello", "secret", "set", "age-operator", "--keys", "file:new",
                                          CASTELLO_PASSPHRASE="a passphrase")
        read_until(terminal, "not shown")
        os.write(terminal, b"# created: the first line of age-keygen\n")
        read_until(terminal, "nothing was stored")
        self.assertFalse((self.bench.folder / "new").exists())

    def test_says_when_qt_lacks_openssl(self):
        settings = self.prefix / "bin/qt.conf"
        settings.write_text("[Paths]\nPlugins=nowhere\n")
        self.addCleanup(settings.unlink)
        refused = self.ok(self.bench.run_raw([self.prefix / "bin/castello", "rehearse"]), 1)
        self.assertIn("qopensslbackend", refused.err)

    def test_desktop_files_are_valid(self):
        self.assertEqual(self.tool("desktop-file-validate", *self.share.glob("applications/*")).out, "")
        report = self.bench.run_raw(["appstreamcli", "validate", "--no-net", "--format=yaml", *self.share.glob("metainfo/*")])
        self.assertIn("Passed:", report.out)
        # Whoever publishes a build names its home page: CASTELLO_HOMEPAGE.
        self.assertLessEqual(set(re.findall(r"tag: (\S+)\s+severity: (?:error|warning)", report.out)), {"url-homepage-missing"})

    def test_claims_castles_and_no_other_yaml(self):
        self.tool("update-mime-database", self.share / "mime")
        self.tool("update-desktop-database", self.share / "applications")
        self.addCleanup((self.share / "applications/mimeinfo.cache").unlink)
        self.assertEqual(re.findall(r"(?m)^\d+:(.*)", (self.share / "mime/globs2").read_text()),
                         ["application/x-castello+yaml:*.castle.yaml"])
        self.assertEqual((self.share / "applications/mimeinfo.cache").read_text().splitlines()[1:],
                         ["application/x-castello+yaml=org.castello.Castello.desktop;"])

    def test_help_names_an_unknown_command(self):
        result = self.bench.run("help", "nonsense")
        self.assertEqual(result.code, 1)
        self.assertIn("“nonsense” is not a command", result.err)

    def test_man_tells_what_help_tells(self):
        pages = [self.tool("man", "--warnings=w", "-l", page, MANWIDTH="80") for page in self.share.glob("man/man1/*")]
        self.assertEqual([page.err for page in pages], ["", ""])
        text = " ".join(word for page in pages for word in page.out.split())
        commands = re.findall(r"(?m)^  (.{31}) (.*)", self.tool(CASTELLO, "--help").out)
        self.assertGreater(len(commands), 30)
        for form, description in commands:
            self.assertIn(form.strip(), text)
            self.assertIn(description, text)

    def completes(self, shell, setup):
        terminal = self.start_in_terminal(*shell, SHARE=str(self.share))
        os.write(terminal, f"""{setup}; castello() {{ echo "got<$*>"; }}; PS1=ready$((1+1))\n""".encode())
        read_until(terminal, "ready2")
        for typed, whole in COMPLETED.items():
            os.write(terminal, f"castello {typed}\t\n".encode())
            self.assertEqual(read_until(terminal, "(?s)got<(.*?)>.*ready2")[1], whole)

    def test_bash_completes(self):
        self.completes(["bash", "--norc"], 'XDG_DATA_DIRS=$SHARE; . /usr/share/bash-completion/bash_completion')

    def test_zsh_completes(self):
        self.completes(["zsh", "-f"], "fpath+=$SHARE/zsh/site-functions; autoload compinit; compinit -uD")

    def test_fish_completes(self):
        for typed, whole in COMPLETED.items():
            offers = self.tool("fish", "-c", "complete -C $argv[1]", f"castello {typed}",
                               XDG_DATA_DIRS=str(self.share), PATH=f"{self.prefix}/bin:/usr/bin")
            self.assertEqual((re.findall(r"(?m)^\S+", offers.out), offers.err), (whole.split()[-1:] * (typed != whole), ""))

    def test_generated_pages_are_current(self):
        remedy = "run ./dev docs"
        self.assertEqual((SOURCE / "docs/commands.md").read_text(), (BUILD / "app/manual/commands.md").read_text(), remedy)
        page = self.tool(sys.executable, "-B", SOURCE / "app/manual/schemapage.py", SOURCE / "resources/castle.schema.json")
        self.assertEqual((SOURCE / "docs/castle-file.md").read_text(), page.out, remedy)

    def test_links_of_the_manual_lead_somewhere(self):
        links = [(page, *link) for page in (self.share / "doc").rglob("*.md")
                 for link in re.findall(r"\]\((?!https?:)([^)#]*)#?([^)]*)\)", page.read_text())]
        self.assertGreater(len(links), 30)
        for page, path, anchor in links:
            target = page.parent / path if path else page
            self.assertTrue(target.exists(), f"{page.name}: {path}")
            if anchor:
                headings = re.findall(r"(?m)^#+ (.*)", target.read_text().lower())
                self.assertIn(anchor, [re.sub(r"[^\w -]", "", heading).replace(" ", "-") for heading in headings])


if __name__ == "__main__":
    unittest.main()
