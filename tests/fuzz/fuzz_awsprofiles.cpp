// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/api/profiles.h"

#include <cstdint>
#include <cstdlib>

using namespace castello;
using namespace castello::aws;

/// As either file, as a program's output and as an entry of the key store: keys that come out can
/// stand in a header, those of a file stand in it, and a command has a program.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    const QByteArray input(reinterpret_cast<const char *>(data), qsizetype(size));
    const Secret file(input);
    for (const ProfileFiles &files : {ProfileFiles {file, {}}, ProfileFiles {{}, file}}) {
        const Profile profile = findProfile(files, QStringLiteral("work")).value_or(NeedsAwsCli {});
        const auto *keys = std::get_if<AccessKeys>(&profile);
        const auto *command = std::get_if<KeyCommand>(&profile);
        if ((keys && !(keys->isPlausible() && input.contains(keys->secret.reveal())))
            || (command && command->words.isEmpty())) {
            std::abort();
        }
    }
    const auto printed = keysFromProcessOutput(input);
    const auto kept = keysFromText(file);
    if ((printed && !printed->isPlausible()) || (kept && !kept->isPlausible())) {
        std::abort();
    }
    return 0;
}
