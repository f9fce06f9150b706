// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/living/logview.h"

#include "qml/theme/theme.h"

#include <QFontDatabase>
#include <QScopedValueRollback>
#include <QScrollBar>

namespace castello {

LogView::LogView(QWidget *parent)
    : QPlainTextEdit(parent)
{
    setReadOnly(true);
    setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    setTabChangesFocus(true);
    setLineWrapMode(NoWrap);
    setMaximumBlockCount(kMostLines);
    QFont fixed = QFontDatabase::systemFont(QFontDatabase::FixedFont);
    fixed.setPixelSize(Theme::instance()->smallTextSize());
    setFont(fixed);
    m_turn.setSingleShot(true);
    m_turn.setInterval(std::chrono::milliseconds(100));
    connect(&m_turn, &QTimer::timeout, this, &LogView::flush);
    const auto pauseForReader = [this] {
        const QScrollBar *bar = verticalScrollBar();
        if (!m_isWriting && !document()->isEmpty()
            && (bar->value() < bar->maximum() || textCursor().hasSelection())) {
            setPaused(true);
        }
    };
    connect(verticalScrollBar(), &QScrollBar::valueChanged, this, pauseForReader);
    connect(this, &QPlainTextEdit::copyAvailable, this, pauseForReader);
    connect(verticalScrollBar(), &QScrollBar::rangeChanged, this, [this](int, int end) {
        if (!m_isPaused && !m_isWriting) {
            verticalScrollBar()->setValue(end);
        }
    });
}

void LogView::add(const QStringList &lines)
{
    for (const QString &line : lines) {
        m_lines.append(line);
        m_characters += line.size();
    }
    while (m_lines.size() > kMostLines || m_characters > kMostCharacters) {
        m_characters -= m_lines.takeFirst().size();
    }
    m_waiting += lines.size();
    flushSoon();
}

void LogView::forget()
{
    const QScopedValueRollback writing(m_isWriting, true);
    m_lines.clear();
    m_characters = m_waiting = 0;
    clear();
    setPaused(false);
}

void LogView::setFilter(const QString &text)
{
    m_filter = text;
    m_isFilterNew = true;
    m_turn.start(); // after the last key
}

void LogView::setPaused(bool isPaused)
{
    if (std::exchange(m_isPaused, isPaused) != isPaused) {
        flush();
    }
}

void LogView::setInFront(bool isInFront)
{
    m_isInFront = isInFront;
    flushSoon();
}

void LogView::flushSoon()
{
    if (m_isInFront && !m_turn.isActive()) {
        m_turn.start();
    }
}

void LogView::flush()
{
    m_turn.stop();
    if (!m_isPaused || m_isFilterNew) {
        const QScopedValueRollback writing(m_isWriting, true);
        const int left = horizontalScrollBar()->value();
        const qint64 waiting = std::exchange(m_waiting, 0);
        if (std::exchange(m_isFilterNew, false) || waiting > m_lines.size()
            || document()->characterCount() > 2 * kMostCharacters) {
            setPlainText(keptText());
        } else if (const QString more = textOfLast(waiting); !more.isEmpty()) {
            appendPlainText(more);
        }
        moveCursor(QTextCursor::End);
        horizontalScrollBar()->setValue(left);
        verticalScrollBar()->setValue(verticalScrollBar()->maximum());
    }
    Q_EMIT pauseChanged();
}

QString LogView::textOfLast(qsizetype count) const
{
    return QStringList(m_lines.last(count)).filter(m_filter, Qt::CaseInsensitive).join(u'\n');
}

} // namespace castello
