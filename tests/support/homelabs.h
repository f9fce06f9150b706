// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/leafwriter.h"
#include "model/document/castledocument.h"
#include "model/yaml/yamlreader.h"
#include "tests/support/files.h"
#include "tests/support/places.h"

namespace castello::test {

/// The set-ups of tests/data/homelabs/reports.yaml, by name.
inline YamlValue homeLabReports()
{
    return readYaml(contentOf(sourcePath(QStringLiteral("tests/data/homelabs/reports.yaml"))))
        .value();
}

/// Their base castle with `edits`, which maps dotted paths to values.
inline CastleDocument homeLab(const YamlValue &edits)
{
    CastleDocument document = CastleDocument::fromText(
        contentOf(sourcePath(QStringLiteral("tests/data/homelabs/base.castle.yaml"))));
    for (const YamlValue::Entry &edit : edits.entries()) {
        if (const auto done = document.set(edit.key, flowYaml(edit.value)); !done) {
            qFatal("%s: %s", qPrintable(edit.key), qPrintable(done.error().toString()));
        }
    }
    return document;
}

} // namespace castello::test
