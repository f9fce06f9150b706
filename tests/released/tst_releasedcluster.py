# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""The castle of release 1b89464, with ingress, backups and a chart: its keys open, its saved plan is carried out,
and the answers with --json keep their keys."""

import json
import shutil
import unittest

from workbench import SOURCE, SampleCase, on_lab

RELEASED = SOURCE / "tests" / "data" / "released" / "1b89464"


def shape(value, path="$"):
    """The path and type of everything in a JSON value."""
    paths = {f"{path}: {'number' if type(value) in (int, float) else type(value).__name__}"}
    if isinstance(value, dict):
        return paths.union(*(shape(item, f"{path}.{key}") for key, item in value.items()))
    if isinstance(value, list):
        return paths.union(*(shape(item, f"{path}[]") for item in value))
    return paths


def shape_of_lines(text):
    return shape([json.loads(line) for line in text.splitlines()])


class ReleasedCluster(SampleCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.folder = cls.bench.folder / "home"
        shutil.copytree(RELEASED / "castle", cls.folder)
        cls.castle = cls.folder / "home.castle.yaml"

    def assert_same_keys(self, name, *arguments, code=0):
        now = self.ok(self.bench.run(*arguments, "--json"), code).out
        self.assertEqual(shape_of_lines((RELEASED / "json" / f"{name}.json").read_text()) - shape_of_lines(now), set(), name)

    def test_1_generated_files_are_known_as_ours(self):
        self.bench.keep_flux_release()
        told = self.ok(self.bench.run("generate", self.castle, "--out", self.folder / "generated", "--json",
                                      "--keys", f"file:{self.folder / 'keys.age'}", CASTELLO_PASSPHRASE="released")).json()
        self.assertEqual((told["leftAlone"], told["outdated"]), ([], []))

    def test_2_the_saved_plan_is_carried_out(self):
        self.castle.write_text(self.castle.read_text().partition("  operators:")[0])  # as it was when the plan was saved
        self.assert_same_keys("plan", *on_lab("plan", self.castle), code=2)
        self.assert_same_keys("deploy", *on_lab("deploy", self.castle, "--plan", self.folder / "plan.saved.json"))

    def test_3_answers_keep_their_keys(self):
        self.assert_same_keys("validate", "validate", self.castle)
        self.assert_same_keys("plan-empty", *on_lab("plan", self.castle))
        for command in ("status", "snapshot", "upkeep", "events"):
            self.assert_same_keys(command, *on_lab(command, self.castle))
        self.assert_same_keys("health", *on_lab("health", self.castle))


if __name__ == "__main__":
    unittest.main()
