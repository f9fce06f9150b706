// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands.h"
#include "app/cli/opencastle.h"
#include "model/base/text.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QUuid>

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

/// Longhorn shows every backup in its folder, so a copy of a castle must not share the original's.
/// Returns the new target, or an empty string if the castle has no backups.
Result<QString> giveOwnBackupFolder(CastleDocument &document, const QString &id)
{
    const YamlValue all = document.value().value_or(YamlValue());
    const YamlValue *old = all.find(u"components", u"backups", u"target");
    if (old == nullptr) {
        return QString();
    }
    const QString folder = old->text().section(u'?', 0, 0);
    const QString base = folder.endsWith(u'/') ? folder.chopped(1) : folder;
    const QString target = base + u"/castle-"_s + id.left(8)
        + (folder.endsWith(u'/') ? u"/"_s : QString()) + old->text().sliced(folder.size());
    return document.set(u"components.backups.target"_s, target)
        .transform([&target](const auto &...) { return target; });
}

} // namespace

Async<int> setValue(Arguments arguments, const Console *console, std::stop_token)
{
    const QString path = arguments.positional.at(0);
    auto document = CastleDocument::open(path);
    if (!document) {
        co_return std::unexpected(document.error());
    }
    const bool hadErrors = hasErrors(document->diagnostics());
    if (const auto edited = document->set(arguments.positional.at(1), arguments.positional.at(2));
        !edited) {
        co_return std::unexpected(edited.error());
    }
    console->show(document->diagnostics(), path);
    if (!hadErrors && hasErrors(document->diagnostics())) {
        co_return failure(ErrorCode::InvalidInput,
            QCoreApplication::translate(
                "castello::cli", "this change would make %1 invalid; nothing was written")
                .arg(path));
    }
    if (const auto saved = document->save(path); !saved) {
        co_return std::unexpected(saved.error());
    }
    co_return 0;
}

Async<int> newCastle(Arguments arguments, const Console *console, std::stop_token)
{
    const QString path = arguments.positional.first();
    if (QFileInfo::exists(path)) {
        co_return failure(ErrorCode::Conflict,
            QCoreApplication::translate(
                "castello::cli", "%1 already exists; choose another file name")
                .arg(path));
    }
    const QString source
        = arguments.from.isEmpty() ? u":/samples/tazlab.castle.yaml"_s : arguments.from;
    auto document = CastleDocument::open(source);
    if (!document) {
        co_return std::unexpected(document.error());
    }
    // An original without an id was never deployed, so it has no backups.
    const YamlValue original = document->value().value_or(YamlValue());
    const bool isCopy = original.find(u"metadata", u"id") != nullptr;
    const QString id = QUuid::createUuid().toString(QUuid::WithoutBraces);
    if (const auto edited = document->set(u"metadata.id"_s, id); !edited) {
        co_return std::unexpected(edited.error());
    }
    const auto target = isCopy ? giveOwnBackupFolder(*document, id) : Result<QString>();
    if (!target) {
        co_return std::unexpected(target.error());
    }
    if (const auto saved = document->save(path); !saved) {
        co_return std::unexpected(saved.error());
    }
    console->print(QCoreApplication::translate("castello::cli",
        "Wrote %1 with the castle ID %2. Change the addresses, hosts and storages to match your "
        "environment, then run: castello validate %1")
            .arg(path, id));
    if (!target->isEmpty()) {
        console->print(Text::tr("The new castle stores its backups in a separate folder, %1. On "
                                "NFS or SMB, create that folder before you deploy.")
                .arg(*target));
    }
    co_return 0;
}

} // namespace castello::cli
