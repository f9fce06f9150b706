# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""The check of dialect.py finds rejected words in prose, and only there."""

import unittest

from dialect import english_in, findings_in


class Dialect(unittest.TestCase):
    def test_finds_a_phrase_across_lines_and_names_its_line(self):
        self.assertEqual(list(findings_in("```\ncode\n```\nIt waited in\nvain.")), [(4, "“in\nvain”: write timed out")])

    def test_finds_the_examples_of_the_dialect(self):
        for text in ("do not ask what lives", "every claim begins empty", "AWS has met the lab", "suspend one part"):
            self.assertEqual(len(list(findings_in(text))), 1, text)

    def test_accepts_code_links_and_legitimate_uses(self):
        text = "`lab mishap` delivers a [certificate authority](rights.md) as part of a live migration of three replicas."
        self.assertEqual(list(findings_in(text)), [])

    def test_reads_only_the_english_of_a_schema(self):
        schema = {"properties": {"title": {"description": "English", "x-it": {"description": "Italiano"}}}}
        self.assertEqual(list(english_in(schema)), ["English"])


if __name__ == "__main__":
    unittest.main()
