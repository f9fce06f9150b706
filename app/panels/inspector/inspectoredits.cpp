// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/inspector/inspectoredits.h"

#include "model/edit/gestures.h"
#include "qml/workspace/itemedits.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// A smaller count takes overrides along.
Result<DocumentChange> changeOf(
    const DocumentSession &session, const FormField &field, const QString &text)
{
    const bool isCount = field.id == u"count" && field.target.paths.size() == 1;
    const auto change = changeField(session.document(), field.target, text);
    if (!change || !isCount || change->edits.isEmpty() || !session.isReadable()) {
        return change;
    }
    return setGroupCount(session.castle(), itemOf(field.target.paths.first()), text.toInt());
}

Result<bool> changeIfAny(Workspace *workspace, const Result<DocumentChange> &change)
{
    if (!change) {
        return std::unexpected(change.error());
    }
    if (change->edits.isEmpty()) {
        return false;
    }
    return workspace->session.change(*change).transform([] { return true; });
}

} // namespace

Result<bool> editField(Workspace *workspace, const FormField &field, const QString &text)
{
    if (field.use == FormField::Use::Name) {
        return renameAndSelect(
            &workspace->session, &workspace->selection, field.target.paths.first(), text.trimmed());
    }
    if (field.use == FormField::Use::NewDisk) {
        return changeIfAny(workspace,
            addDataDisk(
                workspace->session.castle(), itemOf(field.target.paths.first()), text.trimmed()));
    }
    return changeIfAny(workspace, changeOf(workspace->session, field, text));
}

Result<bool> resetField(Workspace *workspace, const FormField &field)
{
    return changeIfAny(workspace, resetField(workspace->session.document(), field.target));
}

void duplicateItem(Workspace *workspace, const QString &path)
{
    DocumentSession &session = workspace->session;
    const auto copy = duplicateItem(session.castle(), path);
    if (session.attempt(copy)) {
        workspace->selection.select(copy->path);
    }
}

} // namespace castello
