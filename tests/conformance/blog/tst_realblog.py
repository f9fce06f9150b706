# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""Small Hugo sites, built and served with the files that Castello generates."""

import gzip
import os
import pathlib
import re
import shutil
import sys
import tempfile
import unittest

from realblog import HOST, build, crawl, missing, run, serve
from workbench import SOURCE, SampleCase

FORMER_HOST = "someone.github.io"
GIT = "git -c user.name=Test -c user.email=test@example.org -c protocol.file.allow=always"
CONFIG = f'baseURL = "https://{FORMER_HOST}/blog/"\ndisableKinds = ["taxonomy", "term"]\n'
CONTENT = {"content/about.md": "---\ntitle: About\n---\n" + "Some text. " * 200, "content/posts/first.md": "---\ntitle: First\n---\nHello."}


def theme(head='{{ $style := resources.FromString "style.css" "p { color: red }" }}'):
    page = (f"<html><head>{head}" '<link rel="stylesheet" href="{{ ($style | fingerprint).Permalink }}"></head><body>'
            '{{ range hugo.Sites }}{{ range .Pages }}<a href="{{ .Permalink }}">{{ .Title }}</a>{{ end }}{{ end }}'
            '<time>{{ .Lastmod.Year }}</time>{{ .Content }}</body></html>')
    return {"layouts/all.html": page, "layouts/404.html": "<html><body>Lost in {{ .Site.Language.Lang }}</body></html>"}


def within(folder, files):
    return {f"{folder}/{path}": text for path, text in files.items()}


NPM_SITE = {
    "hugo.toml": CONFIG + '[[module.mounts]]\nsource = "node_modules/theme/layouts"\ntarget = "layouts"\n',
    "layouts/.keep": "", "package.json": '{"dependencies": {"theme": "file:packages/theme"}}', ".npmrc": "install-links=true\n",
    "packages/theme/package.json": '{"name": "theme", "version": "1.0.0"}', **within("packages/theme", theme()),
}
GIT_DATES_SITE = {"hugo.toml": CONFIG + "enableGitInfo = true\n", "content/perché.md": "---\ntitle: Perché\n---\nCittà.", **theme()}


class BlogCase(SampleCase):
    def setUp(self):
        self.work = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.site = self.work / "site"

    def add_site_files(self):
        self.castle.write_text((SOURCE / "resources/samples/blog.castle.yaml").read_text())
        self.ok(self.bench.run("set", self.castle, "apps.blog.host", HOST))
        self.ok(self.bench.run("generate", self.castle, "--out", self.work / "generated", "--provider", "lab"))
        shutil.copytree(self.work / "generated/sites/blog", self.site, dirs_exist_ok=True)

    def shell(self, command, folder):
        process = run(command, folder, self.work)
        self.assertEqual(process.returncode, 0, process)

    def commit(self, folder, files):
        for path, text in files.items():
            (folder / path).parent.mkdir(parents=True, exist_ok=True)
            (folder / path).write_text(text)
        self.shell(f"git init -q && git add -A && {GIT} commit -q -m Site --date 2020-05-01T12:00:00Z", folder)

    def build(self, files):
        self.commit(self.site, CONTENT | files)
        self.add_site_files()
        return build(self.site, self.work)

    def publish(self, files):
        process = self.build(files)
        self.assertEqual(process.returncode, 0, process)
        return self.enterContext(serve(self.site, self.work))


