# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""The YAML examples of the manual are valid and cover the schema, and all links in Markdown files resolve."""

import re
import textwrap
import unittest

import yaml
from workbench import SOURCE, SampleCase

PAGES = [SOURCE / "README.md", *(SOURCE / "docs").glob("*.md")]
EXAMPLE = re.compile(r"(?ms)(?:<!-- base: (\w+) -->\n)?^ *```yaml\n(.*?)^ *```")


def examples_in(page):
    """Each YAML block, and the sample that it is an edit of: "homelab" unless a comment before the block names another, or "none"."""
    return [(base or "homelab", textwrap.dedent(text)) for base, text in EXAMPLE.findall(page.read_text())]


def merged(base, edit):
    """Merges mappings key by key. A null deletes its key. It works on nodes, so that scalars keep their spelling."""
    if not (isinstance(base, yaml.MappingNode) and isinstance(edit, yaml.MappingNode)):
        return edit
    entries = {key.value: (key, value) for key, value in base.value}
    for key, value in edit.value:
        entries[key.value] = (key, merged(entries.get(key.value, (key, None))[1], value))
    return yaml.MappingNode(base.tag, [(key, value) for key, value in entries.values() if not value.tag.endswith(":null")])


def paths_in(value, path=""):
    yield path
    for key, child in value.items() if isinstance(value, dict) else ():
        yield from paths_in(child, f"{path}/{key}")


def anchors_of(page):
    headings = re.findall(r"(?m)^#+ (.*)", re.sub(r"(?s)```.*?```", "", page.read_text()).lower())
    return [re.sub(r"[^\w -]", "", heading).replace(" ", "-") for heading in headings]


class Manual(SampleCase):
    def test_every_yaml_example_is_valid(self):
        examples = [(page, *example) for page in PAGES for example in examples_in(page)]
        self.assertGreater(len(examples), 40)
        (self.bench.folder / "talos").mkdir()
        (self.bench.folder / "talos/oidc.yaml").write_text("machine: {env: {A: b}}\n")  # the examples' patch file
        for page, base, text in examples:
            with self.subTest(page=page.name, example=text):
                if base == "none":
                    self.assertTrue(list(yaml.safe_load_all(text)))
                    continue
                sample = yaml.compose((SOURCE / f"resources/samples/{base}.castle.yaml").read_text())
                self.castle.write_text(yaml.serialize(merged(sample, yaml.compose(text))))
                self.ok(self.bench.run("validate", self.castle))

    def test_the_reference_has_an_example_of_every_key(self):
        page = SOURCE / "docs/castle-file.md"
        shown = "\n".join(path for _, text in examples_in(page) for path in paths_in(yaml.safe_load(text)))
        keys = [f"{section}.{key}" for section, text in re.findall(r"(?ms)^## (\w+)$(.*?)(?=^## |\Z)", page.read_text())
                for key in re.findall(r"(?m)^\| \**`([\w.]+)`", text)]
        self.assertGreater(len(keys), 150)
        patterns = {key: "(?m)^/" + key.replace(".", "/").replace("NAME", "[^/\n]+") + "$" for key in keys}
        self.assertEqual([key for key, pattern in patterns.items() if not re.search(pattern, shown)], [])

    def test_every_link_resolves(self):
        folders = ("app", "backends", "docs", "model", "qml", "tests", ".github")
        pages = [*SOURCE.glob("*.md"), *(page for folder in folders for page in (SOURCE / folder).rglob("*.md"))]
        pages = [page for page in pages if page.parent.name != "templates"]  # their links are checked in docs/
        links = [(page, *link) for page in pages for link in re.findall(r"\]\((?!https?:)([^)#]*)#?([^)]*)\)", page.read_text())]
        self.assertGreater(len(links), 100)
        for page, path, anchor in links:
            with self.subTest(page=str(page.relative_to(SOURCE)), link=f"{path}#{anchor}"):
                target = page.parent / path if path else page
                self.assertTrue(target.exists())
                if anchor:
                    self.assertIn(anchor, anchors_of(target))

    def test_readme_lists_every_page_and_every_picture_is_used(self):
        readme = (SOURCE / "README.md").read_text()
        self.assertEqual([page.name for page in PAGES[1:] if f"(docs/{page.name})" not in readme], [])
        text = "".join(page.read_text() for page in PAGES)
        self.assertEqual([image.name for image in (SOURCE / "docs/images").iterdir() if f"images/{image.name})" not in text], [])


if __name__ == "__main__":
    unittest.main()
