# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""A castle that a released version kept, in the hands of this one: its keys open, its files are known as Castello's own,
its plan is carried out, and programs that read the answers go on reading them."""

import json
import pathlib
import re
import shutil
import unittest

from workbench import SOURCE, SampleCase, Workbench

RELEASED = SOURCE / "tests" / "data" / "released" / "f583555"
FAST = ("--provider", "lab", "--speed", "200")
#: Keys whose values are of the moment.
CHANGING = {"elapsedMs", "expectedSeconds", "deadlineSeconds", "fingerprint", "url", "since", "speed", "requests",
            "bootstraps"}


def answer(name):
    return json.loads((RELEASED / "json" / name).read_text())


def same_as(one, other):
    """Whether two items of a list are about the same thing."""
    for key in ("id", "step", "name", "attribute"):
        if isinstance(one, dict) and key in one:
            return isinstance(other, dict) and one[key] == other.get(key)
    return one == other


def lost(before, now, path="$"):
    """Paths at which an answer no longer says what it said. New keys and new items may come."""
    if type(before) is not type(now):
        return [path]
    places = []
    if isinstance(before, dict):
        for key, value in before.items():
            if key not in now:
                places.append(f"{path}.{key}")
            elif key not in CHANGING:
                places += lost(value, now[key], f"{path}.{key}")
        return places
    if isinstance(before, list):
        for index, item in enumerate(before):
            found = [other for other in now if same_as(item, other)]
            places += lost(item, found[0], f"{path}[{index}]") if found else [f"{path}[{index}]"]
        return places
    if isinstance(before, str):
        before, now = (re.sub(r"[0-9a-f]{40}", "COMMIT", text) for text in (before, now))
    return [] if before == now else [path]


class KeptFiles(unittest.TestCase):
    """In the folder as a person has it, with the key file."""

    def setUp(self):
        self.bench = Workbench()
        self.addCleanup(self.bench.stop)
        self.folder = self.bench.folder / "home"
        shutil.copytree(RELEASED / "castle", self.folder)
        self.castle = self.folder / "home.castle.yaml"

    def run_with_key(self, *arguments):
        outcome = self.bench.run(*arguments, "--keys", f"file:{self.folder / 'keys.age'}", CASTELLO_PASSPHRASE="released")
        self.assertEqual(outcome.code, 0, outcome.err)
        return outcome.out

    def content(self):
        return {path.relative_to(self.folder): path.read_bytes() for path in self.folder.rglob("*") if path.is_file()}

    def test_the_key_file_holds_the_operator(self):
        recipient = self.run_with_key("identity", "show").strip()
        self.assertRegex(recipient, "^age1")
        self.assertIn(f"operators: [{recipient}]", self.castle.read_text())

    def test_secrets_open_and_stay(self):
        before = self.content()
        secrets = self.run_with_key("secrets", "export", self.castle)
        for section in ("cluster", "secrets", "trustdinfo", "certs"):
            self.assertTrue(f"\n{section}:" in "\n" + secrets, section)
        self.assertRegex(self.run_with_key("identity", "cluster", self.castle).strip(), "^age1")
        self.assertTrue("\ncontexts:" in self.run_with_key("talosconfig", self.castle))
        self.assertEqual(self.content(), before)

    def test_generated_files_are_known_as_ours(self):
        before = self.content()
        by_hand = pathlib.Path("generated/workloads/apps/base/kustomization.yaml")
        (self.folder / by_hand).write_bytes(before[by_hand] + b"# mine\n")
        self.bench.keep_flux_release()
        told = json.loads(self.run_with_key("generate", self.castle, "--out", self.folder / "generated", "--json"))
        self.assertEqual(told["leftAlone"], ["workloads/apps/base/kustomization.yaml"], told)
        self.assertEqual(told["outdated"], [])
        after = self.content()
        self.assertEqual(before.keys() - after.keys(), set())
        self.assertEqual(after[by_hand], before[by_hand] + b"# mine\n")
        self.assertIn(pathlib.Path("generated/infrastructure/talos/machines/worker-4.sops.yaml"), after)


class Answers(SampleCase):
    """The same castle in the lab, asked as it was asked then: first with three workers, then with four."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        shutil.copytree(RELEASED / "castle", cls.bench.folder / "home")
        cls.castle = cls.bench.folder / "home" / "home.castle.yaml"

    def ask(self, *arguments, code=0):
        return self.ok(self.bench.run(*arguments, "--json"), code).json()

    def assert_says(self, before, now):
        self.assertEqual(lost(before, now), [], json.dumps(now))

    def test_1_deploy_tells_its_steps(self):
        self.ok(self.bench.run("set", self.castle, "groups.worker.count", "3"))
        outcome = self.ok(self.bench.run("deploy", self.castle, "--yes", "--json", *FAST))
        events = [json.loads(line) for line in outcome.out.splitlines()]
        for line in (RELEASED / "json" / "deploy.json").read_text().splitlines():
            before = json.loads(line)
            like = [now for now in events if now.get("step") == before["step"] and now.get("state") == before["state"]
                    and before.keys() <= now.keys()]
            self.assertTrue(like, before)
            self.assertEqual([type(like[0][key]) for key in before], [type(value) for value in before.values()])

    def test_2_answers_say_what_they_said(self):
        self.assert_says(answer("validate.json"), self.ask("validate", self.castle))
        self.assert_says(answer("plan-empty.json"), self.ask("plan", self.castle, *FAST))
        self.assert_says(answer("status.json"), self.ask("status", self.castle, *FAST))
        self.assert_says(answer("lab-status.json"), self.ask("lab", "status"))

    def test_3_the_saved_plan_is_carried_out(self):
        self.ok(self.bench.run("set", self.castle, "groups.worker.count", "4"))
        self.assertEqual(self.castle.read_bytes(), (RELEASED / "castle" / "home.castle.yaml").read_bytes())
        self.assert_says(answer("plan.json"), self.ask("plan", self.castle, *FAST, code=2))
        self.ok(self.bench.run("deploy", self.castle, "--plan", self.castle.parent / "plan.saved.json", *FAST))
        names = [machine["name"] for machine in self.ask("status", self.castle, *FAST)["machines"] if machine["ready"]]
        self.assertIn("worker-4", names)


if __name__ == "__main__":
    unittest.main()
