// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/preview/filepage.h"

#include "app/widgets/elidedlabel.h"
#include "app/widgets/findbar.h"
#include "app/widgets/focus.h"
#include "app/widgets/parts.h"
#include "app/widgets/segments.h"
#include "app/widgets/spokenlabel.h"
#include "app/widgets/style/icons.h"

#include <QComboBox>
#include <QFrame>
#include <QKeySequence>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QStackedLayout>
#include <QTextBlock>
#include <QTextCursor>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kPiece = 64 * 1024; ///< characters that are shown at once
constexpr qsizetype kMostFound = 500;

} // namespace

FilePage::FilePage(QWidget *editor)
    : m_name(new ElidedLabel)
    , m_changes(newPill({}, Tone::Pending))
    , m_kind(newPill({}))
    , m_lines(new Segments(tr("Lines of the file to show")))
    , m_view(new QComboBox)
    , m_reveal(newButton(u"previewReveal"_s, QString(), u"quiet"_s))
    , m_note(newParagraph({}, u"muted"_s))
    , m_code(new CodeView)
    , m_pages(new QStackedLayout)
{
    m_note->setObjectName(u"previewNote"_s);
    m_note->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_note->setContentsMargins(16, 6, 16, 6);
    m_code->setObjectName(u"previewText"_s);
    m_code->setAccessibleName(tr("Text of the file"));
    m_code->setLineWrapMode(QPlainTextEdit::WidgetWidth);
    setLayout(newColumn({makeHeader(), {m_pages, 1}}, 0));
    auto *reader = new QWidget;
    reader->setLayout(
        newColumn({m_note, {m_code, 1}, new FindBar(m_code, reader), makeFooter()}, 0));
    m_pages->addWidget(reader);
    m_pages->addWidget(editor);
    m_note->hide();
    m_loader.setInterval(0);
    connect(&m_loader, &QTimer::timeout, this, &FilePage::loadMore);
    connect(m_view, &QComboBox::currentIndexChanged, this, &FilePage::viewChanged);
    connect(m_lines, &Segments::chosen, this, &FilePage::viewChanged);
    connect(m_reveal, &QPushButton::clicked, this, [this] {
        m_secrets == Secrets::Shown ? Q_EMIT hideAsked() : Q_EMIT revealAsked();
    });
    setSecrets(Secrets::None);
}

QWidget *FilePage::makeHeader()
{
    m_name->setObjectName(u"previewName"_s);
    m_name->setProperty("role", u"title"_s);
    m_changes->hide();
    m_lines->add(u"previewAllLines"_s, tr("Whole file"));
    m_lines->add(u"previewChangesOnly"_s, tr("Changes"));
    m_view->setObjectName(u"previewView"_s);
    m_view->addItem(tr("Compare: deployed"), QVariant::fromValue(FileView::DeployDifference));
    m_view->addItem(tr("Compare: on disk"), QVariant::fromValue(FileView::DiskDifference));
    m_view->addItem(tr("Do not compare"), QVariant::fromValue(FileView::Whole));
    QFrame *header = newFrame(
        u"bar"_s, newRow({m_name, m_changes, m_kind, nullptr, m_lines, m_view}, 8, {16, 8, 12, 8}));
    setSpokenLabel(m_view, tr("View mode of the file"));
    return header;
}

QWidget *FilePage::makeFooter()
{
    m_reveal->setIcon(icon(u"lock"_s));
    QPushButton *copy = newButton(u"previewCopy"_s, tr("Copy"), u"quiet"_s);
    QPushButton *save = newButton(u"previewSave"_s, tr("Save as…"), u"quiet"_s);
    connect(copy, &QPushButton::clicked, this, &FilePage::copyAsked);
    connect(save, &QPushButton::clicked, this, &FilePage::saveAsked);
    m_steps = {newButton(u"previousChange"_s, tr("Previous change"), u"quiet"_s),
        newButton(u"nextChange"_s, tr("Next change"), u"quiet"_s)};
    for (QPushButton *step : std::as_const(m_steps)) {
        const bool isNext = step == m_steps.last();
        step->setShortcut(Qt::ALT | (isNext ? Qt::Key_Down : Qt::Key_Up));
        step->setToolTip(step->shortcut().toString(QKeySequence::NativeText));
        connect(step, &QPushButton::clicked, this, [this, isNext] { goToChange(isNext ? 1 : -1); });
    }
    return newFrame(u"footer"_s,
        newRow(
            {copy, save, m_reveal, nullptr, m_steps.first(), m_steps.last()}, 4, {10, 2, 10, 2}));
}

FileView FilePage::view() const
{
    return m_view->currentData().value<FileView>();
}

Lines FilePage::lines() const
{
    return Lines(m_lines->current());
}

