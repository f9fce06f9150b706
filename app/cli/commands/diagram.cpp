// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands.h"
#include "app/cli/opencastle.h"
#include "model/base/text.h"
#include "model/providers/porting.h"
#include "qml/diagram/diagramexport.h"

#include <QFileInfo>

namespace castello::cli {

using namespace Qt::StringLiterals;

Async<int> diagram(Arguments arguments, const Console *console, std::stop_token)
{
    if (arguments.output.isEmpty()) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("name the file to write with --out, for example --out cluster.svg"));
    }
    const QString file = arguments.positional.first();
    const auto opened = openCastle(file, *console);
    const auto target = opened.and_then([&arguments](const OpenedCastle &it) {
        return checkedCastleAt(it.castle, arguments.target.provider);
    });
    if (!target) {
        co_return std::unexpected(target.error());
    }
    const auto layout = readLayout(layoutFileFor(file));
    if (!layout) {
        console->note(layout.error().toString());
    }
    const Diagram picture {opened->castle,
        layout.value_or(CanvasLayout()),
        target->replica ? target->replica->provider : QString(),
        arguments.isDark,
        arguments.hidesAddresses};
    if (const auto written = writeDiagram(picture, arguments.output); !written) {
        co_return std::unexpected(written.error());
    }
    console->print(
        Text::tr("Wrote the diagram of %1 to %2.").arg(opened->castle.name, arguments.output));
    console->printJson({{u"file"_s, QFileInfo(arguments.output).absoluteFilePath()}});
    co_return 0;
}

} // namespace castello::cli
