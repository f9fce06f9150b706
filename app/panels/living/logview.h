// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QPlainTextEdit>
#include <QTimer>

namespace castello {

/// The end of a log that goes on. New lines are shown ten times a second; scrolling up or selecting
/// pauses that, and loses nothing.
class LogView : public QPlainTextEdit
{
    Q_OBJECT
public:
    /// Beyond either, the oldest lines go.
    static constexpr int kMostLines = 100'000;
    static constexpr qsizetype kMostCharacters = 16 << 20;

    explicit LogView(QWidget *parent = nullptr);

    void add(const QStringList &lines);
    void forget();
    /// Only lines with this text, in any case.
    void setFilter(const QString &text);
    void setPaused(bool isPaused);
    /// While it is not, lines are only kept.
    void setInFront(bool isInFront);
    /// Shows what waits, without waiting for its turn.
    void flush();

    [[nodiscard]] bool isPaused() const { return m_isPaused; }
    [[nodiscard]] qint64 waitingLines() const { return m_waiting; }
    /// Every line that is kept and passes the filter, shown or waiting.
    [[nodiscard]] QString keptText() const { return textOfLast(m_lines.size()); }

Q_SIGNALS:
    void pauseChanged(); ///< or how many lines wait

private:
    [[nodiscard]] QString textOfLast(qsizetype count) const;
    void flushSoon();

    QStringList m_lines;
    qsizetype m_characters = 0;
    qint64 m_waiting = 0;
    QString m_filter;
    bool m_isFilterNew = false;
    bool m_isPaused = false;
    bool m_isInFront = true;
    bool m_isWriting = false;
    QTimer m_turn;
};

} // namespace castello
