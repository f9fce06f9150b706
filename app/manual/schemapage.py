# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""Prints docs/castle-file.md: schemapage.py SCHEMA."""

import json
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

Schema = dict[str, Any]

# The page's introduction, and under a heading for each section the examples of its keys.
TEMPLATE = Path(__file__).parent / "templates/castle-file.md"


def resolved(schema: Schema, definitions: Schema) -> Schema:
    if "$ref" not in schema:
        return schema
    return {**definitions[schema["$ref"].rpartition("/")[2]], **schema}


def code(value: object) -> str:
    return f"`{value if isinstance(value, str) else json.dumps(value)}`"


def values_of(schema: Schema) -> str:
    if "enum" in schema:
        return ", ".join(map(code, schema["enum"]))
    if "examples" in schema:
        return f"such as {code(schema['examples'][0])}"
    if schema.get("type") == "integer" and "maximum" in schema:
        return f"{schema['minimum']} to {schema['maximum']}"
    by_form = {"address": "IP address", "cidr": "`ADDRESS/BITS`", "range": "`FIRST-LAST`", "host": "`PROVIDER/HOST`",
               "ranges": "`FIRST-LAST` or `[IPV4-RANGE, IPV6-RANGE]`", "pairs": "`{NAME: VALUE}`"}
    by_type = {"array": "list: `[a, b]`", "object": "mapping", "boolean": "`true`, `false`"}
    return by_form.get(schema.get("$ref", "").rpartition("/")[2]) or by_type.get(str(schema.get("type")), "text")


def rows_of(schema: Schema, prefix: str, definitions: Schema) -> Iterator[str]:
    for name, written in schema.get("properties", {}).items():
        key = resolved(written, definitions)
        path = code(prefix + name)
        cells = [f"**{path}**" if name in schema.get("required", []) else path, values_of(key),
                 code(key["default"]) if "default" in key else "", key["description"].replace("|", r"\|")]
        yield f"| {' | '.join(cells)} |"
        yield from rows_of(key, f"{prefix}{name}.", definitions)
    if named := schema.get("additionalProperties"):
        for kind in named.get("oneOf", [named]):
            yield from rows_of(resolved(kind, definitions), f"{prefix}NAME.", definitions)


def page(schema: Schema) -> Iterator[str]:
    introduction, *sections = TEMPLATE.read_text(encoding="utf-8").split("\n## ")
    examples = dict(section.split("\n", 1) for section in sections)
    yield introduction.rstrip()
    for name, section in schema["properties"].items():
        if "const" not in section:
            need = " This section is required." if name in schema["required"] else ""
            yield f"\n## {name}\n\n{section['description']}{need}\n\n{examples[name].strip()}\n"
            yield "| Key | Value | Default | Meaning |\n|---|---|---|---|"
            yield from rows_of(section, "", schema["$defs"])


if __name__ == "__main__":
    print(*page(json.loads(Path(sys.argv[1]).read_bytes())), sep="\n")
