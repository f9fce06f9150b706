// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/inspector/yamlblockdialog.h"

#include "app/panels/text/texteditor.h"
#include "app/widgets/formdialog.h"
#include "app/widgets/parts.h"
#include "model/base/text.h"
#include "model/document/yamlblock.h"
#include "model/edit/itempath.h"
#include "qml/workspace/documentsession.h"

#include <QLabel>
#include <QShortcut>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// The first error, or else the first warning.
QString findingText(const QList<Diagnostic> &findings)
{
    if (findings.isEmpty()) {
        return {};
    }
    const Diagnostic &worst = *std::ranges::min_element(findings, {}, &Diagnostic::severity);
    const QString text = QStringList {worst.summary, worst.detail}.join(u'\n').trimmed();
    return worst.position.line > 0 ? Text::tr("Line %1: %2").arg(worst.position.line).arg(text)
                                   : text;
}

} // namespace

QString yamlBlockCommand(const QString &item)
{
    return yamlBlockPath(item).isEmpty()      ? QString()
        : itemKindAt(item) == ItemKind::Chart ? Text::tr("Edit Helm values…")
                                              : Text::tr("Edit Talos patches…");
}

QString chartValuesText(const Castle &castle, const QString &item)
{
    const YamlValue values = castle.charts.value(keyOf(item)).values;
    QStringList keys;
    for (const YamlValue::Entry &entry : values.entries()) {
        keys.append(entry.key);
    }
    return keys.isEmpty() ? Text::tr("No values are set, so the chart uses its defaults.")
                          : Text::tr("Values that are set: %1").arg(keys.join(u", "));
}

void openYamlBlock(DocumentSession *session, const QString &item, QWidget *parent)
{
    const QString path = yamlBlockPath(item);
    const bool isChart = itemKindAt(item) == ItemKind::Chart;
    const QString title
        = (isChart ? Text::tr("Helm values of %1") : Text::tr("Talos patches of %1"))
              .arg(item.isEmpty() ? session->title() : item.section(u'.', -1));
    auto *dialog = new FormDialog(parent,
        u"yamlBlockDialog"_s,
        title,
        Text::tr(
            "This YAML is stored in the castle file as %1, so it must not contain secrets. Changed "
            "keys are stored without comments; to keep comments, edit the castle file in Code.")
            .arg(path),
        Text::tr("Apply"));
    auto *editor = new TextEditor;
    editor->setObjectName(u"yamlBlockText"_s);
    editor->setAccessibleName(title);
    editor->setAccessibleDescription(
        Text::tr("%1 applies. Tab indents; to leave the editor, press Escape, then Tab.")
            .arg(QKeySequence(Qt::CTRL | Qt::Key_Return).toString(QKeySequence::NativeText)));
    editor->setPlaceholderText(Text::tr("# For example:") + u'\n'
        + (isChart ? u"replicaCount: 2"_s
                   : u"machine:\n  sysctls:\n    vm.max_map_count: \"262144\""_s));
    editor->setMinimumSize(680, 340);
    editor->showText(yamlBlockText(session->document(), path));
    editor->setUndoRedoEnabled(true);
    QObject::connect(editor, &TextEditor::undoRequested, editor, &TextEditor::undo);
    QObject::connect(editor, &TextEditor::redoRequested, editor, &TextEditor::redo);
    dialog->addWidget(editor);
    dialog->addWidget(newParagraph(editor->accessibleDescription(), u"muted"_s));
    const auto check = [=] {
        const YamlBlockEdit edit = editYamlBlock(session->document(), path, editor->text());
        editor->showFindings(edit.findings);
        dialog->showError(findingText(edit.findings));
        return edit;
    };
    check();
    QObject::connect(editor, &TextEditor::edited, dialog, check);
    dialog->setCheck([=] {
        const YamlBlockEdit edit = check();
        if (hasErrors(edit.findings)) {
            return findingText(edit.findings);
        }
        return edit.change.edits.isEmpty() ? QString()
                                           : session->change(edit.change).error_or(Error()).message;
    });
    new QShortcut(Qt::CTRL | Qt::Key_Return, dialog, dialog, &FormDialog::accept);
    dialog->open();
}

} // namespace castello
