// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/flux/manifestmerge.h"
#include "model/yaml/yamlreader.h"

#include <cstdint>
#include <cstdlib>

/// The input is a file that the user has edited. The merge keeps it readable, and merging the
/// result again finds the same number of conflicts.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    using namespace castello;
    const auto isYaml = [](const QByteArray &text) {
        return readYamlDocuments(text, YamlDialect::OfOthers).has_value();
    };
    const QByteArray base = "kind: A\nmetadata:\n  name: a\nimage: a:1\nenv:\n  - name: A\n";
    const QByteArray generated = "kind: A\nmetadata:\n  name: a\nimage: a:2\nenv:\n  - name: B\n";
    const QByteArray inGit = QByteArrayView(data, qsizetype(size)).toByteArray();
    const QString path = QStringLiteral("a.yaml");
    const FileMerge first = mergeManifests({path, base, inGit, generated}, {});
    const FileMerge second = mergeManifests({path, first.nextBase, first.content, generated}, {});
    if (isYaml(inGit) != isYaml(*first.content)
        || second.conflicts.size() != first.conflicts.size()) {
        std::abort();
    }
    return 0;
}
