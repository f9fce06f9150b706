// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands.h"
#include "app/importfiles.h"
#include "model/base/text.h"
#include "model/document/castledocument.h"

#include <QFileInfo>
#include <QJsonArray>
#include <QUuid>

#include <algorithm>

namespace castello::cli {

using namespace Qt::StringLiterals;

Async<int> importFiles(Arguments arguments, const Console *console, std::stop_token)
{
    const auto imported = castello::importFiles(arguments.positional);
    if (!imported) {
        co_return std::unexpected(imported.error());
    }
    auto document = CastleDocument::fromText(imported->text);
    if (!document.castle()) {
        co_return failure(ErrorCode::Unexpected,
            Text::tr("what was read makes no castle; please report it"),
            document.diagnostics().isEmpty() ? QString() : document.diagnostics().first().summary);
    }
    const QString path = arguments.output.isEmpty() ? document.castle()->name + u".castle.yaml"_s
                                                    : arguments.output;
    if (QFileInfo::exists(path)) {
        co_return failure(
            ErrorCode::Conflict, Text::tr("%1 exists; name another file with --out").arg(path));
    }
    const QString id = QUuid::createUuid().toString(QUuid::WithoutBraces);
    if (const auto edited = document.set(u"metadata.id"_s, id); !edited) {
        co_return std::unexpected(edited.error());
    }
    if (const auto saved = document.save(path); !saved) {
        co_return std::unexpected(saved.error());
    }
    QJsonArray left;
    for (const LeftBehind &item : imported->leftBehind) {
        console->note(item.toString());
        left.append(item.toString());
    }
    console->show(document.diagnostics(), path);
    console->print(Text::tr("Wrote %1 with %n machine(s).",
        nullptr,
        int(std::ranges::fold_left(document.castle()->groups, 0, [](int sum, const Group &group) {
            return sum + machineCount(group);
        }))).arg(path));
    console->print(left.isEmpty()
            ? Text::tr("Everything that was read is in it.")
            : Text::tr("%n thing(s) did not come along; they are listed above.",
                  nullptr,
                  int(left.size())));
    console->printJson({{u"file"_s, path}, {u"leftBehind"_s, left}});
    co_return 0;
}

} // namespace castello::cli