class GeneratedFiles(BlogCase):
    def publish(self, files):
        visitor = super().publish(files)
        self.visited, faults = crawl(visitor, FORMER_HOST)
        self.assertEqual(faults, [])
        self.assertTrue(any(path.endswith("/about") for path in self.visited), self.visited)
        return visitor

    def stylesheet(self):
        return next(path for path in self.visited if path.endswith(".css"))

    def test_a_theme_as_a_submodule(self):
        self.commit(self.work / "theme", theme())
        self.site.mkdir()
        self.shell(f"git init -q && {GIT} submodule -q add {self.work}/theme themes/plain", self.site)
        visitor = self.publish({"hugo.toml": CONFIG + 'theme = "plain"\n'})
        self.assertEqual(visitor.get("/about?from=feed").getheader("Location"), "/about/?from=feed")
        for path in ("/nowhere", "/about/nowhere.0123456789abcdef0123456789abcdef.css"):
            lost = visitor.get(path)
            self.assertEqual((lost.status, b"Lost in en" in lost.body, lost.getheader("Cache-Control")), (404, True, "no-cache"))
        page = visitor.get("/about/", Accept_Encoding="gzip", Via="1.1 cdn")
        self.assertIn(b"Some text.", gzip.decompress(page.body))
        self.assertEqual(page.getheader("Cache-Control"), "no-cache")
        self.assertIn("immutable", visitor.get(self.stylesheet()).getheader("Cache-Control"))

    def test_a_theme_as_a_hugo_module(self):
        module = "example.org/theme"
        self.publish({"hugo.toml": CONFIG + f'[[module.imports]]\npath = "{module}"\n',
                      "go.mod": f"module example.org/site\ngo 1.20\nrequire {module} v0.0.0\nreplace {module} => ./module\n",
                      "module/go.mod": f"module {module}\ngo 1.20\n", **within("module", theme())})

    def test_npm_packages(self):
        self.publish(NPM_SITE)

    def test_sass(self):
        head = '{{ $style := resources.Get "main.scss" | css.Sass (dict "transpiler" "dartsass") }}'
        visitor = self.publish({"hugo.toml": CONFIG, "assets/main.scss": '@use "sass:math"; p { width: math.div(10px, 2) }', **theme(head)})
        self.assertIn(b"5px", visitor.get(self.stylesheet()).body)

    def test_several_languages(self):
        languages = 'defaultContentLanguage = "it"\ndefaultContentLanguageInSubdir = true\n[languages.en]\nweight = 1\n[languages.it]\nweight = 2\n'
        visitor = self.publish({"hugo.toml": CONFIG + languages, "content/about.en.md": CONTENT["content/about.md"], **theme()})
        self.assertLessEqual({"/en/about", "/it/about"}, self.visited)
        for path, language in (("/en/nowhere", "en"), ("/it/nowhere", "it"), ("/nowhere", "it")):
            self.assertIn(f"Lost in {language}", visitor.get(path).body.decode())

    def test_file_names_beyond_ascii(self):
        visitor = self.publish(GIT_DATES_SITE)
        self.assertIn("/perch%C3%A9", self.visited)
        self.assertIn("<time>2020</time>", visitor.get("/perché/").body.decode())

    def test_an_empty_home_page_fails_the_build(self):
        process = self.build({"hugo.toml": CONFIG, "layouts/all.html": "{{ .Content }}"})
        self.assertNotEqual(process.returncode, 0)
        self.assertIn("The home page is empty", process.stderr)


class ReleasedFiles(BlogCase):
    """The same checks find the faults in the Containerfile of an earlier release."""

    def add_site_files(self):
        shutil.copy(SOURCE / "tests/data/released/1b89464/site/Containerfile", self.site)

    def test_links_lead_to_another_host_and_port(self):
        visitor = self.publish(GIT_DATES_SITE)
        self.assertTrue(any(FORMER_HOST in fault for fault in crawl(visitor, FORMER_HOST)[1]))
        self.assertRegex(visitor.get("/about").getheader("Location"), rf"http://{re.escape(HOST)}:\d+/about/")
        self.assertNotIn("<time>2020</time>", visitor.get("/perché/").body.decode())

    def test_npm_packages_are_missing(self):
        self.assertNotEqual(crawl(self.publish(NPM_SITE), FORMER_HOST)[1], [])


if __name__ == "__main__":
    if missing() or "CASTELLO_CONFORMANCE" not in os.environ:
        print(f"skipped: ./dev conformance blog installs Hugo, nginx and Traefik, and runs this test; not on the PATH: {missing()}")
        sys.exit(77)
    unittest.main()
