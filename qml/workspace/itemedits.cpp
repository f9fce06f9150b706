// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/workspace/itemedits.h"

#include "model/base/text.h"
#include "model/edit/itempath.h"
#include "model/edit/rename.h"

namespace castello {

namespace {

/// Where the item at a path, and what is in it, is when it has another path.
DocumentSession::Places placesUnder(
    const CanvasLayout &layout, const QString &path, const QString &newPath)
{
    DocumentSession::Places places;
    for (auto it = layout.positions.cbegin(); it != layout.positions.cend(); ++it) {
        if (it.key() == path || it.key().startsWith(path + u'.')) {
            places.insert(it.key(), std::nullopt);
            places.insert(newPath + it.key().sliced(path.size()), *it);
        }
    }
    return places;
}

} // namespace

void removeSelection(DocumentSession *session, Selection *selection)
{
    QStringList paths = selection->paths();
    CanvasLayout layout = session->layout();
    for (const QString &path : std::as_const(paths)) {
        layout.positions.remove(path);
        layout.notes.remove(path);
    }
    paths.removeIf(isNotePath);
    const Result<DocumentChange> change = paths.isEmpty()
        ? DocumentChange {Text::tr("Remove from the drawing", "undo"), {}}
        : removeItems(session->castle(), paths);
    if (change ? session->changeWithLayout(*change, layout) : session->attempt(change)) {
        selection->clear();
    }
}

std::optional<QString> editableName(const DocumentSession &session, const QString &path)
{
    if (const auto note = session.layout().notes.constFind(path);
        note != session.layout().notes.cend()) {
        return note->text;
    }
    switch (itemKindAt(path).value_or(ItemKind::Castle)) {
    case ItemKind::Machine: {
        const Group *group = session.castle().findGroup(keyOf(path));
        const bool isInCastle
            = group != nullptr && ordinalAt(path) > 0 && ordinalAt(path) <= group->count;
        return isInCastle ? std::optional(machineName(*group, ordinalAt(path))) : std::nullopt;
    }
    case ItemKind::Provider:
    case ItemKind::Host:
    case ItemKind::Group:
    case ItemKind::Network:
    case ItemKind::App:
    case ItemKind::Chart:
        return itemName(path);
    default:
        return {};
    }
}

Result<bool> renameAndSelect(
    DocumentSession *session, Selection *selection, const QString &path, const QString &name)
{
    if (name == editableName(*session, path)) {
        return false;
    }
    if (CanvasLayout layout = session->layout(); layout.notes.contains(path)) {
        layout.notes[path].text = name;
        return session->changeWithLayout({Text::tr("Edit text", "undo"), {}}, layout).transform([] {
            return true;
        });
    }
    const auto renamed = renameItem(session->castle(), path, name);
    if (!renamed) {
        return std::unexpected(renamed.error());
    }
    return session->change(renamed->change, placesUnder(session->layout(), path, renamed->path))
        .transform([&] {
            selection->select(renamed->path);
            return true;
        });
}

QString addNote(
    DocumentSession *session, const QString &stepName, const CanvasNote &note, const QPointF &place)
{
    CanvasLayout layout = session->layout();
    QString path;
    for (int number = 1; path.isEmpty() || layout.notes.contains(path); ++number) {
        path = QStringLiteral("notes.%1").arg(number);
    }
    layout.notes.insert(path, note);
    layout.positions.insert(path, place);
    std::ignore = session->changeWithLayout({stepName, {}}, layout);
    return path;
}

} // namespace castello
