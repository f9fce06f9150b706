// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/widgets/codeview.h"

#include "app/widgets/codehighlighter.h"
#include "app/widgets/codelayout.h"
#include "qml/diagram/drawing/diagramcolors.h"
#include "qml/theme/theme.h"

#include <KSyntaxHighlighting/Definition>
#include <KSyntaxHighlighting/Repository>
#include <QFontDatabase>
#include <QHelpEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QScrollBar>
#include <QTextBlock>
#include <QToolTip>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

using Kind = CodeMark::Kind;

bool isWholeLine(Kind kind)
{
    return kind == Kind::Selected || kind == Kind::Added || kind == Kind::Removed
        || kind == Kind::Edited;
}

bool isProblem(Kind kind)
{
    return kind == Kind::Error || kind == Kind::Warning || kind == Kind::Hint;
}

QColor problemColor(Kind kind)
{
    const Palette &palette = Theme::instance()->palette();
    return kind == Kind::Error  ? palette.error
        : kind == Kind::Warning ? palette.warning
                                : palette.textMuted;
}

QTextCharFormat lookOf(Kind kind)
{
    const Palette &palette = Theme::instance()->palette();
    QTextCharFormat look;
    switch (kind) {
    case Kind::Selected:
    case Kind::Found:
        look.setBackground(palette.accentSoft);
        break;
    case Kind::FoundHere:
        look.setBackground(palette.accent);
        look.setForeground(palette.onAccent);
        break;
    case Kind::Added:
        look.setBackground(palette.added);
        break;
    case Kind::Removed:
        look.setBackground(palette.removed);
        break;
    case Kind::Edited:
        look.setBackground(mixed(palette.surface, palette.pending, 0.14));
        break;
    case Kind::AddedWord:
    case Kind::RemovedWord:
        look.setBackground(
            mixed(palette.surface, kind == Kind::AddedWord ? palette.ok : palette.error, 0.38));
        look.setForeground(palette.text);
        break;
    case Kind::Error:
    case Kind::Warning:
    case Kind::Hint:
        look.setUnderlineStyle(QTextCharFormat::WaveUnderline);
        look.setUnderlineColor(problemColor(kind));
        break;
    }
    return look;
}

/// A square, a triangle and a circle: the shape says it without the colour.
void paintSign(QPainter &painter, const QRectF &box, Kind kind)
{
    painter.setPen(Qt::NoPen);
    painter.setBrush(problemColor(kind));
    if (kind == Kind::Error) {
        painter.drawRoundedRect(box, 1.5, 1.5);
    } else if (kind == Kind::Warning) {
        painter.drawPolygon(
            QPolygonF({box.bottomLeft(), {box.center().x(), box.top()}, box.bottomRight()}));
    } else {
        painter.drawEllipse(box);
    }
}

} // namespace

/// The strip of line numbers and signs.
class CodeView::Margin : public QWidget
{
public:
    explicit Margin(CodeView *view)
        : QWidget(view)
        , m_view(view)
    { }

protected:
    void paintEvent(QPaintEvent *event) override
    {
        QPainter painter(this);
        m_view->paintMargin(painter, event->rect());
    }
    bool event(QEvent *event) override
    {
        if (event->type() == QEvent::ToolTip) {
            const auto *help = static_cast<QHelpEvent *>(event);
            QToolTip::showText(
                help->globalPos(), m_view->toolTipAt(QPoint(-1, help->pos().y())), this);
            return true;
        }
        return QWidget::event(event);
    }

private:
    CodeView *m_view;
};

CodeView::CodeView(QWidget *parent)
    : QPlainTextEdit(parent)
    , m_margin(new Margin(this))
{
    auto *text = new QTextDocument(this);
    text->setDocumentLayout(new CodeLayout(text));
    setDocument(text);
    setReadOnly(true);
    setLineWrapMode(NoWrap);
    setFrameShape(NoFrame);
    setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    connect(this, &QPlainTextEdit::blockCountChanged, this, &CodeView::fitMargin);
    connect(this, &QPlainTextEdit::updateRequest, m_margin, [this](const QRect &area, int moved) {
        if (moved != 0) {
            m_margin->scroll(0, moved);
        } else {
            m_margin->update(0, area.y(), m_margin->width(), area.height());
        }
    });
    connect(this, &QPlainTextEdit::cursorPositionChanged, this, &CodeView::applyMarks);
    connect(Theme::instance(), &Theme::changed, this, &CodeView::applyTheme);
    applyTheme();
}

CodeView::~CodeView() = default;