void FilePage::openFile(const QString &path, bool isEditable)
{
    m_file = path;
    m_isEditable = isEditable;
    m_name->setText(path.section(u'/', -1));
    m_name->setToolTip(path);
    showPage();
}

void FilePage::showAllLines()
{
    m_lines->setCurrent(int(Lines::All));
    showPage();
}

void FilePage::showPage()
{
    const bool edits = m_isEditable && (lines() == Lines::All || m_content.changedLines == 0);
    if (edits) {
        m_lines->setCurrent(int(Lines::All)); // the first typed change must not hide the editor
    }
    m_kind->setText(edits ? tr("Editable") : tr("Read-only"));
    turnPage(m_pages, edits ? 1 : 0);
}

void FilePage::setContent(const FileContent &content)
{
    setNote(content.note);
    const bool isSameFile = std::exchange(m_loadedFile, m_file) == m_file;
    const bool isSame = std::exchange(m_content, content) == content;
    showPage();
    if (isSame) {
        return;
    }
    m_changes->setText(tr("%n line(s) changed", nullptr, content.changedLines));
    for (QWidget *part : QList<QWidget *> {m_changes, m_lines, m_steps.first(), m_steps.last()}) {
        setShown(part, content.changedLines > 0, m_view);
    }
    const int line = m_code->verticalScrollBar()->value();
    m_loaded = 0;
    m_code->setMarks(CodeView::Layer::Difference, {});
    m_code->clear();
    m_code->setDefinitionFor(m_file);
    m_code->setLineNumbers(content.numbers);
    loadMore();
    if (isSameFile) {
        m_code->verticalScrollBar()->setValue(line);
    } else if (m_found.isEmpty() && !content.marks.isEmpty()) {
        m_code->showLine(m_code->document()->findBlock(content.marks.first().start).blockNumber());
    }
}

void FilePage::goToChange(int direction)
{
    const auto isChanged = [this](qsizetype line) {
        const LineNumbers numbers = m_content.numbers.value(line);
        return (numbers.before > 0) != (numbers.after > 0);
    };
    const qsizetype count = std::min<qsizetype>(m_content.numbers.size(), m_code->blockCount());
    for (qsizetype step = 1; step <= count; ++step) {
        const qsizetype line
            = (m_code->textCursor().blockNumber() + count + direction * step) % count;
        if (isChanged(line) && !isChanged(line - 1)) {
            m_code->setTextCursor(QTextCursor(m_code->document()->findBlockByNumber(int(line))));
            m_code->centerCursor();
            m_code->setFocus();
            return;
        }
    }
}

void FilePage::loadMore()
{
    qsizetype end = std::min(m_content.text.size(), m_loaded + kPiece);
    if (const qsizetype lineBreak = m_content.text.indexOf(u'\n', end); lineBreak >= 0) {
        end = lineBreak + 1;
    } else {
        end = m_content.text.size();
    }
    const QString piece = m_content.text.sliced(m_loaded, end - m_loaded);
    if (m_loaded == 0) {
        m_code->setPlainText(piece);
    } else {
        QTextCursor cursor(m_code->document());
        cursor.movePosition(QTextCursor::End);
        cursor.insertText(piece);
    }
    m_loaded = end;
    if (m_loaded < m_content.text.size()) {
        m_loader.start();
        return;
    }
    m_loader.stop();
    m_code->setMarks(CodeView::Layer::Difference, m_content.marks);
    markFound(m_found);
}

void FilePage::markFound(const QString &words)
{
    m_found = words;
    QList<CodeMark> marks;
    qsizetype at = -1;
    while (!words.isEmpty() && marks.size() < kMostFound
        && (at = m_content.text.indexOf(words, at + 1, Qt::CaseInsensitive)) >= 0) {
        marks.append({CodeMark::Kind::FoundHere, int(at), int(at + words.size()), {}});
    }
    m_code->setMarks(CodeView::Layer::Selection, marks);
    if (!marks.isEmpty()) {
        m_code->showLine(m_code->document()->findBlock(marks.first().start).blockNumber());
    }
}

void FilePage::setSecrets(Secrets secrets)
{
    m_secrets = secrets;
    m_reveal->setVisible(secrets != Secrets::None);
    m_reveal->setEnabled(secrets != Secrets::Asking);
    m_reveal->setText(secrets == Secrets::Shown ? tr("Hide &secrets") : tr("Reveal &secrets…"));
    m_reveal->setToolTip(secrets == Secrets::Shown
            ? tr("Replaces the secrets with placeholders again")
            : tr("Shows this file with the real keys, after you confirm"));
    // What is revealed leaves this panel by its buttons only, which ask.
    m_code->setTextInteractionFlags(secrets == Secrets::Shown
            ? Qt::NoTextInteraction
            : Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
}

void FilePage::setNote(const QString &note)
{
    m_note->setText(note);
    m_note->setVisible(!note.isEmpty());
}

} // namespace castello
