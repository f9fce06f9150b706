// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands.h"
#include "app/cli/opencastle.h"
#include "app/cli/showimport.h"
#include "model/base/text.h"
#include "model/document/castledocument.h"

#include <QFileInfo>
#include <QJsonArray>
#include <QUuid>

#include <algorithm>

namespace castello::cli {

using namespace Qt::StringLiterals;

Async<int> importFiles(Arguments arguments, const Console *console, std::stop_token stop)
{
    if (arguments.positional.isEmpty() && arguments.cluster.isEmpty()) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("specify the cluster's configuration files or their folder, or a talosconfig "
                     "with --from-cluster"));
    }
    CASTELLO_CO_TRY(access, openImportAccess(arguments, stop));
    CASTELLO_CO_TRY(imported, runImport(arguments.positional, arguments.cluster, access, stop));
    auto document = CastleDocument::fromText(imported.text);
    if (!document.castle()) {
        co_return failure(ErrorCode::Unexpected,
            Text::tr("the import did not produce a valid castle; please report this as a bug"),
            document.diagnostics().isEmpty() ? QString() : document.diagnostics().first().summary);
    }
    const QString path = arguments.output.isEmpty() ? document.castle()->name + u".castle.yaml"_s
                                                    : arguments.output;
    if (QFileInfo::exists(path)) {
        co_return failure(ErrorCode::Conflict,
            Text::tr("%1 already exists; choose another file with --out").arg(path));
    }
    const QString id = QUuid::createUuid().toString(QUuid::WithoutBraces);
    if (const auto edited = document.set(u"metadata.id"_s, id); !edited) {
        co_return std::unexpected(edited.error());
    }
    if (const auto saved = document.save(path); !saved) {
        co_return std::unexpected(saved.error());
    }
    QJsonArray left;
    for (const ImportNote &note : std::as_const(imported.notes)) {
        if (note.kind == ImportNote::Kind::LeftOut || note.kind == ImportNote::Kind::PassedBy) {
            left.append(note.toString());
        }
    }
    showImportNotes(imported.notes, *console);
    console->show(document.diagnostics(), path);
    console->print(Text::tr("Wrote %1 with %n machine(s).",
        nullptr,
        int(std::ranges::fold_left(document.castle()->groups, 0, [](int sum, const Group &group) {
            return sum + machineCount(group);
        }))).arg(path));
    console->print(
        Text::tr("Before you deploy, review the settings that the import assumed or left out."));
    console->printJson({{u"file"_s, path},
        {u"leftBehind"_s, left},
        {u"notes"_s, importNotesToJson(imported.notes)}});
    co_return 0;
}

} // namespace castello::cli