void CodeView::setDefinition(const QString &name)
{
    if (name.isEmpty() && !m_highlighter) {
        return;
    }
    if (!m_highlighter) {
        m_highlighter = new CodeHighlighter(document());
    }
    m_highlighter->setDefinition(CodeHighlighter::repository().definitionForName(name));
}

void CodeView::setDefinitionFor(const QString &fileName)
{
    setDefinition(CodeHighlighter::repository().definitionForFileName(fileName).name());
}

void CodeView::setMarks(Layer layer, const QList<CodeMark> &marks)
{
    const int last = document()->characterCount() - 1;
    QList<PlacedMark> placed;
    for (const CodeMark &mark : marks) {
        QTextCursor cursor(document());
        cursor.setPosition(std::clamp(mark.start, 0, last));
        cursor.setPosition(std::clamp(mark.end, 0, last), QTextCursor::KeepAnchor);
        placed.append({mark, cursor});
    }
    m_marks.insert(layer, placed);
    applyMarks();
    m_margin->update();
}

QList<CodeMark> CodeView::marks(Layer layer) const
{
    QList<CodeMark> marks;
    for (const PlacedMark &placed : m_marks.value(layer)) {
        CodeMark mark = placed.mark;
        mark.start = placed.cursor.selectionStart();
        mark.end = placed.cursor.selectionEnd();
        marks.append(mark);
    }
    return marks;
}

void CodeView::showLine(int line)
{
    const QTextBlock block = document()->findBlockByNumber(line);
    const QRectF box = blockBoundingGeometry(block).translated(contentOffset());
    if (block.isValid() && (box.top() < 0 || box.bottom() > viewport()->height())) {
        verticalScrollBar()->setValue(
            std::max(0, block.firstLineNumber() - viewport()->height() / rowHeight() / 3));
    }
}

void CodeView::applyTheme()
{
    const Theme *theme = Theme::instance();
    setPalette(theme->palette().toWidgets());
    QFont font = QFontDatabase::systemFont(QFontDatabase::FixedFont);
    font.setPixelSize(theme->textSize());
    setFont(font);
    setTabStopDistance(2 * fontMetrics().horizontalAdvance(u' '));
    applyMarks();
    fitMargin();
    m_margin->update();
}

void CodeView::applyMarks()
{
    QList<QTextEdit::ExtraSelection> selections;
    for (const QList<PlacedMark> &layer : std::as_const(m_marks)) {
        for (const PlacedMark &placed : layer) {
            if (!isWholeLine(placed.mark.kind)) {
                selections.append({placed.cursor, lookOf(placed.mark.kind)});
            }
        }
    }
    setExtraSelections(selections);
    viewport()->update();
}

// Whole lines are filled here, because an extra selection fills only one row of a wrapped line.
void CodeView::paintEvent(QPaintEvent *event)
{
    QPainter painter(viewport());
    for (QTextBlock line = firstVisibleBlock(); line.isValid(); line = line.next()) {
        const QRectF box = blockBoundingGeometry(line).translated(contentOffset());
        if (box.top() > event->rect().bottom()) {
            break;
        }
        const QRectF row(0, box.top(), viewport()->width(), box.height());
        if (!isReadOnly() && line == textCursor().block()) {
            painter.fillRect(row, Theme::instance()->raised());
        }
        for (const QList<PlacedMark> &layer : std::as_const(m_marks)) {
            for (const auto &[mark, cursor] : layer) {
                const int start = cursor.selectionStart();
                if (isWholeLine(mark.kind) && start < line.position() + line.length()
                    && std::max(start, cursor.selectionEnd() - 1) >= line.position()) {
                    painter.fillRect(row, lookOf(mark.kind).background());
                }
            }
        }
    }
    painter.end();
    QPlainTextEdit::paintEvent(event);
}

void CodeView::setLineNumbers(const QList<LineNumbers> &numbers)
{
    m_numbers = numbers;
    fitMargin();
    m_margin->update();
}

QString CodeView::marginText(int line) const
{
    const auto column = [this](int number) {
        return (number > 0 ? QString::number(number) : QString()).rightJustified(m_digits);
    };
    if (m_numbers.isEmpty()) {
        return column(line + 1);
    }
    const auto [before, after] = m_numbers.value(line);
    const QChar sign = (before > 0) == (after > 0) ? u' ' : after > 0 ? u'+' : u'−';
    return column(before) + u' ' + column(after) + u' ' + sign;
}

void CodeView::fitMargin()
{
    int largest = blockCount();
    for (const LineNumbers &numbers : std::as_const(m_numbers)) {
        largest = std::max({largest, numbers.before, numbers.after});
    }
    m_digits = std::max(2, int(QString::number(largest).size()));
    const int digits = int(marginText(0).size());
    const int width
        = fontMetrics().horizontalAdvance(u'9') * (digits + 2) + Theme::instance()->gap();
    setViewportMargins(width, 0, 0, 0);
    m_margin->setGeometry(
        contentsRect().left(), contentsRect().top(), width, contentsRect().height());
}

