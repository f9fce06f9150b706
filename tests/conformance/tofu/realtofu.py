# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""OpenTofu with its real providers, in a project that Castello exported for its lab."""

import pathlib
import re
import shutil
import ssl
import urllib.request

PROVIDERS = ("bpg/proxmox", "siderolabs/talos", "carlpett/sops")


def missing(providers=PROVIDERS):
    """The programs that are not on the PATH."""
    wanted = ["tofu", *(f"terraform-provider-{name.split('/')[1]}" for name in providers)]
    return [program for program in wanted if not shutil.which(program)]


class Project:
    providers = PROVIDERS

    def __init__(self, bench, castle, name="tofu"):
        self.bench, self.castle, self.folder = bench, castle, bench.folder / name
        self.last = None  # what says() summed up
        self.settings = bench.folder / "tofurc"
        places = (pathlib.Path(shutil.which(f"terraform-provider-{name.split('/')[1]}")).parent for name in self.providers)
        overrides = "".join(f'"{name}" = "{place}"\n' for name, place in zip(self.providers, places, strict=True))
        self.settings.write_text(f"provider_installation {{\ndev_overrides {{\n{overrides}}}\n}}\n")

    def export(self):
        outcome = self.bench.run("export", "tofu", self.castle, "--out", self.folder, "--provider", "lab", "--json")
        assert outcome.code == 0, outcome
        if "talos_image_factory_schematic" in self.run("validate").err:
            self.do_without_the_factory_resource()
        return outcome.json()

    def do_without_the_factory_resource(self):
        """For a Talos provider that was built without it: the id as a literal, and the factory told by hand."""
        access = self.bench.control(request="credentials")
        text = (self.folder / "talos/schematic.yaml").read_bytes()
        with urllib.request.urlopen(access["factoryUrl"] + "/schematics", text,
                                    context=ssl.create_default_context(cadata=access["authority"])) as answer:
            known = re.search("[0-9a-f]{64}", answer.read().decode())[0]
        (self.folder / "schematic.tf").write_text(f'locals {{ served_schematics = {{ "{known}" = "{known}" }} }}\n')

    def run(self, command, *arguments, timeout=600):
        words = self.bench.command("lab", "exec", "--", "tofu", command, "-no-color", *arguments)
        return self.bench.run_raw(words, cwd=self.folder, timeout=timeout, TF_CLI_CONFIG_FILE=str(self.settings))

    def says(self, command, *arguments, timeout=600):
        """The line that sums a plan or an apply up."""
        outcome = self.run(command, *arguments, timeout=timeout)
        assert outcome.code == 0, outcome
        self.last = outcome
        return re.findall(r"^(?:Plan: |No changes|(?:Apply|Destroy) complete! Resources: ).*", outcome.out, re.MULTILINE)[-1]

    def apply(self, *arguments, timeout=600):
        return self.says("apply", "-auto-approve", *arguments, timeout=timeout)

    def edit(self, pattern, replacement):
        variables = self.folder / "castle.auto.tfvars"
        text, count = re.subn(pattern, replacement, variables.read_text(), count=1, flags=re.DOTALL)
        assert count == 1, pattern
        variables.write_text(text)

    def set_workers(self, count):
        self.edit(r"(worker = \{.*?count += )\d+", rf"\g<1>{count}")
