// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/inspector/deployedfields.h"

#include "app/workspace.h"
#include "backends/engine/workflow/impactbasis.h"
#include "model/edit/castlechange.h"
#include "model/yaml/yamlreader.h"

#include <QtConcurrentRun>

namespace castello {

namespace {

qsizetype errorsIn(const CastleDocument &document)
{
    return std::ranges::count(document.diagnostics(), Severity::Error, &Diagnostic::severity);
}

QString beforeText(const QList<PathEdit> &edits, const QString &path)
{
    const PathEdit &edit = edits.first();
    if (edit.path == path && !edit.yaml) {
        return DeployedFields::tr("was not set");
    }
    const auto value = readYaml(edit.yaml.value_or(QString()).toUtf8());
    return edit.path == path && value && value->isScalar()
        ? DeployedFields::tr("was %1").arg(value->text())
        : DeployedFields::tr("was different");
}

/// `allEdits` lead from the document back to the deployed castle.
std::optional<FieldEdit> fieldEditOf(
    const FormField &field, const CastleDocument &document, QList<PathEdit> allEdits)
{
    const QString path = field.target.paths.value(0);
    allEdits.removeIf([&path](const PathEdit &edit) {
        return edit.path != path && !edit.path.startsWith(path + u'.');
    });
    if (allEdits.isEmpty() || field.use != FormField::Use::Value
        || field.target.paths.size() != 1) {
        return {};
    }
    const DocumentChange revert {DeployedFields::tr("Revert %1").arg(field.label), allEdits};
    CastleDocument tried = document;
    if (!tried.change(revert) || !tried.castle() || errorsIn(tried) > errorsIn(document)) {
        return {};
    }
    return FieldEdit {beforeText(allEdits, path), revert};
}

} // namespace

DeployedFields::DeployedFields(Workspace *workspace, QObject *parent)
    : QObject(parent)
    , m_workspace(workspace)
{
    const auto forget = [this] {
        m_isRead = false;
        m_deployed.reset();
        Q_EMIT changed();
    };
    connect(&workspace->run, &RunController::snapshotChanged, this, forget);
    connect(&workspace->access, &SiteAccess::castleChanged, this, forget);
    connect(&m_reading, &QFutureWatcherBase::finished, this, [this] {
        if (m_isRead) { // else the castle or its deploy has changed meanwhile
            m_deployed = m_reading.result();
            Q_EMIT changed();
        }
    });
}

void DeployedFields::read()
{
    m_reading.setFuture(QtConcurrent::run(
        readDeployedCastle, m_workspace->access.journalFolder(), m_workspace->session.path()));
}

QList<std::optional<FieldEdit>> DeployedFields::editsOf(const QList<FormField> &fields)
{
    const DocumentSession &session = m_workspace->session;
    QList<PathEdit> all;
    if (m_workspace->live.deployed() && session.isReadable()) { // else no cluster runs
        if (!std::exchange(m_isRead, true)) {
            read();
        }
        if (m_deployed && *m_deployed != session.castle()) {
            all = changeBetween({}, session.castle(), *m_deployed).edits;
        }
    }
    QList<std::optional<FieldEdit>> edits;
    for (const FormField &field : fields) {
        edits.append(fieldEditOf(field, session.document(), all));
    }
    return edits;
}

} // namespace castello