void CodeView::paintMargin(QPainter &painter, const QRect &area) const
{
    const Palette &palette = Theme::instance()->palette();
    const QMap<int, Kind> problems = problemLines();
    const int here = textCursor().blockNumber();
    const int digit = fontMetrics().horizontalAdvance(u'9');
    const int height = rowHeight();
    painter.fillRect(area, palette.surface);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(font());
    QTextBlock line = firstVisibleBlock();
    qreal top = blockBoundingGeometry(line).translated(contentOffset()).top();
    for (; line.isValid() && top <= area.bottom(); line = line.next()) {
        const int number = line.blockNumber();
        const bool isHere = !isReadOnly() && number == here;
        painter.setPen(isHere ? palette.text : palette.textMuted);
        painter.drawText(QRectF(0, top, m_margin->width() - Theme::instance()->gap(), height),
            Qt::AlignRight | Qt::AlignVCenter | Qt::TextIncludeTrailingSpaces,
            marginText(number));
        if (const auto problem = problems.constFind(number); problem != problems.cend()) {
            const qreal side = digit;
            paintSign(painter, {digit * 0.5, top + (height - side) / 2, side, side}, *problem);
        }
        top += blockBoundingRect(line).height();
    }
}

QMap<int, CodeMark::Kind> CodeView::problemLines() const
{
    QMap<int, Kind> lines;
    for (const PlacedMark &placed : m_marks.value(Layer::Problems)) {
        const int line = document()->findBlock(placed.cursor.selectionStart()).blockNumber();
        const auto known = lines.constFind(line);
        if (isProblem(placed.mark.kind) && (known == lines.cend() || placed.mark.kind < *known)) {
            lines.insert(line, placed.mark.kind);
        }
    }
    return lines;
}

/// `point` in the viewport; left of it the whole line counts.
QString CodeView::toolTipAt(const QPoint &point) const
{
    const QTextCursor at = cursorForPosition(QPoint(std::max(0, point.x()), point.y()));
    QStringList texts;
    for (const QList<PlacedMark> &layer : std::as_const(m_marks)) {
        for (const auto &[mark, cursor] : layer) {
            const bool isOnLine = document()->findBlock(cursor.selectionStart())
                == document()->findBlock(at.position());
            const bool isHit = point.x() < 0 ? isOnLine
                                             : at.position() >= cursor.selectionStart()
                    && at.position() <= cursor.selectionEnd();
            if (isHit && !mark.toolTip.isEmpty()) {
                texts.append(mark.toolTip);
            }
        }
    }
    return texts.join(u"\n"_s);
}

int CodeView::rowHeight() const
{
    return fontMetrics().height() + 2 * CodeLayout::kPadding;
}

/// Moves a point between two rows onto the nearer one. Qt would take it for the end of a row.
QPointF CodeView::onRow(const QPointF &point) const
{
    const QTextBlock block = cursorForPosition(point.toPoint()).block();
    const qreal top = blockBoundingGeometry(block).translated(contentOffset()).top();
    for (int row = 0; row < block.layout()->lineCount(); ++row) {
        const qreal middle = top + block.layout()->lineAt(row).rect().center().y();
        if (std::abs(point.y() - middle) <= (rowHeight() + 1) / 2.0) {
            return {point.x(), middle};
        }
    }
    return point;
}

bool CodeView::viewportEvent(QEvent *event)
{
    if (const auto *mouse = dynamic_cast<QMouseEvent *>(event)) {
        QMouseEvent moved(mouse->type(),
            onRow(mouse->position()),
            mouse->scenePosition(),
            mouse->globalPosition(),
            mouse->button(),
            mouse->buttons(),
            mouse->modifiers(),
            mouse->source(),
            mouse->pointingDevice());
        return QPlainTextEdit::viewportEvent(&moved);
    }
    if (event->type() == QEvent::ToolTip) {
        const auto *help = static_cast<QHelpEvent *>(event);
        QToolTip::showText(help->globalPos(), toolTipAt(help->pos()), viewport());
        return true;
    }
    return QPlainTextEdit::viewportEvent(event);
}

void CodeView::resizeEvent(QResizeEvent *event)
{
    QPlainTextEdit::resizeEvent(event);
    fitMargin();
}

void CodeView::changeEvent(QEvent *event)
{
    QPlainTextEdit::changeEvent(event);
    if (event->type() == QEvent::FontChange && m_margin) {
        fitMargin();
    }
}

} // namespace castello
