// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/preview/fileowner.h"

#include "app/panels/inspector/inspectorform.h"
#include "app/panels/inspector/yamlblockdialog.h"
#include "app/panels/preview/diagramexcerpt.h"
#include "app/panels/review/deployoutlook.h"
#include "app/panels/shippedschema.h"
#include "app/widgets/itemmarks.h"
#include "app/widgets/parts.h"
#include "app/workspace.h"
#include "model/generate/generators.h"
#include "qml/diagram/scenebuilder.h"

#include <QBoxLayout>
#include <QFrame>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// The changed lines of a YAML file, each group after the unchanged key that contains it.
QList<DiffLine> changesWithTheirKeys(const QList<DiffLine> &all)
{
    const auto indentOf = [](const DiffLine &line) {
        return std::ranges::find_if(line.text, [](char it) { return it != ' '; })
            - line.text.begin();
    };
    QList<DiffLine> lines;
    const DiffLine *shownKey = nullptr;
    for (auto line = all.cbegin(); line != all.cend(); ++line) {
        if (line->kind == DiffLine::Kind::Kept) {
            continue;
        }
        const auto key
            = std::find_if(std::reverse_iterator(line), all.crend(), [&](const DiffLine &it) {
                  return it.text.trimmed().endsWith(':') && indentOf(it) < indentOf(*line);
              });
        if (key != all.crend() && key->kind == DiffLine::Kind::Kept
            && std::exchange(shownKey, &*key) != &*key) {
            lines.append(*key);
        }
        lines.append(*line);
    }
    return lines;
}

} // namespace

FileOwner::FileOwner(Workspace *workspace)
    : m_workspace(workspace)
    , m_excerpt(new DiagramExcerpt)
    , m_icon(new IconView(36))
    , m_title(newParagraph({}, u"heading"_s))
    , m_kind(newParagraph({}, u"muted"_s))
    , m_edit(newButton(u"editOwnerYaml"_s, QString()))
    , m_details(newColumn({}, 6))
{
    m_title->setObjectName(u"fileOwner"_s);
    m_edit->hide();
    m_excerpt->hide();
    QPushButton *design = newButton(u"showInDesign"_s, tr("Show in Design"));
    QBoxLayout *item = newRow({m_icon, {newColumn({m_title, m_kind}, 0), 1}}, 12);
    QFrame *content = newFrame({},
        newColumn({newLabel(tr("This file belongs to"), u"overline"_s),
                      item,
                      m_excerpt,
                      design,
                      m_edit,
                      m_details,
                      nullptr},
            10,
            {16, 16, 16, 8}));
    QScrollArea *scroll = newScrollArea(content);
    setLayout(newColumn({{scroll, 1}, new DeployOutlook(workspace, scroll)}, 0));
    connect(design, &QPushButton::clicked, this, [this] { Q_EMIT designWanted(m_item); });
    connect(m_edit, &QPushButton::clicked, this, [this, workspace] {
        openYamlBlock(&workspace->session, m_item, this);
    });
}

void FileOwner::showFile(const PreviewInput &input, const PreviewState &state, const QString &path)
{
    m_item = itemOfFile(input.castle, path);
    const InspectorForm form = formOf(input.castle, shippedSchema(input.castle), {m_item});
    m_icon->setIcon(itemTile(form.icon));
    m_title->setText(form.title);
    m_kind->setText(form.kind);
    m_excerpt->showItem(m_item.isEmpty() ? Scene()
                                         : buildScene({m_workspace->session.castle(),
                                               m_workspace->session.layout(),
                                               m_workspace->live,
                                               {}}),
        m_item);
    m_edit->setText(yamlBlockCommand(m_item));
    m_edit->setHidden(m_edit->text().isEmpty());
    clearLayout(m_details);
    if (state.changeOf(path, Baseline::Deploy) != ChangeMark::None) {
        addCastleEdits(state);
    }
    if (!m_item.isEmpty() && !path.startsWith(kInfrastructureFolder)) { // a machine has one file
        addOtherFiles(input.castle, state.preview, path);
    }
}

void FileOwner::addCastleEdits(const PreviewState &state)
{
    constexpr qsizetype kMostLines = 12;
    const QList<DiffLine> lines
        = changesWithTheirKeys(state.difference(state.preview.castleFile, Baseline::Deploy));
    if (lines.isEmpty()) {
        return;
    }
    QBoxLayout *column = newColumn({}, 4, {12, 10, 12, 10});
    for (const DiffLine &line : lines.mid(0, kMostLines)) {
        const QString text = QString::fromUtf8(line.text).trimmed();
        if (line.kind == DiffLine::Kind::Kept) {
            column->addWidget(newParagraph(text, u"title"_s));
            continue;
        }
        const bool isAdded = line.kind == DiffLine::Kind::Added;
        QLabel *label = newParagraph((isAdded ? u"+ "_s : u"− "_s) + text);
        setTone(label, isAdded ? Tone::Ok : Tone::Error);
        column->addWidget(label);
    }
    if (lines.size() > kMostLines) {
        column->addWidget(
            newLabel(tr("and %n more", nullptr, int(lines.size() - kMostLines)), u"muted"_s));
    }
    m_details->addWidget(newParagraph(tr("All edits since the last deploy"), u"part"_s));
    m_details->addWidget(newFrame(u"tile"_s, column));
}

void FileOwner::addOtherFiles(const Castle &castle, const Preview &preview, const QString &path)
{
    bool hasTitle = false;
    for (const GeneratedFile &file : preview.files) {
        if (file.path == path || file.path.startsWith(kInfrastructureFolder)
            || itemOfFile(castle, file.path) != m_item) {
            continue;
        }
        if (!std::exchange(hasTitle, true)) {
            m_details->addWidget(newParagraph(tr("Other files of this item"), u"part"_s));
        }
        QPushButton *link
            = newButton(u"otherFile"_s, withoutMnemonic(file.path.section(u'/', -1)), u"link"_s);
        link->setToolTip(file.path);
        connect(link, &QPushButton::clicked, this, [this, other = file.path] {
            Q_EMIT fileChosen(other);
        });
        m_details->addWidget(link, 0, Qt::AlignLeft);
    }
}

} // namespace castello
