// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/inspector/yamltab.h"

#include "app/panels/preview/filecontent.h"
#include "app/panels/preview/previewsource.h"
#include "app/panels/text/showntext.h"
#include "app/widgets/elidedlabel.h"
#include "app/widgets/findbar.h"
#include "app/widgets/parts.h"
#include "model/document/textpaths.h"
#include "model/edit/itempath.h"
#include "model/generate/generators.h"
#include "model/yaml/yamlpath.h"

#include <QHideEvent>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QShowEvent>
#include <QTextBlock>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// The lines of an item in the castle file.
QList<CodeMark> linesOfItem(const QByteArray &text, const QString &item)
{
    const auto parts = readTextRanges(text);
    const auto keys = splitYamlPath(item);
    const auto range = parts && keys ? rangeOfPath(*parts, *keys) : std::nullopt;
    if (!range) {
        return {};
    }
    return {{CodeMark::Kind::Selected,
        int(shownPosition(text, range->start)),
        int(shownPosition(text, range->end)),
        {}}};
}

} // namespace

YamlTab::YamlTab(PreviewSource *source, const Selection *selection)
    : m_source(source)
    , m_selection(selection)
    , m_name(new ElidedLabel)
    , m_code(new CodeView)
{
    m_name->setProperty("role", u"title"_s);
    m_code->setObjectName(u"inspectorYaml"_s);
    m_code->setAccessibleName(tr("Text of the file"));
    m_code->setLineWrapMode(QPlainTextEdit::WidgetWidth);
    m_code->setDefinition(u"YAML"_s);
    QPushButton *open = newButton(u"openInCode"_s, tr("Open in Code mode"), u"link"_s);
    setLayout(newColumn(
        {newRow({{m_name, 1}, open}, 8, {16, 4, 8, 4}), {m_code, 1}, new FindBar(m_code, this)},
        0));
    connect(open, &QPushButton::clicked, this, &YamlTab::codeWanted);
    connect(source, &PreviewSource::changed, this, &YamlTab::refresh);
    connect(selection, &Selection::changed, this, &YamlTab::refresh);
}

void YamlTab::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    m_source->setWatched(true);
    refresh();
}

void YamlTab::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    m_source->setWatched(false);
}

void YamlTab::refresh()
{
    if (!isVisible()) {
        return;
    }
    const PreviewState &state = m_source->state();
    const QString path
        = fileOfItem(m_source->input().castle, state.preview, m_selection->current());
    FileContent content = editedContentOf(state, path);
    const bool isMachineConfig
        = itemKindAt(itemOfFile(m_source->input().castle, path)) == ItemKind::Machine;
    m_name->setText(isMachineConfig ? tr("Talos config") : path.section(u'/', -1));
    m_name->setToolTip(path);
    if (content.text != m_code->toPlainText()) {
        m_code->setPlainText(content.text);
    }
    if (path == state.preview.castleFile) {
        content.marks
            = linesOfItem(m_source->input().castleText, m_selection->current()) + content.marks;
    }
    m_code->setMarks(CodeView::Layer::Difference, content.marks);
    if (!content.marks.isEmpty()) {
        m_code->showLine(m_code->document()->findBlock(content.marks.first().start).blockNumber());
    }
}

} // namespace castello
